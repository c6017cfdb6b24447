package io.revtree.service.notify;

import io.revtree.service.notify.EventSource.Advance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Records that get a serial number when they end, and of which only the last ones are kept.
 *
 * @param serial returns the number of a record; 0 while it is open
 * @param <E> the type of a record
 */
record EndedRecords<E>(EventKind kind, List<E> all, ToLongFunction<E> serial) {

    /** The name of the last serial number in a position. */
    static final String ENDED = "ended";

    long last() {
        return all.stream().mapToLong(serial).max().orElse(0);
    }

    /**
     * Returns the steps for the records that have ended after a position, with a gap for missing numbers.
     *
     * @param position is moved along
     * @param stepsOf moves the position past a record, and returns the steps for that
     */
    List<Advance> after(Map<String, Long> position, Instant now, Function<E, List<Advance>> stepsOf) {
        List<Advance> steps = new ArrayList<>();
        long told = position.getOrDefault(ENDED, 0L);
        if (told > last()) {
            position.put(ENDED, last());
            steps.add(Advance.gap(kind, last() + " after " + told, position, now, "the store has lost records"));
        }
        for (E entry : all.stream()
                .filter(each -> serial.applyAsLong(each) > told)
                .sorted(Comparator.comparingLong(serial))
                .toList()) {
            long number = serial.applyAsLong(entry);
            if (number - 1 > position.getOrDefault(ENDED, 0L)) {
                position.put(ENDED, number - 1);
                steps.add(
                        Advance.gap(kind, String.valueOf(number), position, now, "newer records have replaced theirs"));
            }
            steps.addAll(stepsOf.apply(entry));
        }
        return steps;
    }
}
