package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.status.Arrival;
import io.revtree.status.Deadline;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Targets outside of a region are neither listed, nor counted, nor retried, but a commit has not arrived without them. */
class PartialStatusTest extends Campuses {

    @ParameterizedTest
    @ValueSource(strings = {"/sites/a/switches/", "/sites/*/switches/"})
    void onlyTheTargetsInARegionExist(String container) {
        ConfigRoot root = create(5);
        Reconciler running = start(root);
        arrived(root);
        running.close();
        setVlan(root, "s0", 2);
        setVlan(root, "s1", 2);
        Reconcilers own =
                Bridge.CORE.reconcilers(root, root.head().region(List.of(container + "s1/**", container + "s3/**")));

        assertThat(own.status("push"))
                .extracting(ReconcilerStatus::targets, ReconcilerStatus::due)
                .containsExactly(2L, 1L);
        assertThat(own.targets("push", new TargetQuery("/", false, null, 1)))
                .map(TargetStatus::path)
                .containsExactly(path("s1"));
        assertThat(own.targets("push", new TargetQuery("/sites", false, path("s1"), 5)))
                .map(TargetStatus::path)
                .containsExactly(path("s3"));
        assertThat(own.arrivals("push", List.of("main~1", "main")))
                .map(Arrival::waiting)
                .containsExactly(1L, 1L);
        assertThat(own.target("push", path("s0"))).isNull();
        assertThatThrownBy(() -> own.unsent("push", path("s0"))).isInstanceOf(ReconcilerException.class);

        assertThat(own.retry("push", "/")).isEqualTo(2);
        assertThat(status(root).due()).isEqualTo(3);
    }

    /** Returns a tree whose only switch has refused a change of the profile lab, and quoted it. */
    private ConfigRoot refusedProfile() {
        ConfigRoot root = create(1);
        start(push(root), target -> {
            if (target.view().get("/profiles/lab").equals(profile("lab", 9000))) {
                throw new PermanentFailure("mtu 9000");
            }
        });
        arrived(root);
        root.put("/profiles/lab", profile("lab", 9000));
        awaitState(root, "s0", TargetStatus.State.FAILED);
        return root;
    }

    private static Reconcilers reading(ConfigRoot root, String... patterns) {
        return Bridge.CORE.reconcilers(root, root.head().region(List.of(patterns)));
    }

    @Test
    void aHiddenTargetHoldsUpItsCommitAndTheLaterOnesOfThoseWhoSeeWhatItLacks() {
        ConfigRoot root = refusedProfile();
        root.put("/profiles/office", profile("office", 1400));
        List<String> commits = List.of("main~2", "main~1", "main");

        assertThat(reading(root, "/profiles/**").arrivals("push", commits))
                .map(Arrival::isComplete)
                .containsExactly(true, false, false);
        assertThat(reading(root, "/profiles/office/**").arrivals("push", commits))
                .map(Arrival::failing)
                .containsExactly(0L, 1L, 0L);
    }

    @Test
    void anErrorIsOnlyForThoseWhoSeeAllThatItsCallHasRead() {
        ConfigRoot root = refusedProfile();

        assertThat(reading(root, "/sites/**").targets("push", TargetQuery.ALL))
                .map(TargetStatus::error)
                .containsExactly("the error is hidden, because you may not read all nodes that the call has read");
        assertThat(reading(root, "/sites/**", "/profiles/lab").targets("push", TargetQuery.ALL))
                .map(TargetStatus::error)
                .containsExactly("mtu 9000");
    }

    @Test
    void aRetryThatFailsAgainHasALaterLastAttempt() {
        ConfigRoot root = refusedProfile();
        var first = status(root, "s0").lastAttempt();

        reading(root, "/sites/**").retryAll("push");

        assertThat(awaitState(root, "s0", TargetStatus.State.FAILED).lastAttempt())
                .isAfter(first);
    }

    @Test
    void theRollbackOfAHiddenCommitIsHidden() {
        ConfigRoot root = create(2);
        start(root).close();
        Deadline hour = new Deadline(Duration.ofHours(1), null);
        for (String name : List.of("s0", "s1")) {
            root.with(CommitOptions.standard().deadline(hour)).put(path(name), device(name, 2));
            root.confirmations().rollback("main");
        }
        Reconcilers own = Bridge.CORE.reconcilers(root, root.head().region(List.of(path("s1") + "/**")));

        assertThat(own.arrivals("push", List.of("main~3", "main~1")))
                .map(Arrival::takenBackBy)
                .containsExactly(null, root.head().commit().id());
    }

    @Test
    void wavesAndTheReasonOfAHaltAreHiddenWithTheirTargets() {
        ConfigRoot root = create(5);
        start(push(root).waves("1"), target -> {
            throw new PermanentFailure("refused");
        });
        await(() -> rollouts(root).halted() != null);

        assertThat(Bridge.CORE
                        .reconcilers(root, root.head().region(List.of(path("s3") + "/**")))
                        .status("push")
                        .rollouts())
                .extracting("held", "halted", "open")
                .containsExactly(1L, "a roll-out is halted; seeing why needs the right to steer", List.of());
    }
}
