package io.revtree.internal.check.rules;

import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.spi.NodeRules;
import io.revtree.spi.RuleCompiler;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The rules on the values of single nodes, which the module {@code config-rules} compiles. Thread-safe. */
final class ValueRules {

    /** Changing this number would let processes of two releases judge a commit differently. */
    private static final long SPARE_STEPS = 10_000_000;

    /** The sealing of each node has its own steps, and needs only the rules on its secrets. */
    private static final long SEALING_STEPS = 100_000;

    private final Map<String, NodeRules> byType;

    /**
     * Compiles the rules of a schema.
     *
     * @throws SchemaMismatchException if the program lacks the module
     * @throws io.revtree.internal.fault.InvalidSchemaException if a rule cannot be enforced
     */
    ValueRules(TreeSchema schema) {
        this.byType = schema.hasRules() ? compiler().compile(schema.ruleSource()) : Map.of();
    }

    private static RuleCompiler compiler() {
        return ServiceLoader.load(RuleCompiler.class, ValueRules.class.getClassLoader())
                .findFirst()
                .or(() -> ServiceLoader.load(RuleCompiler.class).findFirst())
                .orElseThrow(() -> new SchemaMismatchException(
                        "the schema of the tree has rules, which this program cannot check, so nothing was committed;"
                                + " add io.revtree:config-rules to its class path"));
    }

    /** Returns the steps for the costly rules of one commit, or of one node in a check of a whole tree. */
    static AtomicLong spareSteps() {
        return new AtomicLong(SPARE_STEPS);
    }

    boolean concern(NodeType type) {
        return byType.containsKey(type.fullName());
    }

    /** Checks the later state of a node, unless the rules see no difference to the earlier one. */
    void check(NodePair pair, AtomicLong spareSteps, Consumer<Finding> out) {
        Node node = pair.after();
        NodeRules rules = node == null ? null : byType.get(node.type().fullName());
        if (node == null || rules == null || (pair.keepsOwn() && keepsCounts(rules, pair))) {
            return;
        }
        List<NodeRules.Breach> breaches = rules.check(
                node.own(),
                number -> count(node, Objects.requireNonNull(node.type().child(number))),
                spareSteps);
        if (!breaches.isEmpty() && !isIgnored(pair.place())) {
            breaches.forEach(breach -> out.accept(new Finding(
                    pair.place(), node, breach.field(), breach.rule(), breach.message(), breach.values(), null)));
        }
    }

    /** Returns the rules that own fields break at a place, as if the node had no children. */
    List<NodeRules.Breach> breaches(LazyPath place, byte[] own) {
        NodeRules rules = byType.get(place.type().fullName());
        return rules == null || isIgnored(place)
                ? List.of()
                : rules.check(own, number -> 0, new AtomicLong(SEALING_STEPS));
    }

    private static boolean keepsCounts(NodeRules rules, NodePair pair) {
        Node before = Objects.requireNonNull(pair.before());
        Node after = Objects.requireNonNull(pair.after());
        for (ChildField field : after.type().children()) {
            if (rules.counts(field.number()) && count(before, field) != count(after, field)) {
                return false;
            }
        }
        return true;
    }

    private boolean isIgnored(LazyPath place) {
        if (place.isRoot()) {
            return false;
        }
        NodeRules above = byType.get(place.parent().type().fullName());
        return (above != null && above.ignoresBelow(place.field().number())) || isIgnored(place.parent());
    }

    /** Returns the number of children in a field. */
    static long count(Node node, ChildField field) {
        Container container = node.container(field);
        return container != null ? container.size() : node.child(field.number()) == null ? 0 : 1;
    }
}
