package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One condition of a search, such as {@code vlan>100}.
 *
 * @param operator the comparison
 * @param operands the field and the value, written as in an assignment
 */
public record FieldCondition(Operator operator, FieldAssignment operands) {

    /** The text before the operator. Brackets can hold any character. */
    private static final Pattern FIELD =
            Pattern.compile("(?:[^\\[=<>~!]++|!(?![=~])|\\[(?:[^\\]\"]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+])*+");

    /** The comparisons. A symbol stands before those that it begins with. */
    enum Operator {
        UNEQUAL("!="),
        AT_MOST("<="),
        AT_LEAST(">="),
        LESS("<"),
        GREATER(">"),
        MATCHES("~"),
        EQUAL("=");

        final String symbol;

        Operator(String symbol) {
            this.symbol = symbol;
        }

        boolean isEquality() {
            return this == EQUAL || this == UNEQUAL;
        }
    }

    /**
     * Splits an argument for nodes of some type.
     *
     * @throws RequestException if it is not a condition
     */
    static FieldCondition parse(String argument, Descriptor type, JsonCodec codec) {
        String field = withoutValue(argument);
        if (argument.startsWith("!~", field.length()) || argument.startsWith("<>", field.length())) {
            throw RequestException.malformed("a condition has one of the operators =, !=, <, <=, >, >= and ~");
        }
        Operator operator = Arrays.stream(Operator.values())
                .filter(each -> argument.startsWith(each.symbol, field.length()))
                .findFirst()
                .orElse(Operator.EQUAL);
        if (operator == Operator.EQUAL) {
            return equality(argument, type, codec);
        }
        String value = argument.substring(field.length() + operator.symbol.length());
        String assignment = field.strip() + "=" + (field.endsWith(" ") ? value.strip() : value);
        return new FieldCondition(operator, FieldAssignment.parse(assignment, type, codec));
    }

    /** Splits an argument at its equals sign, whatever stands before that. */
    static FieldCondition equality(String argument, Descriptor type, JsonCodec codec) {
        return new FieldCondition(Operator.EQUAL, FieldAssignment.parse(argument, type, codec));
    }

    /** Returns the field of a condition, without the value, which may be a secret. */
    public static String withoutValue(String argument) {
        Matcher field = FIELD.matcher(argument);
        return field.lookingAt() ? field.group() : "";
    }

    /** Returns whether the condition asks for more than whether its field is set. */
    boolean comparesValue() {
        return !operator.isEquality() || !(operands.isNull() || operands.value().isEmpty());
    }

    /** Throws {@link RequestException} unless the operator and the value suit the type of a place. */
    void check(NestedValue place) {
        // With such a slip, != would select every node.
        if (operator != Operator.EQUAL
                && operator != Operator.MATCHES
                && (operands.value().startsWith("=")
                        || (!place.isFree() && operands.value().matches("([\"']).*\\1")))) {
            throw RequestException.unfit(operands.written() + ": write the value directly after " + operator.symbol
                    + ", without quotes or a further =");
        }
        if (!operator.isEquality()) {
            Predicate<NestedValue> _ = ScalarComparison.of(this, place);
        } else if (!operands.isNull()) {
            Object _ = operands.valueFor(place);
        }
    }
}
