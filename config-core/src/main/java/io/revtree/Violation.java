package io.revtree;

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
 */
public record Violation(
        String path,
        String field,
        String rule,
        String message,
        @Nullable String value) {

    /**
     * Creates a violation without a value.
     *
     * @param path the absolute path of the node
     * @param field the field path; empty for the node as a whole
     * @param rule the name of the rule
     * @param message the problem and its remedy
     */
    public Violation(String path, String field, String rule, String message) {
        this(path, field, rule, message, null);
    }

    /** Refuses null, so that the check fails and not the program that shows its violations. */
    public Violation {
        Objects.requireNonNull(path, "the path of a violation is null");
        Objects.requireNonNull(field, "the field of a violation is null; it is empty for a whole node");
        Objects.requireNonNull(rule, "the rule of a violation is null");
        Objects.requireNonNull(message, "the message of a violation is null");
    }

    /** Returns the violation on one line, as in {@code /devices/olt-01 vlan = 5000: too high (vlan-range)}. */
    @Override
    public String toString() {
        return path + (field.isEmpty() ? "" : " " + field) + (value == null ? "" : " = " + value) + ": " + message
                + (rule.isEmpty() ? "" : " (" + rule + ")");
    }
}
