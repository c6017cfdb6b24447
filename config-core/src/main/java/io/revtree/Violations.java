package io.revtree;

/**
 * Receiver of the violations that a {@link CommitCheck} finds. The one that a root passes is thread-safe. A unit test
 * of a check can pass {@code list::add}.
 */
@FunctionalInterface
public interface Violations {

    /** Greatest number of violations that a commit or a preview lists. Further ones are only counted. */
    int LISTED_MAX = 1_000;

    /**
     * Reports a violation.
     *
     * @param violation the violation
     */
    void add(Violation violation);

    /**
     * Reports a violation by its parts.
     *
     * @param path the absolute path of the node
     * @param field the field by proto name; empty for the node as a whole
     * @param rule the name of the rule
     * @param message the problem and its remedy
     */
    default void add(String path, String field, String rule, String message) {
        add(new Violation(path, field, rule, message));
    }

    /**
     * Reports a violation at a typed path, as {@link #add(String, String, String, String)} does.
     *
     * @param node the path of the node
     * @param field the field; empty for the whole node
     * @param rule the name of the rule
     * @param message what is wrong
     */
    default void add(NodePath<?> node, String field, String rule, String message) {
        add(node.segments.path().toString(), field, rule, message);
    }
}
