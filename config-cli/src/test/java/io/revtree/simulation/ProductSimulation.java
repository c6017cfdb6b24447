package io.revtree.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The simulation of the whole product. Two teams and an admin use all capabilities at random, and each {@link Promise} is checked.
 *
 * <ol>
 *   <li>A seed gives a script. It leaves out some kinds of steps, so that the others meet more often.
 *   <li>A {@link ProductRun} executes the script, and checks each step.
 *   <li>A second run omits the upkeep and the steps that were refused, and must have the same plain values after each step.
 *   <li>If the runs differ with an {@link Excuse}, both are repeated without the excused step, until they are equal to their end.
 *   <li>A script that fails loses steps for as long as it still breaks the same promise.
 * </ol>
 */
final class ProductSimulation {
    private static final int STEPS = 40;

    /** A failure, with the commands that lead to it. */
    record Failure(Throwable cause, List<String> commands) {
        private Object kind() {
            return cause instanceof Promise.Broken broken ? broken.promise : cause.getClass();
        }

        @Override
        public String toString() {
            return String.join("\n", commands) + "\n" + (cause instanceof Promise.Broken ? cause.getMessage() : cause);
        }
    }

    private final Path folder;
    private final Set<Action> succeeded = EnumSet.noneOf(Action.class);

    /** Creates a simulation that keeps its key file in a folder. */
    ProductSimulation(Path folder) {
        this.folder = folder;
    }

    static List<Step> script(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int percent = random.nextInt(25, 90);
        List<Action> urn = Stream.of(Action.values())
                .filter(action -> action == Action.SET || (action.weight > 0 && random.nextInt(100) < percent))
                .flatMap(action -> Collections.nCopies(action.weight, action).stream())
                .toList();
        return IntStream.rangeClosed(1, STEPS)
                .mapToObj(number -> new Step(number, urn.get(random.nextInt(urn.size())), random.nextLong()))
                .map(step -> seed % 7 < 3 && step.number() % 4 == 1
                        ? new Step(step.number(), Action.SET_INHERITED, step.seed())
                        : step)
                .map(step -> (seed % 7 == 2 || seed % 7 == 3) && step.number() % 3 != 1
                        ? new Step(step.number(), Action.EDIT_PROTECTED_HEIR, step.seed())
                        : step)
                .map(step -> seed % 4 == 0 && step.number() % 8 == 2
                        ? new Step(step.number(), Action.ROLL_OUT, step.seed())
                        : step)
                .map(step -> seed % 4 == 0 && step.number() % 8 == 4
                        ? new Step(step.number(), Action.SET_ALL, step.seed())
                        : step)
                .map(step -> (seed % 8 == 3 || seed % 8 == 4) && step.number() == 1
                        ? new Step(1, Action.START_AGENTS, 0)
                        : step)
                .map(step -> seed % 5 == 0 && step.number() == 3 ? new Step(3, Action.START_NOTIFICATIONS, 0) : step)
                .map(step -> seed % 3 == 0 && step.number() % 8 >= 6
                        ? new Step(step.number(), Action.REPLACE, step.seed())
                        : step)
                .map(step -> seed % 5 == 1 && step.number() % 4 == 3
                        ? new Step(step.number(), Action.REVIEW_TOGETHER, step.seed())
                        : step)
                .flatMap(step -> seed % 3 == 0 && step.number() == 1
                        ? Stream.of(new Step(0, Action.SET_IDENTITY, 0), step)
                        : Stream.of(step))
                .toList();
    }

    /** Returns the kinds of steps that were carried out at least once. */
    Set<Action> succeeded() {
        return succeeded;
    }

    @Nullable
    Failure run(List<Step> script) throws InterruptedException, IOException {
        List<String> commands = new ArrayList<>();
        try {
            List<ProductRun.Result> results = ProductRun.run(script, folder, commands);
            results.stream()
                    .filter(result -> result.ending() == ProductRun.Ending.DONE)
                    .forEach(result -> succeeded.add(result.step().action()));
            Set<Integer> excused = new HashSet<>();
            for (Optional<Excuse> found = compareWithoutUpkeep(results);
                    found.isPresent();
                    found = compareWithoutUpkeep(results)) {
                Excuse excuse = found.get();
                Promise.UPKEEP_IS_INVISIBLE.check(excused.add(excuse.step()), "the runs still differ despite", excuse);
                excuse.exemption().use();
                commands.clear();
                results = ProductRun.run(omitting(script, step -> excused.contains(step.number())), folder, commands);
            }
            return null;
        } catch (AssertionError e) {
            return new Failure(Objects.requireNonNullElse(e.getCause(), e), commands);
        }
    }

    /** A conflict is not a clear refusal, since it blames a change that nobody has made. So the second run must have it too. */
    private Optional<Excuse> compareWithoutUpkeep(List<ProductRun.Result> results)
            throws InterruptedException, IOException {
        List<Step> script = results.stream().map(ProductRun.Result::step).toList();
        Set<Step> omitted = new HashSet<>();
        boolean hasUpkeep = false;
        for (ProductRun.Result result : results) {
            if (result.step().action().isUpkeep()) {
                hasUpkeep = true;
                omitted.add(result.step());
            } else if (result.ending() == ProductRun.Ending.REFUSED) {
                omitted.add(result.step());
                if (hasUpkeep) {
                    ProductExemption.REFUSAL_AFTER_UPKEEP.use();
                }
            }
        }
        if (!hasUpkeep) {
            return Optional.empty();
        }
        List<Step> undisturbed = omitting(script, omitted::contains);
        return new UpkeepComparison(results, ProductRun.run(undisturbed, folder, new ArrayList<>())).check();
    }

    /** Returns a script in which only time passes instead of some steps. */
    private static List<Step> omitting(List<Step> script, Predicate<Step> isOmitted) {
        return script.stream()
                .map(step -> isOmitted.test(step) ? new Step(step.number(), Action.WAIT, 0) : step)
                .toList();
    }

    /** Returns the failure of a script from which no further step can be left out. */
    Failure shrink(List<Step> script, Failure failure) throws InterruptedException, IOException {
        List<Step> steps = script;
        Failure shortest = failure;
        for (int size : List.of(16, 8, 4, 2, 1, 1)) {
            for (int end = steps.size(); end > 0; end -= size) {
                List<Step> fewer = new ArrayList<>(steps);
                fewer.subList(Math.max(0, end - size), end).clear();
                Failure found = run(fewer);
                if (found != null && found.kind().equals(failure.kind())) {
                    steps = fewer;
                    shortest = found;
                }
            }
        }
        return shortest;
    }
}
