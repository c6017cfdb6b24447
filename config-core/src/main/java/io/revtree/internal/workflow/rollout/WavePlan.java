package io.revtree.internal.workflow.rollout;

import io.revtree.ledger.LedgerProtos.Pending;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The division of due targets into waves. */
public final class WavePlan {

    /** The kinds of targets, in the order in which they are called if nothing else decides. */
    public enum Kind {
        UPDATE,
        REMOVAL,
        ADDITION,
        /** A call with the state of the last one, as for a retry or a repair. It is of no use as a canary for a change. */
        REPETITION
    }

    /**
     * A value of the field that orders the targets.
     *
     * @param number that of an enum value, or the one that the text spells; the greatest one for other texts
     * @param text empty if the field is unset
     */
    public record WaveValue(double number, String text) {
        public static final WaveValue UNSET = new WaveValue(0, "");
    }

    /**
     * One target, or the targets that moves connect.
     *
     * @param since the sequence of the first commit that it needs a call for
     */
    public record Unit(List<Pending> rows, WaveValue value, Kind kind, long since) {}

    /** The targets that have probably received the same change. */
    private record Cohort(WaveValue value, Kind kind, long since) {}

    private record Placed(Unit unit, int turn, int cohortSize) {}

    private static final Comparator<WaveValue> BY_VALUE = Comparator.comparing(
                    (WaveValue value) -> value.text.isEmpty())
            .thenComparingDouble(WaveValue::number)
            .thenComparing(WaveValue::text);

    private WavePlan() {}

    /** Returns the waves for targets that are given in the order of their paths. */
    public static List<List<Unit>> of(WaveSizes sizes, List<Unit> units) {
        List<Unit> ordered = ordered(units);
        NavigableSet<Integer> ends = sizes.ends(units.size());
        int widest = startOfWidestChange(ordered);
        if (widest >= ends.first()) {
            ends.add(widest + ends.first()); // removals or other values have used up the first wave
        }
        List<List<Unit>> waves = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= ordered.size(); to++) {
            if (to == ordered.size()
                    || ends.contains(to)
                    || !ordered.get(to).value.equals(ordered.get(from).value)) {
                waves.add(ordered.subList(from, to));
                from = to;
            }
        }
        return waves;
    }

    private static int startOfWidestChange(List<Unit> ordered) {
        List<Cohort> cohorts = ordered.stream()
                .map(unit -> new Cohort(WaveValue.UNSET, unit.kind, unit.since))
                .toList();
        return cohorts.stream()
                .filter(cohort -> cohort.kind != Kind.REPETITION)
                .collect(Collectors.groupingBy(cohort -> cohort, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(widest -> cohorts.indexOf(widest.getKey()))
                .orElse(0);
    }

    /**
     * Within one value the cohorts take turns, the largest first, so that a small edit is not the canary of a wide change. Additions follow
     * all removals, any of which may wipe their devices.
     */
    private static List<Unit> ordered(List<Unit> units) {
        boolean removes = units.stream().anyMatch(unit -> unit.kind == Kind.REMOVAL);
        Map<Cohort, List<Unit>> cohorts = units.stream()
                .collect(Collectors.groupingBy(
                        unit -> new Cohort(unit.value, unit.kind, unit.since),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return cohorts.values().stream()
                .flatMap(cohort ->
                        IntStream.range(0, cohort.size()).mapToObj(i -> new Placed(cohort.get(i), i, cohort.size())))
                .sorted(Comparator.comparing((Placed each) -> each.unit.value, BY_VALUE)
                        .thenComparing(each -> each.unit.kind == Kind.REPETITION)
                        .thenComparing(each -> removes && each.unit.kind == Kind.ADDITION)
                        .thenComparingInt(Placed::turn)
                        .thenComparingInt(each -> -each.cohortSize)
                        .thenComparing(each -> each.unit.kind))
                .map(Placed::unit)
                .toList();
    }
}
