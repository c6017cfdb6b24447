package io.revtree.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The simulation of the whole product. Two teams and an admin use all capabilities at random, and each {@link Promise} is checked.
 *
 * <ol>
 *   <li>A seed gives a script. It leaves out some kinds of steps, so that the others meet more often.
 *   <li>A {@link ProductRun} executes the script, and checks each step.
 *   <li>A second run omits the upkeep and the steps that were refused, and must have the same values after each step.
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
            if (script.stream().anyMatch(step -> step.action().isUpkeep())) {
                compareWithoutUpkeep(results);
            }
            return null;
        } catch (AssertionError e) {
            return new Failure(Objects.requireNonNullElse(e.getCause(), e), commands);
        }
    }

    /** A conflict is not a clear refusal, since it blames a change that nobody has made. So the second run must have it too. */
    private void compareWithoutUpkeep(List<ProductRun.Result> results) throws InterruptedException, IOException {
        List<Step> script = results.stream()
                .map(result -> result.step().action().isUpkeep() || result.ending() == ProductRun.Ending.REFUSED
                        ? new Step(result.step().number(), Action.WAIT, 0)
                        : result.step())
                .toList();
        List<ProductRun.Result> undisturbed = ProductRun.run(script, folder, new ArrayList<>());
        for (int i = 0; i < results.size(); i++) {
            ProductRun.Result other = undisturbed.get(i);
            if (!results.get(i).arrived().containsAll(other.arrived())) {
                return; // a rekey can cost a due target one more call, which a commit then waits for
            }
            if (hasRekeyed(results.subList(0, i))
                    && other.rollbacks().stream()
                            .map(Step::number)
                            .anyMatch(results.get(i).waiting()::contains)) {
                return; // a restored secret then takes a wave, which delays the halt of the next commit
            }
            if (EnumSet.of(other.ending(), results.get(i).ending())
                    .equals(EnumSet.of(ProductRun.Ending.UNMARKED_CONFLICT, ProductRun.Ending.DONE))) {
                return; // without the mark, each sealed text is a value of its own
            }
            if (other.step().action() == Action.UNDO && results.get(i).hasResealedByRollback()) {
                return; // the log shows the new text as a change, which the undo may take back
            }
            results.get(i).branches().forEach((branch, values) -> {
                Map<Cell, String> differences =
                        values.changesTo(Objects.requireNonNull(other.branches().get(branch)));
                Promise.UPKEEP_IS_INVISIBLE.check(
                        differences.isEmpty(),
                        "without upkeep, step",
                        other.step().number(),
                        "ends as",
                        other.ending(),
                        "and leaves on",
                        branch,
                        differences);
            });
            if (other.step().action() == Action.PROPOSE && other.ending() == ProductRun.Ending.REFUSED) {
                return; // the branch had nothing to propose but its merge of a rekey
            }
            // Undos and rollbacks count a new text as a change, and see which of two equal deadlines came first.
            if ((results.get(i).hasResealed() && !other.hasResealed())
                    || isReordered(results.get(i).rollbacks(), other.rollbacks())) {
                return;
            }
        }
    }

    private static boolean hasRekeyed(List<ProductRun.Result> results) {
        return results.stream()
                .anyMatch(
                        result -> result.step().action() == Action.REKEY && result.ending() == ProductRun.Ending.DONE);
    }

    private static boolean isReordered(List<Step> one, List<Step> other) {
        return !one.equals(other) && Set.copyOf(one).equals(Set.copyOf(other));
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
