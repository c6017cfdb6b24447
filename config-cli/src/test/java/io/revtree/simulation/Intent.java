package io.revtree.simulation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The change that a user asks for.
 *
 * @param required the plain values that hold after a success
 * @param allowed the further changes that the user would not be surprised by
 */
record Intent(Map<Cell, String> required, BiPredicate<Cell, String> allowed) {
    static Intent exactly(Map<Cell, String> values) {
        return new Intent(values, (cell, value) -> false);
    }

    /** Returns this intent for a commit whose schema lacks some fields. Their values are gone, whatever was asked. */
    Intent without(List<String> removed) {
        Map<Cell, String> left = new TreeMap<>(required);
        left.keySet().removeIf(cell -> ProductExemption.DROPPED_FIELD.excuses(removed.contains(cell.field())));
        return new Intent(
                left,
                allowed.or((cell, value) -> ProductExemption.DROPPED_FIELD.excuses(removed.contains(cell.field()))));
    }

    void check(Values before, Values after) {
        required.forEach((cell, value) -> Promise.NOTHING_LOST.check(
                after.get(cell).equals(value), cell, "is '" + after.get(cell) + "', not '" + value + "'"));
        before.changesTo(after)
                .forEach((cell, value) -> Promise.NOTHING_UNASKED.check(
                        required.containsKey(cell) || allowed.test(cell, value),
                        cell,
                        "went from '" + before.get(cell) + "' to '" + value + "'"));
    }
}
