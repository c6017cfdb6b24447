package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.OFFICE;
import static io.revtree.simulation.StagedFleet.PUSH;
import static io.revtree.simulation.StagedFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Retention;
import io.revtree.campus.Campus;
import io.revtree.campus.Switch;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollout;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run with waves, completely decided by its seed. Good changes are under way when a bad one comes, in one commit or in many. All the
 * time devices die, instances are killed, the store fails and history is pruned.
 */
final class RolloutSimulation {

    private static final int SWITCHES = 8;

    private final Random random;
    private final StagedFleet fleet;
    private final int firstWave;
    private final int bad;
    private final List<String> steps = new ArrayList<>();

    /** The targets that were held in the last state of the records. */
    private Set<String> held = Set.of();

    /** The further targets that are shown as held since a commit which the reconciler may not have seen. */
    private Set<String> newlyHeld = Set.of();

    private List<String> waves = List.of();
    private boolean hasNewCommit;
    private int lastValue = 1;

    RolloutSimulation(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L + 2);
        fleet = new StagedFleet(random, Duration.ofSeconds(3));
        firstWave = 1 + random.nextInt(2);
        bad = Network.any(List.of(StagedFleet.REFUSED, StagedFleet.BREAKING, StagedFleet.HARMFUL), random);
    }

    /** Returns the steps so far, for the message of a failure. */
    List<String> steps() {
        return steps;
    }

    void run() throws InterruptedException {
        int tolerance = random.nextInt(3);
        int concurrency = 1 + random.nextInt(4);
        String kinds = Network.any(List.of("", "", "profile", "vlan"), random);
        steps.add("first wave " + firstWave + ", tolerance " + tolerance + ", bad value " + bad + ", kinds " + kinds);
        fleet.run(
                SWITCHES,
                push -> (kinds.isEmpty() ? push : push.canaryPer(kinds))
                        .waves(firstWave + ",50%")
                        .tolerate(tolerance)
                        .concurrency(concurrency),
                () -> {
                    ConfigRoot observer =
                            fleet.builder(new InstantStore(fleet.state)).load(Campus.getDefaultInstance());
                    fleet.state.listeners().add(ref -> checkHolds(ref, observer.reconcilers()));
                    fleet.duringCall = target -> {
                        note("call for " + target.path() + (target.isRemoved() ? ", removed" : ""));
                        fleet.scheduler.rest(random.nextLong(TimeUnit.SECONDS.toNanos(2)));
                    };
                    fleet.faults.value = random.nextBoolean()
                            ? FaultRates.NONE
                            : new FaultRates(0.02, 0.02, 0.05, 0, 0.02, 0, 0, 0.2, 0);
                    for (int i = 0; i < 12; i++) {
                        changeAnything();
                        disturb();
                    }
                    spreadBadChange();
                    recover();
                });
    }

    private void changeAnything() {
        String name = Network.any(names(), random);
        int value = ++lastValue;
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> step("MTU " + value, () -> fleet.setMtu(value));
            case 3, 4 -> step("VLAN " + value + " for " + name, () -> fleet.setVlan(name, value));
            case 5 -> step("revert", () -> fleet.root().revert("main"));
            case 6 ->
                step("add n" + value, () -> fleet.root().put(path("n" + value), StagedFleet.node("n" + value, value)));
            case 7 -> step("remove " + name, () -> fleet.root().remove(path(name)));
            case 8 -> step("move " + name + " to m" + value, () -> fleet.root().move(path(name), path("m" + value)));
            case 9 -> step("retry " + name, () -> fleet.reconcilers().retry(PUSH, path(name)));
            case 10 -> step("free " + name, () -> fleet.reconcilers().free(PUSH, path(name)));
            default ->
                step(
                        "MTU " + value + " for a while",
                        () -> fleet.commitWithin(
                                1 + random.nextInt(20), null, edits -> edits.setField(OFFICE, "mtu", value)));
        }
    }

    private void disturb() {
        String name = "s" + random.nextInt(SWITCHES);
        switch (random.nextInt(14)) {
            case 0 -> step("kill", fleet::restart);
            case 1 -> step(name + " dies", () -> fleet.dead.add(name));
            case 2 -> step("the devices return", fleet.dead::clear);
            case 3 ->
                step("prune", () -> {
                    fleet.root().prune(Retention.lastCommits(2).grace(Duration.ZERO));
                    fleet.root().collectGarbage();
                });
            default -> {}
        }
        fleet.callsIn(random.nextInt(random.nextBoolean() ? 2 : 12));
    }

    /**
     * A script edits each device, or one commit the profile. A roll-out cannot tell the commits of a script from good ones that wait beside
     * them, so these have passed before. Devices that were failing, that move or whose reads are unknown are outside of the promise.
     */
    private void spreadBadChange() {
        for (DeadlineStatus waiting : fleet.root().confirmations().unconfirmed()) {
            RolloutExemption.WAITING_COMMIT.use();
            step(
                    "roll back",
                    () -> fleet.root().confirmations().rollback(waiting.commit().toString()));
        }
        boolean isScript = random.nextBoolean();
        if (RolloutExemption.SCRIPT.excuses(isScript)
                || RolloutExemption.NEW_OR_REMOVED_TARGET.excuses(
                        pending().anyMatch(target -> target.isRemoved() || target.appliedAt() == null))) {
            recover();
            step(
                    "VLAN for all",
                    () -> fleet.root()
                            .transactVoid(
                                    edits -> names().forEach(name -> edits.setField(path(name), "vlan", ++lastValue))));
            fleet.callsIn(isScript ? 5 : random.nextInt(25));
        }
        Set<String> failing = new TreeSet<>(fleet.dead);
        pending()
                .filter(target -> target.error() != null)
                .forEach(target -> failing.add(StagedFleet.name(target.path())));
        for (String name : names()) {
            step("the bad value for " + (isScript ? name : "all, and an edit of " + name), () -> {
                if (!isScript) {
                    fleet.setMtu(bad);
                }
                fleet.setVlan(name, isScript ? bad : ++lastValue);
            });
            disturb();
            failing.addAll(fleet.dead);
        }
        fleet.callsIn(40);
        boolean isBeyondFirstWave = fleet.reached(bad).size() > firstWave;
        assertThat(fleet.reached(bad).stream()
                        .filter(name ->
                                !RolloutExemption.FAILING_DEVICE.excuses(isBeyondFirstWave && failing.contains(name))))
                .as("the devices with the bad value")
                .hasSizeLessThanOrEqualTo(firstWave);
    }

    /** Corrects everything in one commit, after which all halts must end and all devices catch up, without an admin. */
    private void recover() {
        fleet.dead.clear();
        step(
                "correction",
                () -> fleet.root().transactVoid(edits -> {
                    edits.setField(OFFICE, "mtu", ++lastValue);
                    names().forEach(name -> edits.setField(path(name), "vlan", ++lastValue));
                }));
        for (int waited = 0;
                !fleet.reconcilers().status(PUSH).hasArrived()
                        || !fleet.rollouts().open().isEmpty();
                waited += 5) {
            assertThat(waited)
                    .as(() -> "the seconds until the end of " + fleet.rollouts()
                            + pending().toList())
                    .isLessThan(400);
            fleet.reconcilers().resume(PUSH);
            fleet.callsIn(5);
        }
        ConfigSnapshot head = fleet.root().refresh();
        assertThat(fleet.devices)
                .isEqualTo(names().stream()
                        .collect(Collectors.toMap(
                                name -> name,
                                name -> StagedFleet.Config.of(head.get(path(name), Switch.class), head))));
    }

    /** A target that the status calls held has no call in the next state of the records, unless a roll-out has taken a step in between. */
    private void checkHolds(String ref, Reconcilers status) {
        if (!ref.equals(Instance.RECORDS) && !ref.equals("heads/main")) {
            return;
        }
        try {
            List<TargetStatus> pending = status.targets(PUSH, TargetQuery.PENDING);
            List<Rollout> open =
                    Objects.requireNonNull(status.status(PUSH).rollouts()).open();
            List<String> now = open.stream()
                    .map(each -> each.number() + "." + each.wave() + " " + each.phase())
                    .toList();
            boolean hasStepped = !now.equals(waves);
            if (hasStepped) {
                note("roll-outs " + now);
            }
            assertThat(pending)
                    .filteredOn(target -> target.state() == TargetStatus.State.RUNNING)
                    .extracting(TargetStatus::path)
                    .filteredOn(path -> !RolloutExemption.UNSEEN_COMMIT.excuses(newlyHeld.contains(path)))
                    .allMatch(path -> !held.contains(path) || RolloutExemption.NEXT_WAVE.excuses(hasStepped));
            assertThat(open)
                    .flatMap(Rollout::waves)
                    .allMatch(wave -> wave.applied() >= 0
                            && wave.failed() >= 0
                            && wave.applied() + wave.failed() <= wave.targets());
            // A transaction that is under way has not seen a new commit.
            List<String> shown = pending.stream()
                    .filter(target -> target.held() != null)
                    .map(TargetStatus::path)
                    .toList();
            held = shown.stream()
                    .filter(path -> held.contains(path) || (ref.equals(Instance.RECORDS) && !hasNewCommit))
                    .collect(Collectors.toSet());
            newlyHeld = shown.stream().filter(path -> !held.contains(path)).collect(Collectors.toSet());
            hasNewCommit = !ref.equals(Instance.RECORDS);
            waves = now;
        } catch (RuntimeException | AssertionError e) {
            fleet.scheduler.failed(e);
        }
    }

    private Stream<TargetStatus> pending() {
        return fleet.reconcilers().targets(PUSH, TargetQuery.PENDING).stream();
    }

    private List<String> names() {
        return fleet.root().refresh().keys("/sites/a/switches").toList();
    }

    private void step(String what, Runnable step) {
        note(what);
        try {
            step.run();
        } catch (ConfigException e) {
            note("refused: " + e.getMessage());
        }
    }

    private void note(String what) {
        steps.add(TimeUnit.NANOSECONDS.toMillis(fleet.scheduler.now()) + " ms: " + what);
    }
}
