package io.revtree;

import java.util.Objects;

/**
 * A place where a commit breaks a rule. Immutable.
 *
 * @param path the absolute path of the node
 * @param field the field by proto name, with dots for plain sub-messages; empty for the node as a whole
 * @param rule the name of the rule, for programs, such as {@code vlan-range}
 * @param message the problem and its remedy, for people
 */
public record Violation(String path, String field, String rule, String message) {

    /** Refuses null, so that the check fails and not the program that shows its violations. */
    public Violation {
        Objects.requireNonNull(path, "the path of a violation is null");
        Objects.requireNonNull(field, "the field of a violation is null; it is empty for a whole node");
        Objects.requireNonNull(rule, "the rule of a violation is null");
        Objects.requireNonNull(message, "the message of a violation is null");
    }

    /** Returns the violation on one line, as in {@code /devices/olt-01 vlan: a VLAN is at most 4094 (vlan-range)}. */
    @Override
    public String toString() {
        return path + (field.isEmpty() ? "" : " " + field) + ": " + message + (rule.isEmpty() ? "" : " (" + rule + ")");
    }
}
