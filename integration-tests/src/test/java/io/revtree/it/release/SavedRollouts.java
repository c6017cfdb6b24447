package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.it.release.program.Device;
import io.revtree.it.stand.Eventually;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.internal.engine.AssignedTarget;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetStatus;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Carries on the reconcilers with branches of their own in a saved tree. It checks what devices get, and not in which wave. */
final class SavedRollouts {

    private final ConfigRoot root;
    private final List<String> calls = new CopyOnWriteArrayList<>();

    SavedRollouts(ConfigRoot root) {
        this.root = root;
    }

    void finishTheOpenOnes() {
        try (Reconciler byStoredPolicy = start(UnfinishedRollouts.reconciler(root, "open"))) {
            Eventually.holds(
                    "a wave soaks",
                    () -> byStoredPolicy.isActive()
                            && rollouts("open").open().stream()
                                    .anyMatch(rollout -> rollout.phase() == Rollout.Phase.SOAKING));
        }
        assertThat(rollouts("open").held()).isPositive();
        assertThat(root.confirmations().status("open~1").state()).isEqualTo(DeadlineStatus.State.WAITING);
        try (Reconciler open = startWithoutSoak("open")) {
            awaitEnd(open);
            Eventually.holds(
                    "the commit is confirmed",
                    () -> root.confirmations().status("open~1").state() == DeadlineStatus.State.CONFIRMED);
        }
        assertCalls("d3: 2", "d4: 2 gold");
    }

    void correctTheHaltedOne(String name) {
        try (Reconciler halted = startWithoutSoak(name)) {
            assertHaltHolds(name);
            UnfinishedRollouts.setVlans(root.branch(name), 3);
            awaitEnd(halted);
        }
        assertCalls("d1: 3", "d2: 3", "d3: 3", "d4: 3");
    }

    void passTheStoppedOne() {
        try (Reconciler stopped = startWithoutSoak("stopped")) {
            assertHaltHolds("stopped");
            Rollout rollout = rollouts("stopped").open().get(0);
            root.reconcilers().passWave("stopped", rollout.number(), rollout.wave());
            awaitEnd(stopped);
        }
        assertCalls("d2: 2", "d3: 2");
    }

    void callTheAbsentOne() {
        assertThat(target("absent", "d1").isAbsent()).isTrue();
        assertThat(root.reconcilers()
                        .arrivals("absent", List.of("absent"))
                        .get(0)
                        .excused())
                .containsExactly("/devices/d1");
        try (Reconciler absent = start(UnfinishedRollouts.reconciler(root, "absent"))) {
            root.reconcilers().retry("absent", "/devices/d1");
            awaitEnd(absent);
        }
        assertCalls("d1: 2");
    }

    /** The reconciler names no identity, so the stored one must turn the second replacement into a move too. */
    void moveByTheIdentity() {
        UnfinishedRollouts.replace(root.branch("identity"), 2, "d6");
        try (Reconciler identity = UnfinishedRollouts.reconciler(root, "identity")
                .start(target -> calls.add(target.path()
                        + (target.isRemoved() ? " to " + target.movedTo() : " from " + target.movedFrom())))) {
            awaitCalls(identity, 4);
        }
        assertCalls(
                "/devices/d1 to /devices/d5",
                "/devices/d5 from /devices/d1",
                "/devices/d2 to /devices/d6",
                "/devices/d6 from /devices/d2");
    }

    /** The canary d1 has the change already, and gets no second call. */
    void finishTheKinds() {
        assertThat(rollouts("kinds").policy()).contains("--canary-per address");
        try (Reconciler kinds = start(UnfinishedRollouts.reconciler(root, "kinds")
                .waves(UnfinishedRollouts.WAVES)
                .canaryPer("address"))) {
            awaitEnd(kinds);
        }
        assertCalls("d2: 2", "d3: 2", "d4: 2");
    }

    void passTheNoteOn() {
        UnfinishedRollouts.DEVICES
                .subList(0, 2)
                .forEach(path -> root.reconcilers().retry("noted", path));
        try (Reconciler noted = UnfinishedRollouts.reconciler(root, "noted")
                .start(target -> calls.add(target.path() + ": " + ((AssignedTarget<Device>) target).note()))) {
            awaitCalls(noted, 2);
        }
        assertCalls("/devices/d1: " + UnfinishedRollouts.NOTE, "/devices/d2: null");
    }

    /** Needs a root without a schema of its own, since the generated classes lack the inherited field. */
    void callTheHeir() {
        try (Reconciler inheriting = Reconciler.builder(root, "inheriting", "/devices/*", Message.class)
                .branch("inheriting")
                .collectGarbage(false)
                .start(target ->
                        calls.add(target.path() + ": " + ntp(target.applied()) + " -> " + ntp(target.wanted())))) {
            awaitCalls(inheriting, 1);
        }
        assertCalls("/devices/d1: gold.example -> next.example");
    }

    private static Object ntp(@Nullable Message device) {
        return device == null
                ? "absent"
                : device.getField(device.getDescriptorForType().findFieldByName("ntp"));
    }

    private void awaitCalls(Reconciler running, int count) {
        Eventually.holds(
                "the targets of " + running.name() + " are applied",
                () -> calls.size() >= count
                        && root.reconcilers().status(running.name()).hasArrived());
    }

    /** The call for a freed device shows that the reconciler has had its chance to call the others. */
    private void assertHaltHolds(String name) {
        assertThat(root.reconcilers().free(name, "/devices/d4").freed()).isOne();
        Eventually.holds("the freed device is applied", () -> target(name, "d4").state() == TargetStatus.State.APPLIED);
        assertThat(rollouts(name).halted()).isNotNull();
        assertThat(target(name, "d3").held()).isNotNull();
        assertCalls("d4: 2");
    }

    private Reconciler startWithoutSoak(String name) {
        return start(UnfinishedRollouts.reconciler(root, name)
                .waves(UnfinishedRollouts.WAVES)
                .check(targets -> {}));
    }

    private Reconciler start(Reconciler.Builder<Device> builder) {
        return builder.start(target -> {
            Device wanted = target.wanted();
            calls.add((wanted.getId() + ": " + wanted.getVlan() + " " + wanted.getProfile()).strip());
        });
    }

    private void awaitEnd(Reconciler running) {
        Eventually.holds("the roll-outs of " + running.name() + " end", () -> {
            assertThat(rollouts(running.name()).open()).isEmpty();
            return root.reconcilers().status(running.name()).hasArrived();
        });
    }

    private void assertCalls(String... expected) {
        assertThat(calls).containsExactlyInAnyOrder(expected);
        calls.clear();
    }

    private Rollouts rollouts(String name) {
        return UnfinishedRollouts.rollouts(root, name);
    }

    private TargetStatus target(String name, String device) {
        return Objects.requireNonNull(root.reconcilers().target(name, "/devices/" + device));
    }
}
