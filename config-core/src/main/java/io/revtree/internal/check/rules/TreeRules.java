package io.revtree.internal.check.rules;

import io.revtree.InvalidSchemaException;
import io.revtree.Violation;
import io.revtree.internal.proto.evolution.SchemaEvolution;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.spi.NodeRules;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one schema, compiled. They judge trees of one context, which has all types of that schema.
 * Thread-safe.
 */
public final class TreeRules {

    /** Receiver of violations, which it need not build once it only counts them. */
    @FunctionalInterface
    public interface Report {

        /** Takes one violation. */
        void add(Supplier<Violation> violation);
    }

    /** The part that needs the module {@code config-rules}, with a walk over the nodes that any rule concerns. */
    private record Compiled(ValueRules values, NodeWalk walk) {}

    private final TreeSchema schema;
    private final TreeContext context;
    private final ValueTypes types;
    private final References references;
    private final UniqueValues unique;
    private volatile @Nullable Compiled compiled;

    /** Prepares the rules of a schema. Those on values are compiled by the first check, so reading references is cheap. */
    public TreeRules(TreeSchema schema, TreeContext context) {
        this.schema = schema;
        this.context = context;
        this.types = new ValueTypes(context.rootType(), schema::mergeKey);
        this.references = new References(types, schema.references());
        this.unique = new UniqueValues(types.root(), schema.uniqueFields());
    }

    /** Returns the context with the types of the schema. */
    public TreeContext context() {
        return context;
    }

    References references() {
        return references;
    }

    /** Returns whether the rules are those of an earlier schema, so that unchanged nodes need no check. */
    public boolean areSameAs(TreeRules earlier) {
        return earlier == this || SchemaEvolution.haveSameRules(schema, earlier.schema);
    }

    /**
     * Checks that all rules can be enforced.
     *
     * @throws InvalidSchemaException if some cannot, with a list
     * @throws io.revtree.SchemaMismatchException if the program lacks the module for rules
     */
    public void checkEnforceable() {
        Compiled unused = compiled();
    }

    private Compiled compiled() {
        Compiled known = compiled;
        return known != null ? known : compile();
    }

    private synchronized Compiled compile() {
        Compiled known = compiled;
        if (known == null) {
            List<String> problems = new ArrayList<>(references.problems());
            problems.addAll(unique.problems());
            if (!problems.isEmpty()) {
                throw new InvalidSchemaException(String.join("; ", problems));
            }
            ValueRules values = new ValueRules(schema);
            known = new Compiled(
                    values,
                    new NodeWalk(
                            types.root(),
                            type -> values.concern(type) || references.concern(type) || unique.concern(type)));
            compiled = known;
        }
        return known;
    }

    /** Returns the rules on values that own fields break at a place, as if the node had no children. */
    public List<NodeRules.Breach> breaches(LazyPath place, byte[] own) {
        return compiled().values().breaches(place, own);
    }

    /** Reports all violations of a tree, in path order. */
    public void checkAll(TypedTree state, Report out) {
        findAll(state, found -> report(found, out));
    }

    /**
     * Reports the violations of a tree that its predecessor did not have under other rules. It reads the whole tree.
     *
     * @param before supplies the predecessor, with the types of its rules
     */
    public void checkAllBeyond(TreeRules earlier, Supplier<TypedTree> before, TypedTree after, Report out) {
        Supplier<OldViolations> old = once(() -> {
            OldViolations all = new OldViolations();
            earlier.findAll(before.get(), found -> all.add(found, earlier.types, OldViolations.inPlace(found)));
            return all;
        });
        findAll(after, found -> {
            if (!old.get().excuse(found, types, OldViolations.inPlace(found))) {
                report(found, out);
            }
        });
    }

    /** Reports the violations that a change adds. The cost follows the change. */
    public void checkChange(Tree before, TypedTree after, Report out) {
        // 1. Find the changed nodes, and bring the indexes that are in use up to the new state.
        Consumer<Consumer<NodePair>> changes = changes(before, after.tree());
        references.index().follow(before, after, changes);
        unique.index().follow(before, after, changes);
        // 2. The same checks, run backwards, find the old violations. A valid change never needs them.
        Supplier<OldViolations> old = once(() -> {
            OldViolations all = new OldViolations();
            TypedTree earlier = new TypedTree(before, after.line() + ValueIndex.EARLIER);
            AtomicLong stepsBack = ValueRules.spareSteps();
            changes.accept(pair -> find(
                    pair.reversed(),
                    earlier,
                    stepsBack,
                    found -> all.add(found, types, identity(found, after.tree()))));
            return all;
        });
        // 3. Check each changed node, and the unchanged ones that refer to a removed one.
        Consumer<Finding> unlessOld = found -> {
            if (!old.get().excuse(found, types, identity(found, before))) {
                report(found, out);
            }
        };
        AtomicLong steps = ValueRules.spareSteps();
        changes.accept(pair -> {
            find(pair, after, steps, unlessOld);
            references.checkRemoval(pair, before, after, unlessOld);
        });
    }

    /** Returns a repeatable pass over the changed nodes. A few are kept; many are found again for each pass. */
    private Consumer<Consumer<NodePair>> changes(Tree before, Tree after) {
        Consumer<Consumer<NodePair>> walk = pairs -> compiled().walk().between(before, after, pairs);
        List<NodePair> kept = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        walk.accept(pair -> {
            if (bytes.addAndGet(pair.heapBytes()) <= WorkMemory.FREE_BYTES) {
                kept.add(pair);
            }
        });
        return bytes.get() <= WorkMemory.FREE_BYTES ? kept::forEach : walk;
    }

    private String identity(Finding found, Tree other) {
        return OldViolations.nodeIdentity(found, other, references.fields());
    }

    private void findAll(TypedTree state, Consumer<Finding> out) {
        compiled().walk().between(null, state.tree(), pair -> find(pair, state, ValueRules.spareSteps(), out));
    }

    private void find(NodePair pair, TypedTree state, AtomicLong spareSteps, Consumer<Finding> out) {
        compiled().values().check(pair, spareSteps, out);
        references.check(pair, state.tree(), out);
        unique.check(pair, state, out);
    }

    private void report(Finding found, Report out) {
        out.add(() -> found.violation(types));
    }

    /** Returns a supplier for one thread that computes its value at most once. */
    private static <T> Supplier<T> once(Supplier<T> value) {
        List<T> kept = new ArrayList<>(1);
        return () -> {
            if (kept.isEmpty()) {
                kept.add(value.get());
            }
            return kept.get(0);
        };
    }
}
