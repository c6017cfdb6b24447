package io.revtree.protovalidate;

import build.buf.validate.Rule;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.spi.NodeRules.Breach;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A rule in CEL that counts children. It is rewritten to read numbers, so its cost does not grow with them:
 *
 * <pre>
 * size(this.ports) &lt;= this.slots     becomes     int(this.ports) &lt;= this.own__.slots
 * </pre>
 *
 * The new {@code this} is a message with the node's own fields, and with a number for each child field. A zero is left
 * unset, so {@code has(this.ports)} keeps its meaning.
 *
 * <p>The text is rewritten, not the syntax tree, because CEL's printer does not escape strings.
 */
final class CountingRule {

    private static final String OWN = "own__";

    private final Descriptor counts;
    private final List<FieldDescriptor> counted;
    private final Probe probe;

    private CountingRule(
            Rule rule, Expression rewritten, Descriptor node, Set<FieldDescriptor> counted, Library library) {
        this.counted = List.copyOf(counted);
        DescriptorProto.Builder type = DescriptorProto.newBuilder().setName("Counts");
        add(type, OWN, Probe.messageField(node));
        for (FieldDescriptor field : counted) {
            add(type, field.getName(), FieldDescriptorProto.newBuilder().setType(FieldDescriptorProto.Type.TYPE_INT64));
        }
        counts = Probe.declare(type, List.of(node.getFile()));
        String message =
                rule.getMessage().isEmpty() ? "\"" + rule.getExpression() + "\" returned false" : rule.getMessage();
        Rule counting = rule.toBuilder()
                .setExpression(rewritten.text())
                .setMessage(message)
                .build();
        probe = library.probeOfVerified(counts, counting);
    }

    private static void add(DescriptorProto.Builder type, String name, FieldDescriptorProto.Builder field) {
        type.addField(field.setName(name).setNumber(type.getFieldCount() + 1));
    }

    /**
     * Returns the rule of a message that is a node with children, or null if it reads own fields only.
     *
     * @throws Unenforceable if it reads more of children than their number
     */
    static @Nullable CountingRule ofMessage(
            Rule rule, Descriptor node, Set<FieldDescriptor> children, Library library) {
        Expression expression = new Expression(rule);
        Set<FieldDescriptor> counted = new LinkedHashSet<>();
        for (Expression.Use use : expression.uses()) {
            if (use.field() == null) {
                throw new Unenforceable(
                        "rule %s uses this as a whole, which has children; name its fields".formatted(rule.getId()));
            }
            FieldDescriptor field = node.findFieldByName(use.field());
            if (field == null || !children.contains(field)) {
                expression.select(use, OWN);
            } else if (use.function().equals("size") && field.isRepeated()) {
                expression.dropSize(use);
                counted.add(field);
            } else if (use.function().equals("has")) {
                counted.add(field);
            } else {
                throw readsChildren(
                        rule,
                        field,
                        (field.isRepeated() ? "size(this." + field.getName() + ") and " : "") + "has(this."
                                + field.getName() + ")");
            }
        }
        return counted.isEmpty() ? null : new CountingRule(rule, expression, node, counted, library);
    }

    /**
     * Returns the rule of a child field.
     *
     * @throws Unenforceable if it reads more of the children than their number
     */
    static CountingRule ofField(Rule rule, FieldDescriptor field, Library library) {
        Expression expression = new Expression(rule);
        for (Expression.Use use : expression.uses()) {
            if (!field.isRepeated() || use.field() != null || !use.function().equals("size")) {
                throw readsChildren(rule, field, field.isRepeated() ? "size(this)" : "required");
            }
            expression.select(use, field.getName());
            expression.dropSize(use);
        }
        return new CountingRule(rule, expression, field.getContainingType(), Set.of(field), library);
    }

    private static Unenforceable readsChildren(Rule rule, FieldDescriptor field, String allowed) {
        return new Unenforceable("rule %s reads the children in %s; use only %s, or put the rule on %s"
                .formatted(
                        rule.getId(),
                        field.getName(),
                        allowed,
                        field.getMessageType().getFullName()));
    }

    /** Returns the child fields that the rule reads. */
    List<FieldDescriptor> counted() {
        return counted;
    }

    List<Breach> judge(Subject node, LazyFieldPath place) {
        DynamicMessage.Builder value = DynamicMessage.newBuilder(counts);
        value.setField(counts.findFieldByNumber(1), node.message());
        for (int i = 0; i < counted.size(); i++) {
            long count = node.count(counted.get(i));
            if (count > 0) {
                value.setField(counts.findFieldByNumber(i + 2), count);
            }
        }
        return probe.judge(value.buildPartial(), place, node.spareSteps());
    }
}
