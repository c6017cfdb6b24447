package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.campus.Profile;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus.State;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Devices do not confirm a value that a later waiting commit has kept from them. */
class CoveredCommitTest extends Campuses {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int BAD = 666;

    private final ConfigRoot root = create(2);

    @BeforeEach
    void applyAndPause() {
        root.setField(path("s1"), "profile", "");
        root.setField(path("s0"), "profile", "office");
        start(push(root), target -> {
            String profile = target.wanted().getProfile();
            int mtu = profile.isEmpty()
                    ? 0
                    : target.view().get("/profiles/" + profile, Profile.class).getMtu();
            if (target.wanted().getVlan() == BAD || mtu == BAD) {
                throw new PermanentFailure("refused");
            }
        });
        arrived(root);
        root.reconcilers().pause("push", "anna");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void aCoveredValueIsJudgedWhenItsCoverIsTakenBack(int coveringVlan) {
        String bad = set("push", path("s0"), "vlan", BAD);
        String cover = set(null, path("s0"), "vlan", coveringVlan);
        resumeUntilApplied();
        assertWaits(bad);

        root.reconcilers().pause("push", "anna");
        root.confirmations().rollback(cover);
        assertWaits(bad);

        root.reconcilers().resume("push");
        assertThat(end(bad)).isEqualTo(State.TAKEN_BACK);
    }

    @Test
    void aGoodValueIsConfirmedOnceItIsUncoveredAndApplied() {
        String good = set("push", path("s0"), "vlan", 2);
        root.confirmations().rollback(set(null, path("s0"), "vlan", 1));
        assertWaits(good);

        root.reconcilers().resume("push");
        assertThat(end(good)).isEqualTo(State.CONFIRMED);
    }

    @Test
    void aCoverThatStaysEndsTheWait() {
        String bad = set("push", path("s0"), "vlan", BAD);
        root.confirmations().confirm(set(null, path("s0"), "vlan", 1));

        assertThat(end(bad)).isEqualTo(State.CONFIRMED);
    }

    @Test
    void aWaitingCommitOfAnotherFieldCoversNothing() {
        String good = set("push", path("s0"), "vlan", 2);
        set(null, path("s0"), "password", "other");
        root.reconcilers().resume("push");

        assertThat(end(good)).isEqualTo(State.CONFIRMED);
    }

    @Test
    void aValueThatATargetReadsCanBeCoveredToo() {
        String bad = set("push", "/profiles/office", "mtu", BAD);
        set(null, "/profiles/office", "mtu", 9000);
        resumeUntilApplied();

        assertWaits(bad);
    }

    private String set(@Nullable String reconciler, String path, String field, Object value) {
        root.with(CommitOptions.standard().deadline(new Deadline(HOUR, reconciler)))
                .setField(path, field, value);
        return root.head().commit().id().toString();
    }

    private void resumeUntilApplied() {
        root.reconcilers().resume("push");
        await(() -> status(root).due() == 0);
    }

    private void assertWaits(String commit) {
        assertThat(own(root, Region.ALL, commit).waiting()).isPositive();
        root.confirmations().settle();
        assertThat(root.confirmations().status(commit).state()).isEqualTo(State.WAITING);
        assertThat(root.reconcilers().arrivals("push", List.of(commit)).get(0).waiting())
                .isOne();
    }

    private State end(String commit) {
        await(() -> root.confirmations().status(commit).hasEnded());
        return root.confirmations().status(commit).state();
    }
}
