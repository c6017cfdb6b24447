package io.revtree.simulation;

import io.revtree.simulation.ProductRun.Ending;
import io.revtree.simulation.ProductRun.Result;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The check of {@link Promise#UPKEEP_IS_INVISIBLE}: two runs of one script must have the same plain values after each step.
 *
 * @param with the run of the whole script
 * @param without the run that omits the upkeep and the refused steps
 */
record UpkeepComparison(List<Result> with, List<Result> without) {

    /** Returns the excuse for the first difference; empty if there is no difference. Throws if it has no excuse. */
    Optional<Excuse> check() {
        for (int i = 0; i < with.size(); i++) {
            Result other = without.get(i);
            Map<String, Map<Cell, String>> differences = new TreeMap<>();
            with.get(i)
                    .branches()
                    .forEach((branch, values) -> differences.put(
                            branch,
                            values.changesTo(
                                    Objects.requireNonNull(other.branches().get(branch)))));
            differences.values().removeIf(Map::isEmpty);
            if (!differences.isEmpty()) {
                Optional<Excuse> excuse = excuseAt(i);
                Promise.UPKEEP_IS_INVISIBLE.check(
                        excuse.isPresent(),
                        "without upkeep, step",
                        other.step().number(),
                        "ends as",
                        other.ending(),
                        "and leaves",
                        differences);
                return excuse;
            }
        }
        return Optional.empty();
    }

    private Optional<Excuse> excuseAt(int index) {
        return inOneOnly(with.get(index).excuses(), without.get(index).excuses())
                .findFirst()
                .or(() -> emptyProposal(index))
                .or(() -> delayedDecision(index));
    }

    /** Finds a proposal that exists only because its branch has merged a rekey. */
    private Optional<Excuse> emptyProposal(int last) {
        return IntStream.rangeClosed(0, last)
                .filter(i -> without.get(i).ending() == Ending.REFUSED)
                .mapToObj(with::get)
                .flatMap(result -> result.excuses().stream())
                .filter(excuse -> excuse.exemption() == ProductExemption.EMPTY_PROPOSAL)
                .findFirst();
    }

    /** Finds a commit that the reconciler has decided at another time, after a resealing had cost a call or a wave. */
    private Optional<Excuse> delayedDecision(int last) {
        ProductExemption delay = null;
        for (int i = 0; i <= last; i++) {
            Result one = with.get(i);
            Result other = without.get(i);
            if (one.needsWave()) {
                delay = ProductExemption.EXTRA_WAVE;
            } else if (delay == null && !other.pending().containsAll(one.resealed())) {
                delay = ProductExemption.EXTRA_CALL;
            }
            Optional<Integer> decided = Stream.concat(
                            inOneOnly(one.undecided(), other.undecided()), inOneOnly(one.rejected(), other.rejected()))
                    .findFirst();
            if (delay != null && decided.isPresent()) {
                return Optional.of(new Excuse(delay, decided.get()));
            }
        }
        return Optional.empty();
    }

    private static <T> Stream<T> inOneOnly(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).filter(each -> one.contains(each) != other.contains(each));
    }
}
