package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.FieldCondition.Operator;
import java.math.BigDecimal;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The tests of single values by their order or by a regular expression. An unset value passes none, unless its field has a default. */
final class ScalarComparison {

    private static final int EXPRESSION_CHARS_MAX = 1_000;
    private static final int INSTRUCTIONS_MAX = 2_000;

    /** The greatest {@link ExpressionSize} that is compiled, to count its instructions. */
    private static final int SIZE_MAX = 50_000;

    private static final Set<String> TIMES = Set.of("google.protobuf.Timestamp", "google.protobuf.Duration");

    private ScalarComparison() {}

    /**
     * Returns the test for values of the type of a place.
     *
     * @throws RequestException if the condition does not suit that type
     */
    static Predicate<NestedValue> of(FieldCondition condition, NestedValue place) {
        FieldAssignment wanted = condition.operands();
        Descriptor type = place.messageType();
        if (place.isWholeList() || (type != null && !isScalar(type))) {
            throw RequestException.unfit(wanted.written() + " has several values, and " + condition.operator().symbol
                    + " compares one; name one of them" + (place.isWholeList() ? ", or any with [*]" : ""));
        }
        Predicate<NestedValue> test =
                condition.operator() == Operator.MATCHES ? matching(wanted) : ordering(condition, place);
        FieldDescriptor field = place.field();
        boolean passesUnset = field != null
                && !field.hasPresence()
                && !field.isRepeated()
                && !place.isEntry()
                && test.test(place.holding(field.getDefaultValue()));
        return found -> found.value() == null ? passesUnset : test.test(found);
    }

    private static boolean isScalar(Descriptor type) {
        return JsonCodec.isWrapper(type)
                || TIMES.contains(type.getFullName())
                || type.getFullName().equals("google.protobuf.Value");
    }

    private static Predicate<NestedValue> matching(FieldAssignment wanted) {
        if (wanted.value().length() > EXPRESSION_CHARS_MAX) {
            throw RequestException.unfit(wanted.written() + ": the regular expression is too large; give at most "
                    + EXPRESSION_CHARS_MAX + " characters");
        }
        try {
            Pattern expression = ExpressionSize.of(wanted.value()) <= SIZE_MAX ? Pattern.compile(wanted.value()) : null;
            if (expression == null || expression.programSize() > INSTRUCTIONS_MAX) {
                throw RequestException.unfit(
                        wanted.written()
                                + ": the regular expression is too large with its repetitions written out; write + or * for large counts");
            }
            return found -> (!found.isFree() || found.element().isJsonPrimitive())
                    && expression.matcher(found.text()).find();
        } catch (PatternSyntaxException e) {
            throw RequestException.unfit(wanted.written() + ": " + e.getDescription()
                    + "; write a regular expression of RE2, such as ^dc1-.*");
        }
    }

    private static Predicate<NestedValue> ordering(FieldCondition condition, NestedValue place) {
        FieldAssignment wanted = condition.operands();
        Object bound = rank(place.field(), wanted.valueFor(place));
        if (bound == null) {
            throw RequestException.unfit(wanted.written() + ": " + condition.operator().symbol
                    + " compares numbers, texts, enums and times; use = or != for this value");
        }
        IntPredicate passes = switch (condition.operator()) {
            case LESS -> sign -> sign < 0;
            case AT_MOST -> sign -> sign <= 0;
            case GREATER -> sign -> sign > 0;
            default -> sign -> sign >= 0;
        };
        return found -> {
            Object rank = rank(found.field(), found.value());
            if (rank instanceof String text && bound instanceof String other) {
                return passes.test(text.compareTo(other));
            }
            if (rank instanceof Double number && bound instanceof Double other) {
                return passes.test(number.compareTo(other));
            }
            return rank instanceof BigDecimal number
                    && bound instanceof BigDecimal other
                    && passes.test(number.compareTo(other));
        };
    }

    /** Returns the String, Double or BigDecimal that gives a value its order; null if it has none. */
    private static @Nullable Object rank(@Nullable FieldDescriptor field, @Nullable Object value) {
        if (value instanceof Message message) {
            return rank(message);
        }
        if (field == null || value == null) {
            return null;
        }
        return switch (field.getType()) {
            case STRING -> value;
            case ENUM -> BigDecimal.valueOf(((EnumValueDescriptor) value).getNumber());
            case FLOAT, DOUBLE -> {
                double number = ((Number) value).doubleValue();
                yield Double.isNaN(number) ? null : number + 0.0; // the sum turns -0.0 into 0.0
            }
            case UINT32, FIXED32 -> BigDecimal.valueOf(Integer.toUnsignedLong((Integer) value));
            case UINT64, FIXED64 -> new BigDecimal(Long.toUnsignedString((Long) value));
            default -> value instanceof Number number ? BigDecimal.valueOf(number.longValue()) : null;
        };
    }

    private static @Nullable Object rank(Message message) {
        Descriptor type = message.getDescriptorForType();
        if (!isScalar(type)) {
            return null;
        }
        if (TIMES.contains(type.getFullName())) {
            return BigDecimal.valueOf((Long) message.getField(type.findFieldByName("seconds")))
                    .add(BigDecimal.valueOf((Integer) message.getField(type.findFieldByName("nanos")), 9));
        }
        FieldDescriptor held = JsonCodec.isWrapper(type)
                ? type.findFieldByName("value")
                : message.getOneofFieldDescriptor(type.getOneofs().get(0));
        return held == null || held.getName().equals("null_value") ? null : rank(held, message.getField(held));
    }
}
