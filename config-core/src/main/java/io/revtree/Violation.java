package io.revtree;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A place where a commit breaks a rule. Immutable.
 *
 * @param path the absolute path of the node
 * @param field the {@link FieldPath} in the node; empty for the node as a whole
 * @param rule the name of the rule, for programs, such as {@code vlan-range}
 * @param message the problem and its remedy, for people
 * @param value the refused value as JSON for people, which ends in {@code …} where it is cut short; null if there is
 *     none, as for a missing field
 * @param related the paths of other nodes and containers that the violation tells of. A server does not show it to a caller who
 *     may not read them. They do not count for {@link #equals}, and are not sent to clients
 */
public record Violation(
        String path,
        String field,
        String rule,
        String message,
        @Nullable String value,
        List<String> related) {

    /**
     * Creates a violation without a value.
     *
     * @param path the absolute path of the node
     * @param field the field path; empty for the node as a whole
     * @param rule the name of the rule
     * @param message the problem and its remedy
     */
    public Violation(String path, String field, String rule, String message) {
        this(path, field, rule, message, null, List.of());
    }

    /** Refuses null, so that the check fails and not the program that shows its violations. */
    public Violation {
        Objects.requireNonNull(path, "the path of a violation is null");
        Objects.requireNonNull(field, "the field of a violation is null; it is empty for a whole node");
        Objects.requireNonNull(rule, "the rule of a violation is null");
        Objects.requireNonNull(message, "the message of a violation is null");
        related = List.copyOf(related);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Violation other
                && path.equals(other.path)
                && field.equals(other.field)
                && rule.equals(other.rule)
                && message.equals(other.message)
                && Objects.equals(value, other.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(path, field, rule, message, value);
    }

    /** Returns the violation on one line, as in {@code /devices/olt-01 vlan = 5000: too high (vlan-range)}. */
    @Override
    public String toString() {
        return path + (field.isEmpty() ? "" : " " + field) + (value == null ? "" : " = " + value) + ": " + message
                + (rule.isEmpty() ? "" : " (" + rule + ")");
    }
}
