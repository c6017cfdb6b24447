package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.ContainerPath;
import io.revtree.NodePath;
import io.revtree.campus.Port;
import io.revtree.campus.Switch;
import io.revtree.status.TargetStatus;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A driver that stores a status in its target. The profile of a switch stands for it. */
class IgnoredFieldsTest extends Campuses {

    private static final NodePath<Switch> S0 =
            ContainerPath.of("/sites/a/switches", Switch.class).child("s0");

    private final ConfigRoot root = create(1);
    private final AtomicInteger count = new AtomicInteger();
    private final Driver<Switch> storing =
            target -> root.setField(target.node(), "profile", "applied " + count.incrementAndGet());

    @Test
    void anIgnoredFieldMakesNoTargetDue() {
        start(push(root).ignoring("profile"), storing);
        assertThat(arrived(root)).containsExactly("s0");

        root.setField(S0, "vlan", 2);

        assertThat(arrived(root)).containsExactly("s0");
        assertThat(root.get(S0).getProfile()).isEqualTo("applied 2");
    }

    @Test
    void theNamesAreStoredUntilTheyAreRemoved() {
        root.add(
                S0.children("ports", Port.class), Port.newBuilder().setNumber(1).build());
        try (Reconciler _ = start(push(root).ignoring("profile", "ports.password"), storing)) {
            assertThat(arrived(root)).containsExactly("s0");
        }
        try (Reconciler _ = start(root)) {
            root.setField(S0 + "/ports/1", "password", "x");
            root.setField(S0, "profile", "x");
            assertThat(arrived(root)).isEmpty();
        }

        start(push(root).ignoring("none"), target -> {});
        arrived(root);
        root.setField(S0, "profile", "y");

        assertThat(arrived(root)).containsExactly("s0");
    }

    @Test
    void aNameThatTheTargetsLackIsRefused() {
        assertThatThrownBy(() -> start(push(root).ignoring("status"), storing)).hasMessageContaining("status");
    }

    @Test
    void aDriverThatKeepsItsTargetDueFailsAfterTenCalls() {
        start(push(root), storing);

        TargetStatus failed = awaitState(root, "s0", TargetStatus.State.FAILED);

        assertThat(failed.error()).contains("ignoring(FIELD)");
        assertThat(calls()).hasSize(10);
    }

    @Test
    void aTargetThatAnotherWriterKeepsDueDoesNot() throws InterruptedException {
        start(push(root), target -> {
            int vlan = target.wanted().getVlan();
            await(() -> root.get(S0).getVlan() != vlan || count.get() >= 25);
            count.incrementAndGet();
        });

        for (int vlan = 2; count.get() < 25; vlan++) {
            root.setField(S0, "vlan", vlan);
            assertThat(status(root, "s0").state()).isNotEqualTo(TargetStatus.State.FAILED);
            Thread.sleep(Duration.ofMillis(5)); // only paces the writer; the loop ends by the count of calls
        }

        assertThat(arrived(root)).hasSizeGreaterThanOrEqualTo(25);
    }
}
