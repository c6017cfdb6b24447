package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.it.release.program.Device;
import io.revtree.it.stand.Eventually;
import io.revtree.reconciler.Driver;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.TargetAbsent;
import io.revtree.reconciler.WaveCheck;
import io.revtree.reconciler.internal.engine.AssignedTarget;
import io.revtree.status.Deadline;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Adds reconcilers in the middle of a roll-out to a tree, for {@link SavedRollouts}. Each follows a branch of its name, on which one
 * commit has moved the devices d1 to d4 from VLAN 1 to VLAN 2. Later releases do not run this class, so it can rely on the order of waves.
 */
final class UnfinishedRollouts {

    static final String WAVES = "1,50%,100%";
    static final String NOTE = "restart nginx";
    static final List<String> DEVICES = List.of("/devices/d1", "/devices/d2", "/devices/d3", "/devices/d4");

    private static final Duration HALF_A_DAY = Duration.ofHours(12);
    private static final Driver<Device> REFUSING = target -> {
        throw new PermanentFailure("the device has no such VLAN");
    };

    private final ConfigRoot root;

    UnfinishedRollouts(ConfigRoot root) {
        this.root = root;
    }

    static Reconciler.Builder<Device> reconciler(ConfigRoot root, String name) {
        return Reconciler.builder(root, name, "/devices/*", Device.class)
                .branch(name)
                .timeout(Duration.ofHours(1))
                .collectGarbage(false);
    }

    static void setVlans(ConfigBranch branch, int vlan) {
        branch.transactVoid(tx -> {
            tx.message("move to VLAN " + vlan);
            DEVICES.forEach(path -> tx.setField(path, "vlan", vlan));
        });
    }

    static Rollouts rollouts(ConfigRoot root, String name) {
        return Objects.requireNonNull(root.reconcilers().status(name).rollouts());
    }

    /**
     * Leaves {@code open}: d1 has passed, d2 soaks, and the commit waits for its confirmation. A second roll-out brings a profile to d1
     * and d4, and d1 soaks with it.
     */
    void leaveOpen() {
        ConfigBranch branch = applied("open");
        setVlans(branch.with(CommitOptions.standard().deadline(new Deadline(HALF_A_DAY, "open"))), 2);
        Reconciler.Builder<Device> open = staged("open")
                .soak(Duration.ofHours(1))
                .waveBy("address")
                .tolerate(1)
                .window("08:00-20:00 UTC");
        runUntil(open, target -> {}, Rollout.Phase.SOAKING);
        branch.transactVoid(
                tx -> List.of("/devices/d1", "/devices/d4").forEach(path -> tx.setField(path, "profile", "gold")));
        root.reconcilers().passWave("open", rollouts(root, "open").open().get(0).number(), 1);
        runUntil(open, target -> {}, Rollout.Phase.SOAKING, Rollout.Phase.SOAKING);
    }

    /** Leaves {@code refused}: halted, because the call for d1 has failed. */
    void leaveRefused() {
        setVlans(applied("refused"), 2);
        runUntil(staged("refused"), REFUSING, Rollout.Phase.HALTED);
    }

    /** Leaves {@code unhealthy}: d1 has passed, and the check has failed after the call for d2. */
    void leaveUnhealthy() {
        setVlans(applied("unhealthy"), 2);
        WaveCheck check = targets -> {
            if (targets.contains("/devices/d2")) {
                throw new IOException("d2 does not answer");
            }
        };
        runUntil(staged("unhealthy").check(check), target -> {}, Rollout.Phase.HALTED);
    }

    /** Leaves {@code stopped}: halted by an admin while d1 soaked. */
    void leaveStopped() {
        setVlans(applied("stopped"), 2);
        runUntil(staged("stopped").soak(Duration.ofHours(1)), target -> {}, Rollout.Phase.SOAKING);
        root.reconcilers().stopRollouts("stopped", "carol");
    }

    /** Leaves {@code braked}, which has no waves: it has paused itself, and the commit is rolled back. */
    void leaveBraked() {
        setVlans(applied("braked").with(CommitOptions.standard().confirmWithin(HALF_A_DAY)), 2);
        try (Reconciler braked =
                reconciler(root, "braked").pauseAfterFailures(4).start(REFUSING)) {
            Eventually.holds(
                    "it pauses", () -> root.reconcilers().status(braked.name()).paused() != null);
        }
        root.confirmations().rollback("braked");
    }

    /** Leaves {@code agents}, of whose devices none has had a call. {@code saved-tree.txt} has the requests of its agents. */
    void leaveForAgents() {
        setVlans(branch("agents"), 2);
        staged("agents").waves("1,100%").registerForAgents(List.of(), false);
    }

    /** Leaves {@code native}, for agents that get the native form. {@code saved-tree.txt} lets that of d1 name an unknown call. */
    void leaveNative() {
        setVlans(branch("native"), 2);
        reconciler(root, "native").nativeForm(true).registerForAgents(List.of(), false);
    }

    /** Leaves {@code absent}: the roll-out has ended without d1, which is switched off. */
    void leaveAbsent() {
        setVlans(applied("absent"), 2);
        try (Reconciler absent = staged("absent")
                .excuseAbsent(true)
                .backoff(HALF_A_DAY, HALF_A_DAY)
                .start(target -> {
                    if (target.path().equals("/devices/d1")) {
                        throw new TargetAbsent("switched off");
                    }
                })) {
            Eventually.holds("only d1 is left", () -> {
                assertThat(rollouts(root, absent.name()).open()).isEmpty();
                ReconcilerStatus status = root.reconcilers().status(absent.name());
                return status.absent() == 1 && status.due() == 1;
            });
        }
    }

    /** Leaves {@code identity}, which has no waves, and finds devices by their VLAN. The calls for replacing d1 by d5 are due. */
    void leaveIdentity() {
        ConfigBranch branch = branch("identity");
        branch.transactVoid(tx -> DEVICES.forEach(path -> tx.setField(path, "vlan", 1 + DEVICES.indexOf(path))));
        try (Reconciler identity = reconciler(root, "identity").identity("vlan").start(target -> {})) {
            awaitArrival(identity);
            root.reconcilers().pause("identity", "carol");
            replace(branch, 1, "d5");
            Eventually.holds(
                    "the reconciler has seen the commit",
                    () -> branch.head()
                            .commit()
                            .id()
                            .equals(root.reconcilers().status("identity").commit()));
        }
        root.reconcilers().resume("identity");
    }

    /** Leaves {@code kinds}, with a canary for each address: d1 soaks. */
    void leaveKinds() {
        setVlans(applied("kinds"), 2);
        runUntil(staged("kinds").canaryPer("address").soak(Duration.ofHours(1)), target -> {}, Rollout.Phase.SOAKING);
    }

    /** Leaves {@code noted}, which has no waves. The calls for d1 and d2 have failed, and only the first has left a note. */
    void leaveNoted() {
        setVlans(applied("noted"), 2);
        try (Reconciler noted = reconciler(root, "noted").start(target -> {
            String id = target.wanted().getId();
            if (id.equals("d1")) {
                ((AssignedTarget<Device>) target).leaveNote(NOTE);
            }
            if (List.of("d1", "d2").contains(id)) {
                throw new PermanentFailure("the restart has failed");
            }
        })) {
            Eventually.holds("only d1 and d2 are left", () -> {
                assertThat(root.reconcilers().targets(noted.name(), TargetQuery.PENDING))
                        .extracting(TargetStatus::state)
                        .containsExactly(TargetStatus.State.FAILED, TargetStatus.State.FAILED);
                return true;
            });
        }
    }

    /** Replaces a device of the branch {@code identity} by one with the same VLAN, and with other values. */
    static void replace(ConfigBranch branch, int vlan, String id) {
        branch.transactVoid(tx -> {
            tx.remove("/devices/d" + vlan);
            tx.add("/devices", Device.newBuilder().setId(id).setVlan(vlan).build());
        });
    }

    private Reconciler.Builder<Device> staged(String name) {
        return reconciler(root, name).waves(WAVES).waveTimeout(HALF_A_DAY);
    }

    /** Starts a branch at a commit without nodes, rules and secrets. */
    private ConfigBranch branch(String name) {
        ConfigBranch branch = root.branch(name, "long~256");
        branch.transactVoid(tx -> {
            for (int i = 1; i <= DEVICES.size(); i++) {
                tx.add(
                        "/devices",
                        Device.newBuilder()
                                .setId("d" + i)
                                .setAddress(i <= 2 ? "east" : "west")
                                .setVlan(1)
                                .build());
            }
        });
        return branch;
    }

    private ConfigBranch applied(String name) {
        ConfigBranch branch = branch(name);
        try (Reconciler plain = reconciler(root, name).start(target -> {})) {
            awaitArrival(plain);
        }
        return branch;
    }

    private void awaitArrival(Reconciler running) {
        Eventually.holds(
                "all is applied",
                () -> running.isActive()
                        && root.reconcilers().status(running.name()).hasArrived());
    }

    private void runUntil(Reconciler.Builder<Device> builder, Driver<Device> driver, Rollout.Phase... phases) {
        try (Reconciler running = builder.start(driver)) {
            Eventually.holds("the roll-outs have their phases", () -> {
                assertThat(rollouts(root, running.name()).open())
                        .extracting(Rollout::phase)
                        .containsExactly(phases);
                return running.isActive();
            });
        }
    }
}
