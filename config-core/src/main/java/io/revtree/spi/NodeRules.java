package io.revtree.spi;

import io.revtree.FieldPath;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;

/** The rules on the values of one type of node. Thread-safe. */
public interface NodeRules {

    /**
     * A rule that a node breaks.
     *
     * @param field the place in the node; {@link FieldPath#NODE} for the node as a whole
     * @param rule the id of the rule, such as {@code uint32.gte_lte}
     * @param message the problem, for people
     * @param values the places whose values the rule has judged: mostly {@code field} itself, the fields that a rule of
     *     a message reads, or none for the key of a map. A child field stands for the number of its children
     */
    record Breach(FieldPath field, String rule, String message, List<FieldPath> values) {}

    /**
     * Checks one node with a bound on the work. A rule that would exceed the bound is broken.
     *
     * @param own the encoded own fields, which must not be changed
     * @param children returns the number of children in the field with a number
     * @param spareSteps the steps that rules may take beyond those in proportion to their values; the check subtracts what it uses
     * @return the broken rules, in an order that only depends on the node
     */
    List<Breach> check(byte[] own, IntToLongFunction children, AtomicLong spareSteps);

    /**
     * Returns whether a rule reads the presence or the number of the children in a field.
     *
     * @param childField the number of the field
     * @return true if a node must be checked again when that number changes
     */
    boolean counts(int childField);

    /**
     * Returns whether the rules on values are switched off for all nodes below a field, as by {@code IGNORE_ALWAYS}.
     *
     * @param childField the number of the field
     * @return true if these nodes are not checked
     */
    boolean ignoresBelow(int childField);
}
