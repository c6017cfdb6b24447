package io.revtree.simulation;

import static io.revtree.simulation.ServedFleet.CALL_SECONDS;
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
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.simulation.ServedFleet.FetchedCall;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run with agents, completely decided by its seed. Calls and reports are lost or late, s0 has two agents, the two servers are killed in
 * turn, the store fails and history is pruned. With waves, a change finally cuts every device that gets it off. Agents that name their
 * calls are alone with their targets, and their database is restored at the end.
 */
final class AgentSimulation {

    private static final List<String> NAMES = List.of("s0", "s1", "s2", "s3");
    private static final int CUTTING = 9004;
    private static final int FALL_BACK_SECONDS = 3;

    /** A call that is running or lost. */
    private record Unreported(FetchedCall call, long askedNanos) {}

    private final Random random;
    private final StagedFleet tree;
    private final ServedFleet fleet;
    private final int concurrency;
    private final List<String> steps = new ArrayList<>();
    private final Set<Long> numbers = new HashSet<>();
    private final List<Unreported> unreported = new ArrayList<>();

    /** The devices that a call has changed, while no server has answered its report. */
    private final List<String> unacknowledged = new ArrayList<>();

    private final Set<String> lostFiles = new HashSet<>();
    private final Map<String, AgentStatement> lastCalls = new HashMap<>();
    private final boolean namesCalls;
    private boolean isRestored;
    private boolean isUnreliable = true;
    private int lastValue = 1;
    private int kills;

    AgentSimulation(long seed, boolean namesCalls) {
        this.namesCalls = namesCalls;
        random = new Random(seed * 0x9E3779B97F4A7C15L + 3);
        tree = new StagedFleet(random, Duration.ofSeconds(2));
        fleet = new ServedFleet(tree);
        concurrency = 1 + random.nextInt(3);
    }

    List<String> steps() {
        return steps;
    }

    void run() throws InterruptedException {
        boolean hasWaves = random.nextBoolean();
        fleet.run(NAMES.size(), push -> push.concurrency(concurrency), () -> {
            if (hasWaves) {
                fleet.register(push -> push.concurrency(concurrency)
                        .waves("1,50%")
                        .soak(Duration.ofSeconds(2))
                        .waveTimeout(Duration.ofSeconds(30)));
            }
            NAMES.forEach(name -> tree.devices.put(name, new StagedFleet.Config(1, 1500)));
            ConfigRoot observer = tree.builder(new InstantStore(tree.state)).load(Campus.getDefaultInstance());
            tree.state.listeners().add(ref -> checkRecords(ref, observer));
            SimulatedProcess hosts = new SimulatedProcess("host", tree.scheduler, 0);
            Stream.concat(NAMES.stream(), namesCalls ? Stream.empty() : Stream.of(random.nextBoolean() ? "s0" : "*"))
                    .forEach(
                            name -> hosts.thread(name, () -> serve(name, hosts)).start());
            tree.faults.value =
                    random.nextBoolean() ? FaultRates.NONE : new FaultRates(0.02, 0.02, 0.05, 0, 0.02, 0, 0, 0.2, 0);
            List<Map<String, byte[]>> dumps = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                takeStep();
                dumps.add(fleet.dump());
                fleet.rest(random.nextInt(6));
            }
            isUnreliable = false;
            awaitArrival();
            if (hasWaves) {
                cutOff();
            }
            if (namesCalls) {
                restore(Network.any(dumps, random));
            }
            hosts.die();
        });
    }

    private void takeStep() {
        String name = Network.any(NAMES, random);
        int value = ++lastValue;
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> step("MTU " + value, () -> tree.setMtu(value));
            case 3, 4 ->
                step("put " + name + " " + value, () -> tree.root().put(path(name), StagedFleet.node(name, value)));
            case 5 -> step("revert", () -> tree.root().revert("main"));
            case 6 -> step("remove s3", () -> tree.root().remove(path("s3")));
            case 7 ->
                step(
                        "MTU " + value + " to confirm",
                        () -> tree.commitWithin(15, PUSH, edits -> edits.setField(OFFICE, "mtu", value)));
            case 8 -> step(name + " loses its file", () -> lostFiles.add(name));
            case 9 ->
                step("prune", () -> {
                    tree.root().prune(Retention.lastCommits(2).grace(Duration.ZERO));
                    tree.root().collectGarbage();
                });
            default -> step("kill server " + kills % 2, () -> fleet.restart(kills++ % 2));
        }
    }

    private void cutOff() {
        step("the cutting MTU", () -> tree.commitWithin(3_000, PUSH, edits -> edits.setField(OFFICE, "mtu", CUTTING)));
        fleet.rest(random.nextInt(5));
        fleet.restart(random.nextInt(2));
        awaitArrival();
        assertThat(tree.reached(CUTTING)).hasSizeLessThanOrEqualTo(1);
        assertThat(tree.devices.values()).noneMatch(config -> config.has(CUTTING));
    }

    /** Each host has had a call since the dump, so none may get another one before a retry. */
    private void restore(Map<String, byte[]> dump) {
        step("a last MTU", () -> tree.setMtu(++lastValue));
        awaitArrival();
        Map<String, StagedFleet.Config> before = Map.copyOf(tree.devices);
        isRestored = true;
        note("restore");
        fleet.restore(dump);
        step("an MTU after the restore", () -> tree.setMtu(++lastValue));
        fleet.rest(90);
        assertThat(tree.devices).containsAllEntriesOf(before);
        assertThat(tree.reconcilers().targets(PUSH, TargetQuery.ALL))
                .filteredOn(target -> before.containsKey(StagedFleet.name(target.path())))
                .allMatch(target -> target.state() == State.DRIFTED);
        if (tree.reconcilers().target(PUSH, path("s3")) == null && tree.devices.containsKey("s3")) {
            AgentExemption.FORGOTTEN_TARGET.use();
            tree.devices.remove("s3");
        }
        numbers.clear();
        tree.reconcilers().retryAll(PUSH);
        awaitArrival();
    }

    private void serve(String name, SimulatedProcess host) {
        while (!host.isDead()) {
            long asked = tree.scheduler.now();
            FetchedCall call = fleet.await(
                    random.nextInt(2),
                    name,
                    4,
                    FALL_BACK_SECONDS,
                    lostFiles.contains(name),
                    lastCalls.getOrDefault(name, AgentStatement.NONE));
            if (call == null) {
                fleet.rest(1);
                continue;
            }
            note("call " + call.number() % 1000 + " for " + call.path() + " " + call.config());
            checkIsAlone(call);
            unreported.add(new Unreported(call, asked));
            if (!happens("the call is lost")) {
                if (namesCalls) {
                    lastCalls.put(name, call.named("process=" + call.number(), "lasting=true"));
                }
                apply(call, StagedFleet.name(call.path()));
            }
        }
    }

    private void apply(FetchedCall call, String name) {
        // A removal leaves no record that a late report could make due; only fencing helps there.
        boolean isLate = !AgentExemption.REMOVABLE_TARGET.excuses(isUnreliable && name.equals("s3"))
                && happens("the agent freezes");
        fleet.rest(isLate ? 25 : random.nextInt(2));
        StagedFleet.Config old = tree.devices.get(name);
        StagedFleet.Config config = call.config();
        unacknowledged.add(name);
        lostFiles.remove(name);
        Integer exitCode = happens("the program fails") ? 1 : 0;
        tree.devices.put(name, new StagedFleet.Config(0, 0));
        if (config != null && config.has(CUTTING)) {
            tree.reached(CUTTING).add(name);
            fleet.rest(FALL_BACK_SECONDS);
            tree.devices.compute(name, (same, half) -> old);
            exitCode = null;
        } else if (exitCode == 0) {
            tree.devices.compute(name, (same, half) -> config);
        }
        if (isLate || !happens("the report is lost")) {
            unreported.removeIf(each -> each.call.equals(call));
            while (fleet.report(random.nextInt(2), call, exitCode) == null || happens("the answer is lost")) {
                fleet.rest(1);
            }
            note("reported " + call.number() % 1000);
        }
        unacknowledged.remove(name);
    }

    private boolean happens(String mishap) {
        boolean happens = isUnreliable && random.nextInt(10) == 0;
        if (happens) {
            note(mishap);
        }
        return happens;
    }

    private void checkIsAlone(FetchedCall call) {
        assertThat(numbers.add(call.number())
                        || AgentExemption.REUSED_NUMBER.excuses(isRestored && call.config() == null))
                .as("a new number")
                .isTrue();
        unreported.removeIf(each -> AgentExemption.TIMED_OUT_CALL.excuses(
                tree.scheduler.now() - each.askedNanos > TimeUnit.SECONDS.toNanos(CALL_SECONDS)));
        assertThat(unreported)
                .as("the other calls within their time")
                .hasSizeLessThan(concurrency)
                .noneMatch(each -> each.call.path().equals(call.path()));
    }

    private void checkRecords(String ref, ConfigRoot observer) {
        try {
            for (TargetStatus target :
                    ref.equals(Instance.RECORDS) && !AgentExemption.RESTORED_RECORDS.excuses(isRestored)
                            ? observer.reconcilers().targets(PUSH, TargetQuery.ALL)
                            : List.<TargetStatus>of()) {
                String name = StagedFleet.name(target.path());
                assertThat(target.state()).as("no false alarm: %s", target).isNotEqualTo(State.DRIFTED);
                if (target.state() == State.APPLIED) {
                    StagedFleet.Config wanted = wanted(observer.refresh(), name);
                    assertThat(wanted.equals(tree.devices.get(name))
                                    || AgentExemption.UNANSWERED_REPORT.excuses(unacknowledged.contains(name)))
                            .as("the applied device %s has %s, among %s", name, wanted, tree.devices)
                            .isTrue();
                }
            }
        } catch (RuntimeException | AssertionError e) {
            tree.scheduler.failed(e);
        }
    }

    private void awaitArrival() {
        fleet.rest(25);
        for (int waited = 0; !hasArrived(); waited += 5) {
            assertThat(waited)
                    .as(() ->
                            "the seconds until the end of " + tree.reconcilers().status(PUSH)
                                    + tree.reconcilers().targets(PUSH, TargetQuery.PENDING))
                    .isLessThan(300);
            fleet.rest(5);
        }
        ConfigSnapshot head = tree.root().refresh();
        assertThat(tree.devices)
                .isEqualTo(head.keys("/sites/a/switches")
                        .collect(Collectors.toMap(name -> name, name -> wanted(head, name))));
    }

    private boolean hasArrived() {
        boolean isDecided = tree.root().confirmations().unconfirmed().isEmpty() && unacknowledged.isEmpty();
        ReconcilerStatus status = tree.reconcilers().status(PUSH);
        return isDecided
                && status.hasArrived()
                && (status.rollouts() == null || tree.rollouts().open().isEmpty());
    }

    private static StagedFleet.Config wanted(ConfigSnapshot head, String name) {
        return StagedFleet.Config.of(head.get(path(name), Switch.class), head);
    }

    private void step(String what, Runnable step) {
        note(what);
        try {
            tree.root().refresh();
            step.run();
        } catch (ConfigException e) {
            note("refused: " + e.getMessage());
        }
    }

    private void note(String what) {
        steps.add(TimeUnit.NANOSECONDS.toMillis(tree.scheduler.now()) + " ms, "
                + Thread.currentThread().getName() + ": " + what);
    }
}
