package io.revtree.protovalidate;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.cel.common.ast.CelExpr;
import io.revtree.spi.NodeRules.Breach;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The bound on one expression that has a loop. Steps in proportion to the judged value are free, so that the size of a commit alone
 * refuses nothing. Further ones come from the spare steps, which the nodes of a commit share. Thread-safe.
 *
 * @param subjects returns the parts of a field's value that the expression gets as {@code this}
 */
record StepLimit(String rule, CelExpr expression, Function<Object, List<?>> subjects, BareTypes types) {

    private static final int FREE_STEPS_PER_VALUE = 100;

    /** A text counts as a further value for so many characters. */
    private static final int VALUE_CHARS = 16;

    /** Takes the steps for a value. Returns the breach if there are too few, and the expression must not be evaluated. */
    @Nullable
    Breach take(Object value, LazyFieldPath place, AtomicLong spareSteps) {
        long free = FREE_STEPS_PER_VALUE * valuesIn(value);
        long spare = spareSteps.get();
        long needed = new StepCount(types, free + spare).of(expression, subjects.apply(value)) - free;
        if (needed <= spare) {
            spareSteps.addAndGet(-Math.max(0, needed));
            return null;
        }
        spareSteps.addAndGet(-spare / 2); // counting costs too, and many values can be too large
        return place.breach(
                "cel.cost",
                "rule " + rule
                        + " needs too many steps; shorten the value, change fewer such nodes in one commit, or simplify the loops of the rule");
    }

    private static long valuesIn(Object value) {
        if (value instanceof Message message) {
            return valuesIn(message.getAllFields().values());
        } else if (value instanceof Collection<?> parts) {
            return 1 + parts.stream().mapToLong(StepLimit::valuesIn).sum();
        }
        return 1L
                + (value instanceof String text ? text.length() : value instanceof ByteString bytes ? bytes.size() : 0)
                        / VALUE_CHARS;
    }
}
