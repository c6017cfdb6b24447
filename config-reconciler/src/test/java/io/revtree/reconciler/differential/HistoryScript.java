package io.revtree.reconciler.differential;

import io.revtree.Keyring;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/** The random history of one seed, on the build that has loaded this class. It returns its transcript. */
public final class HistoryScript implements LongFunction<List<String>> {

    static final int KEYS = 3;
    private static final int STEPS = 120;

    private record WeightedStep(String name, int weight, Runnable work) {}

    private final LedgerAdapter adapter;
    private final Keyring keys;

    /**
     * Creates the script.
     *
     * @param adapter the simple name of the build's adapter
     * @param keyFile a new file
     * @throws ReflectiveOperationException if the build has no such adapter
     */
    public HistoryScript(String adapter, Path keyFile) throws ReflectiveOperationException {
        this.adapter = Class.forName(getClass().getPackageName() + "." + adapter)
                .asSubclass(LedgerAdapter.class)
                .getDeclaredConstructor()
                .newInstance();
        Keyring ring = Keyring.generate(keyFile);
        for (int i = 1; i < KEYS; i++) {
            ring = ring.withNewKey();
        }
        this.keys = ring;
    }

    @Override
    public List<String> apply(long seed) {
        FutureTask<List<String>> history = new FutureTask<>(() -> run(seed));
        Thread thread = new SeededThread(history);
        thread.setContextClassLoader(getClass().getClassLoader());
        thread.start();
        try {
            return history.get(5, TimeUnit.MINUTES);
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new IllegalStateException("the history of the seed " + seed + " has not come to its end", e);
        }
    }

    private List<String> run(long seed) {
        try (ScriptWorld world = new ScriptWorld(seed, adapter, keys)) {
            HistoryTranscript transcript = world.transcript;
            TranscriptLog.TRANSCRIPT.set(transcript);
            transcript.action("features", world.features);
            try {
                play(world);
            } catch (RuntimeException e) {
                StringWriter trace = new StringWriter();
                e.printStackTrace(new PrintWriter(trace));
                transcript.lines().add(HistoryTranscript.CRASH + trace);
            }
            TranscriptLog.TRANSCRIPT.remove();
            return transcript.lines();
        }
    }

    private static void play(ScriptWorld world) {
        ScriptedDevices devices = new ScriptedDevices(world);
        ScriptedInstance instance = new ScriptedInstance(world, devices);
        OperatorRequests operator = new OperatorRequests(world);
        StoredRows rows = new StoredRows(world);
        StatusQuestions questions = new StatusQuestions(world);
        TreeUpkeep upkeep = new TreeUpkeep(world, instance);
        List<WeightedStep> all = events(world, devices, instance, operator, upkeep);
        // Two kinds of event are four times as frequent, so that their rare cases meet.
        List<WeightedStep> events = new ArrayList<>(all);
        for (int i = 0; i < 2; i++) {
            events.addAll(Collections.nCopies(3, draw(world, all)));
        }
        WeightedStep round = new WeightedStep("round", 0, instance::round);
        WeightedStep await = new WeightedStep("wait", 0, instance::await);
        int eventPercent = world.any(15, 25, 25, 40);
        // Most histories begin with a fleet that has converged, without the cost of a step for each round.
        for (int rounds = world.any(1, 12, 20, 20); rounds > 0; rounds--) {
            world.transcript.attempt(rounds % 3 == 0 ? instance::await : instance::round);
            world.transcript.attempt(rows::markNewTargets);
        }
        world.hasStarted = true;
        for (int number = 1; number <= STEPS; number++) {
            world.thread.reseed(world.random.nextLong());
            world.thread.pass(Duration.ofSeconds(world.any(0, 1, 2, 5, 10)));
            WeightedStep step = world.chance(eventPercent) ? draw(world, events) : world.chance(18) ? await : round;
            world.transcript.step(number, world.thread.instant(), step.name);
            world.transcript.attempt(step.work);
            world.transcript.attempt(rows::markNewTargets);
            if (world.has(Feature.DEADLINES) && world.chance(50)) {
                world.transcript.attempt(operator::settle);
            }
            world.transcript.attempt(rows::markNewTargets);
            world.transcript.attempt(rows::note);
            world.transcript.attempt(questions::ask);
            upkeep.mayRepair();
        }
    }

    private static List<WeightedStep> events(
            ScriptWorld world,
            ScriptedDevices devices,
            ScriptedInstance instance,
            OperatorRequests operator,
            TreeUpkeep upkeep) {
        UserCommits users = new UserCommits(world);
        ToIntBiFunction<Feature, Integer> with = (feature, weight) -> world.has(feature) ? weight : 0;
        boolean mayPause =
                Stream.of(Feature.PAUSES, Feature.BRAKES, Feature.COPIES).anyMatch(world::has);
        return List.of(
                new WeightedStep("edit switches", 14, users::editSwitches),
                new WeightedStep(
                        "edit shared nodes",
                        2 + with.applyAsInt(Feature.READS, 10) + with.applyAsInt(Feature.INHERITANCE, 8),
                        users::editSharedNodes),
                new WeightedStep("revert", 8, users::revert),
                new WeightedStep("correct", with.applyAsInt(Feature.HARMFUL_VALUES, 10), users::correct),
                new WeightedStep("script", with.applyAsInt(Feature.SCRIPTS, 12), users::runScript),
                new WeightedStep(
                        "add or remove", with.applyAsInt(Feature.ADDITIONS_AND_REMOVALS, 10), users::addOrRemove),
                new WeightedStep("move", with.applyAsInt(Feature.MOVES, 16), users::move),
                new WeightedStep(
                        "interrupt a move",
                        with.applyAsInt(Feature.MOVES, 8),
                        () -> users.interruptMove(instance::round)),
                new WeightedStep("readdress", with.applyAsInt(Feature.IDENTITIES, 10), users::readdress),
                new WeightedStep("merge", with.applyAsInt(Feature.MERGES, 8), users::merge),
                new WeightedStep("switch off", with.applyAsInt(Feature.ABSENCES, 7), devices::switchOff),
                new WeightedStep("switch on", 2 + with.applyAsInt(Feature.ABSENCES, 5), devices::switchOn),
                new WeightedStep("retry", 2 + with.applyAsInt(Feature.STEERING, 5), operator::retry),
                new WeightedStep("give up", with.applyAsInt(Feature.ADDITIONS_AND_REMOVALS, 3), operator::giveUp),
                new WeightedStep("next", with.applyAsInt(Feature.STEERING, 5), operator::next),
                new WeightedStep("stop", with.applyAsInt(Feature.STEERING, 2), operator::stop),
                new WeightedStep("now", with.applyAsInt(Feature.STEERING, 4), operator::now),
                new WeightedStep("pause", with.applyAsInt(Feature.PAUSES, 4), operator::pause),
                new WeightedStep("resume", mayPause ? 14 : 0, operator::resume),
                new WeightedStep("decide a deadline", with.applyAsInt(Feature.DEADLINES, 6), operator::decideDeadline),
                new WeightedStep(
                        "take over",
                        with.applyAsInt(Feature.TAKEOVERS, 7) + with.applyAsInt(Feature.SCHEMA_CHANGES, 4),
                        instance::takeOver),
                new WeightedStep(
                        "change options",
                        with.applyAsInt(Feature.POLICY_CHANGES, 8) + with.applyAsInt(Feature.NATIVE_FORM, 3),
                        instance::changeOptions),
                new WeightedStep("setback", with.applyAsInt(Feature.COPIES, 2), instance::noticeSetback),
                new WeightedStep("back up or restore", with.applyAsInt(Feature.COPIES, 7), upkeep::backUpOrRestore),
                new WeightedStep("reset", with.applyAsInt(Feature.RESETS, 7), upkeep::reset),
                new WeightedStep(
                        "change the schema", with.applyAsInt(Feature.SCHEMA_CHANGES, 14), upkeep::changeSchema),
                new WeightedStep("change secrets", with.applyAsInt(Feature.SECRETS, 10), upkeep::changeSecrets),
                new WeightedStep("prune", with.applyAsInt(Feature.PRUNES, 10), upkeep::prune),
                new WeightedStep("go back to release 0.4", with.applyAsInt(Feature.ROLLOUTS_OF_RELEASE_04, 8), () -> {
                    if (EarlierWaveRows.write(world) && world.chance(70)) {
                        instance.stop();
                    }
                }),
                new WeightedStep("give wrong options", with.applyAsInt(Feature.WRONG_OPTIONS, 15), () -> {
                    ScriptedOptions options = ScriptedOptions.wrong(world);
                    world.transcript.action(options);
                    world.adapter.register(world.shell, options);
                }),
                new WeightedStep(
                        "damage", with.applyAsInt(Feature.DAMAGE, 8), () -> upkeep.damage(users::editSwitches)),
                new WeightedStep("take a script back", with.applyAsInt(Feature.SCRIPTS, 8), users::revertScript),
                new WeightedStep("forget", with.applyAsInt(Feature.NEIGHBOURS, 2), () -> {
                    if (world.chance(50)) {
                        world.thread.pass(Duration.ofMinutes(1));
                    }
                    operator.forget();
                }),
                new WeightedStep(
                        "register a neighbour",
                        with.applyAsInt(Feature.NEIGHBOURS, 6)
                                + (world.has(Feature.AGENTS) ? with.applyAsInt(Feature.STATEMENTS, 3) : 0),
                        () -> {
                            ScriptedOptions options = ScriptedOptions.draw(
                                    world, world.any("other", "other", "other", "a b"), false, true);
                            world.transcript.action(options);
                            world.adapter.register(world.shell, options);
                        }));
    }

    private static WeightedStep draw(ScriptWorld world, List<WeightedStep> events) {
        int left = world.random.nextInt(
                events.stream().mapToInt(WeightedStep::weight).sum());
        int index = 0;
        for (; left >= events.get(index).weight; index++) {
            left -= events.get(index).weight;
        }
        return events.get(index);
    }
}
