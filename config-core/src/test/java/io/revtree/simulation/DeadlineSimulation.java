package io.revtree.simulation;

import static io.revtree.simulation.DeadlineModel.check;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.Schema;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.simulation.DeadlineModel.Request;
import io.revtree.simulation.DeadlineModel.Sender;
import io.revtree.simulation.Faults.CurrentRates;
import io.revtree.status.DeadlineStatus.State;
import io.revtree.store.KvStore;
import io.revtree.store.StoreLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run with commits that wait for a confirmation, completely decided by its seed. Writers, operators, keepers of deadlines and a
 * cleaner work while processes and the store fail. Then all die, the history is pruned, and a keeper comes days later. {@link
 * DeadlineModel} checks each step.
 */
final class DeadlineSimulation {

    static final String MAIN = "main";
    static final String LAB = "lab";

    /** Branches that are merged once each. Each changes the node of its own name, which nobody else does. */
    private static final List<String> FEATURES = List.of("f", "g");

    static final Voltha TREE = Voltha.newBuilder()
            .addAllAdapters(Stream.of("a", "b", "f", "g")
                    .map(id -> Adapter.newBuilder()
                            .setId(id)
                            .setVendor("0")
                            .setVersion("0")
                            .build())
                    .toList())
            .build();

    private static final Schema SCHEMA = Schema.of(TREE);
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long STORM_NANOS = 40 * SECOND;

    /** Longer than a request stays under way in the store. */
    private static final long LATE_NANOS = 3 * SECOND;

    private final Random random;
    private final Scheduler scheduler;
    private final Trace trace;
    private final Trace story;
    private final Consumer<Situation> situations;
    private final SimulatedState state;
    private final CurrentRates currentRates = new CurrentRates(FaultRates.NONE);
    private final FaultRates faultRates;
    private final boolean hasWrongClocks;
    private final boolean hasCaches;
    private final List<DeadlineProcess> processes = new ArrayList<>();
    private final Map<ByteBuffer, Sender> senders = new HashMap<>();
    private final Deque<String> unmerged = new ArrayDeque<>(FEATURES);
    private final SimulatedState.Listener listener = this::moved;
    private @Nullable DeadlineModel model;
    private boolean isStormy;

    private DeadlineSimulation(long seed, Trace trace, Trace story, Consumer<Situation> situations) {
        this.random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
        this.scheduler = new Scheduler(random, 0.5 + random.nextInt(3) * 0.2);
        this.trace = trace;
        this.story = story;
        this.situations = situations;
        this.state = new SimulatedState(new StoreLimits(StoreLimits.BLOB_BYTES_LEAST, 24, 1 << 20), changed -> {});
        this.faultRates = random.nextInt(3) == 0 ? FaultRates.NONE : FaultRates.of(random);
        this.hasWrongClocks = random.nextInt(3) != 0;
        this.hasCaches = random.nextInt(4) != 0;
    }

    /**
     * Runs a seed. Throws an AssertionError if a check fails.
     *
     * @param trace gets the story and each call of the store
     * @param story gets what processes ask and are told, and each commit and decision
     * @param situations hears of each situation that the run reaches
     */
    static void run(long seed, Trace trace, Trace story, Consumer<Situation> situations) throws InterruptedException {
        DeadlineSimulation simulation = new DeadlineSimulation(seed, trace, story, situations);
        simulation.scheduler.run(simulation::conduct);
    }

    private void conduct() {
        note(faultRates + (hasWrongClocks ? ", wrong clocks" : "") + (hasCaches ? "" : ", no caches"));
        ConfigRoot observer = createTree();
        storm();
        processes.forEach(DeadlineProcess::kill);
        scheduler.rest(LATE_NANOS);
        state.land(scheduler.now());
        comeLate();
        observer.close();
    }

    /** Creates the branches, and returns the root through which the model follows them. */
    private ConfigRoot createTree() {
        SimulatedProcess process = new SimulatedProcess("conductor", scheduler, 0);
        try (ConfigRoot root =
                settings(new SimulatedStore(state, scheduler, faults(process))).create(TREE)) {
            var _ = root.branch(LAB, MAIN);
            FEATURES.forEach(name -> root.branch(name, MAIN).setField("/adapters/" + name, "vendor", "merged"));
        }
        ConfigRoot observer = settings(new InstantStore(state)).load(TREE);
        model = new DeadlineModel(this, observer);
        state.listeners().add(listener);
        return observer;
    }

    /** Runs in whichever thread has moved a ref, so no exception may reach that thread. */
    private void moved(String ref) {
        byte[] value = state.ref(ref);
        if (value == null) {
            return;
        }
        Sender sender = senders.get(ByteBuffer.wrap(value));
        boolean interrupted = Thread.interrupted();
        try {
            switch (ref) {
                case "heads/" + MAIN -> model().branchMoved(MAIN, Objects.requireNonNull(sender));
                case "heads/" + LAB -> model().branchMoved(LAB, Objects.requireNonNull(sender));
                case "heads/~deadlines" -> model().recordsMoved(Objects.requireNonNull(sender));
                default -> {}
            }
        } catch (RuntimeException | AssertionError e) {
            scheduler.failed(e);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void storm() {
        isStormy = true;
        currentRates.value = faultRates;
        for (int i = random.nextInt(4) == 0 ? 2 : 0; i < 2; i++) {
            lives("keeper", this::keep);
        }
        lives("writer", process -> repeat(process, 5, process::write));
        lives("writer", process -> repeat(process, 5, process::write));
        lives("operator", process -> repeat(process, 10, process::decide));
        lives("cleaner", process -> repeat(process, 20, random.nextInt(4) == 0 ? process::settle : process::clean));
        for (long end = scheduler.now() + STORM_NANOS; scheduler.now() < end; ) {
            scheduler.rest(random.nextLong(8 * SECOND));
            strike();
        }
        note("the faults end");
        isStormy = false;
        currentRates.value = FaultRates.NONE;
        scheduler.rest(random.nextBoolean() ? 15 * SECOND : 0);
    }

    private void strike() {
        List<DeadlineProcess> alive =
                processes.stream().filter(each -> !each.isDead()).toList();
        if (alive.isEmpty()) {
            return;
        }
        DeadlineProcess victim = alive.get(random.nextInt(alive.size()));
        switch (random.nextInt(4)) {
            case 0 -> {
                note("kills " + victim.name());
                victim.kill();
            }
            case 1 -> {
                note("cuts " + victim.name() + " off");
                victim.disturb();
                victim.cutOff(random.nextLong(15 * SECOND));
            }
            default -> victim.setClock(anySkew());
        }
    }

    private Duration anySkew() {
        return Duration.ofSeconds(hasWrongClocks ? random.nextInt(-1, 2) * random.nextLong(7200) : 0);
    }

    /** Starts a thread that runs one process after the other until the faults end. */
    private void lives(String role, Consumer<DeadlineProcess> life) {
        Runnable lives = () -> {
            while (isStormy) {
                SystemCalls.await(start(role, anySkew(), life), Long.MAX_VALUE);
                scheduler.rest(random.nextLong(4 * SECOND));
            }
        };
        new SimulatedThread(scheduler, null, lives, role).start();
    }

    /** Starts a process that does one task. */
    void inNewProcess(String role, Consumer<DeadlineProcess> task) {
        if (isStormy) {
            var _ = start(role, anySkew(), process -> {
                process.attempt(() -> task.accept(process));
                process.close();
            });
        }
    }

    private Thread start(String role, Duration skew, Consumer<DeadlineProcess> life) {
        DeadlineProcess process = new DeadlineProcess(role + processes.size(), this, skew);
        processes.add(process);
        Thread main = process.thread("main", () -> {
            note("starts with a clock that is off by " + skew);
            process.open();
            if (strikes(0.3)) {
                process.veto();
            }
            life.accept(process);
        });
        main.start();
        return main;
    }

    private void keep(DeadlineProcess process) {
        process.keepDeadlines();
        scheduler.rest(Long.MAX_VALUE / 8);
    }

    /** Repeats a task until the faults end, or now and then until the process ends in good order. */
    private void repeat(DeadlineProcess process, int pauseSecondsMax, Runnable task) {
        while (isStormy) {
            process.attempt(task);
            if (strikes(0.05)) {
                process.close();
                return;
            }
            scheduler.rest(random.nextLong(random.nextInt(3) > 0 ? pauseSecondsMax * SECOND : SECOND / 20));
        }
    }

    /** Lets a keeper come two days later, after the hardest prune, and checks that everything ends and leaves nothing behind. */
    private void comeLate() {
        SystemCalls.await(start("late", Duration.ofDays(2), this::finish), Long.MAX_VALUE);
    }

    private void finish(DeadlineProcess process) {
        ConfigRoot root = process.root();
        // The record of a commit that never went out lapses only when its branch has moved.
        List.of(MAIN, LAB).forEach(process::touch);
        pruneHard(root);
        if (model().withDeadline().stream().anyMatch(Request::isWaiting)) {
            reached(Situation.TAKEN_BACK_AFTER_A_HARD_PRUNE);
        }
        if (random.nextBoolean()) {
            process.settle();
        } else {
            process.keepDeadlines();
            scheduler.rest(10 * SECOND);
        }
        model().checkEnds(processes);
        check(root.confirmations().unconfirmed().isEmpty(), "commits still wait");
        List<String> tags = state.refs().keySet().stream()
                .filter(ref -> ref.startsWith("tags/~deadline/"))
                .toList();
        check(tags.isEmpty(), "tags are left: " + tags);

        state.listeners().remove(listener);
        model().withDeadline().forEach(request -> mergeAgain(root, request));
        pruneHard(root);
        check(Maintenance.verify(root).isSound(), "the store is damaged");
        process.close();
    }

    private void pruneHard(ConfigRoot root) {
        note("prunes and collects");
        var unusedPruned = root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        var unusedCollected = root.collectGarbage();
    }

    private void mergeAgain(ConfigRoot root, Request request) {
        String feature = request.merges;
        if (feature != null && root.findBranch(feature) != null) {
            long before = root.refresh().commit().sequence();
            boolean isTakenBack = request.status().state() == State.TAKEN_BACK;
            check((root.merge(feature).sequence() > before) == isTakenBack, "merging " + feature + " again is wrong");
            check(root.get("/adapters/" + feature, Adapter.class).getVendor().equals("merged"), feature + " is lost");
            if (isTakenBack) {
                reached(Situation.MERGE_CAME_AGAIN);
            }
        }
    }

    // What processes and the model need

    ConfigRoot.Builder settings(KvStore store) {
        ConfigRoot.Builder builder = ConfigRoot.builder(store, SCHEMA).clock(new SimulatedClock(this::trueTime));
        return hasCaches ? builder : builder.cacheBytes(0);
    }

    void sends(byte @Nullable [] value, Sender sender) {
        if (value != null) {
            senders.put(ByteBuffer.wrap(value), sender);
        }
    }

    @Nullable
    String nextFeature() {
        return unmerged.poll();
    }

    /** Returns true with some probability, as long as there are faults. */
    boolean strikes(double probability) {
        return isStormy && random.nextDouble() < probability;
    }

    boolean isStoreReliable() {
        return faultRates.equals(FaultRates.NONE);
    }

    void reached(Situation situation) {
        situations.accept(situation);
    }

    /** Adds a line to the story, with the ids of commits shortened. */
    void note(String line) {
        String what = line.replaceAll("(\\p{XDigit}{8})\\p{XDigit}{56}", "$1");
        trace.add(now(), scheduler.current().getName(), what);
        story.add(now(), scheduler.current().getName(), what);
    }

    Faults faults(SimulatedProcess process) {
        return new Faults(scheduler, trace, currentRates, process);
    }

    DeadlineModel model() {
        return Objects.requireNonNull(model);
    }

    Scheduler scheduler() {
        return scheduler;
    }

    SimulatedState state() {
        return state;
    }

    long now() {
        return scheduler.now();
    }

    Instant trueTime() {
        return BEGIN.plusNanos(now());
    }
}
