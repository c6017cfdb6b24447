package io.revtree.protovalidate;

import build.buf.validate.FieldRules;
import build.buf.validate.Ignore;
import build.buf.validate.Rule;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules of a field in the terms of protovalidate, with two switches that only protoc-gen-validate has.
 *
 * @param rules the rules
 * @param skipsEmpty whether an empty value passes even if it is set explicitly
 * @param skipsContent whether the rules inside the field's message are off, while those of the field hold
 */
record FieldAnnotation(FieldRules rules, boolean skipsEmpty, boolean skipsContent) {

    static FieldAnnotation of(FieldRules rules) {
        return new FieldAnnotation(rules, false, false);
    }

    boolean isIgnored() {
        return rules.getIgnore() == Ignore.IGNORE_ALWAYS;
    }

    /** Returns whether the rules inside the field's messages are off. */
    boolean ignoresContent() {
        return skipsContent || isIgnored() || elementRules().getIgnore() == Ignore.IGNORE_ALWAYS;
    }

    /** Returns whether the rules inside an element of a list or a map are off if the element is empty. */
    boolean ignoresEmptyElements() {
        return elementRules().getIgnore() == Ignore.IGNORE_IF_ZERO_VALUE;
    }

    /** Returns the rules of each element of a list or each value of a map. */
    FieldRules elementRules() {
        return rules.hasMap() ? rules.getMap().getValues() : rules.getRepeated().getItems();
    }

    /** Returns the expressions of a field or a message as rules, in both spellings. */
    static List<Rule> celRules(List<Rule> rules, List<String> expressions) {
        List<Rule> all = new ArrayList<>(rules);
        expressions.forEach(text ->
                all.add(Rule.newBuilder().setId(text).setExpression(text).build()));
        return all;
    }

    static List<Rule> celRules(FieldRules rules) {
        return celRules(rules.getCelList(), rules.getCelExpressionList());
    }
}
