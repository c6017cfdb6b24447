package io.revtree.internal.check.rules;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.Violation;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.inherit.Layering;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.spi.NodeRules;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one schema, compiled. They judge the effective nodes of trees of one context, which has all types of that schema.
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
    private final @Nullable Layering layering;
    private volatile @Nullable Compiled compiled;

    /** Prepares the rules of a schema. Those on values are compiled by the first check, so reading references is cheap. */
    public TreeRules(TreeSchema schema, TreeContext context) {
        this.schema = schema;
        this.context = context;
        this.types = new ValueTypes(context.rootType(), schema::mergeKey);
        this.references = new References(types, schema.references());
        this.unique = new UniqueValues(types.root(), schema.uniqueFields());
        this.layering = schema.inherits() ? new Layering(schema, types.root(), references::candidates) : null;
    }

    /** Returns the context with the types of the schema. */
    public TreeContext context() {
        return context;
    }

    /** Returns a hashed tree of this context with its inherited values; null if the schema has no inheritance. */
    public @Nullable EffectiveTree effective(Tree tree, EffectiveTree.Passing passing) {
        return layering == null ? null : new EffectiveTree(layering, tree, passing);
    }

    private EffectiveChange change(@Nullable Tree before, Tree after) {
        return new EffectiveChange(
                Objects.requireNonNullElse(before, after),
                after,
                before == null ? null : effective(before, EffectiveTree.Passing.UNCHANGED),
                effective(after, EffectiveTree.Passing.UNCHANGED));
    }

    References references() {
        return references;
    }

    /** Returns whether a value is that of a unique field. */
    public boolean indexes(UniqueValue wanted) {
        FieldDescriptor field = wanted.fieldIn(context.rootType());
        return field != null && schema.uniqueFields().contains(field.getFullName());
    }

    /**
     * Returns the path of the node that has such a value, as the reader spells it; null if none has.
     *
     * @param tree hashed, and of this context
     */
    public @Nullable ConfigPath lookUp(UniqueValue wanted, Tree tree) {
        NodeType own = context.rootType();
        FieldDescriptor field = Objects.requireNonNull(wanted.fieldIn(own));
        ConfigPath container =
                Objects.requireNonNull(PathTranslation.translate(wanted.container(), wanted.types(), own));
        // A commit compares the lookups in two trees by turns, so each tree needs a line of its own.
        LazyPath found = unique.lookUp(new TypedTree(tree, tree.id().toString()), container, field, wanted.text(field));
        return found == null
                ? null
                : PathTranslation.translate(ConfigPath.parse(found.toString()), own, wanted.types());
    }

    /** Returns whether the rules are those of an earlier schema, so that unchanged nodes need no check. */
    public boolean areSameAs(TreeRules earlier) {
        return earlier == this
                || (SchemaCompatibility.haveSameRules(schema, earlier.schema)
                        && schema.inheritance().isSameAs(earlier.schema.inheritance()));
    }

    /**
     * Checks that all rules can be enforced.
     *
     * @throws InvalidSchemaException if some cannot, with a list
     * @throws io.revtree.SchemaMismatchException if the program lacks the module for rules
     */
    public void checkEnforceable() {
        Compiled _ = compiled();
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
                            type -> values.concern(type)
                                    || references.concern(type)
                                    || unique.concern(type)
                                    || (layering != null && layering.heirTypes().contains(type))));
            compiled = known;
        }
        return known;
    }

    /**
     * Returns the rules on values that own fields break at a place, as if the node had no children. Those of its possible heirs count
     * too, since these get its secrets sealed, when no rule can read them any more.
     */
    public List<NodeRules.Breach> breaches(LazyPath place, byte[] own) {
        Set<NodeRules.Breach> all = new LinkedHashSet<>(compiled().values().breaches(place, own));
        if (layering != null) {
            layering.offers(place, own)
                    .forEach((heir, offer) -> all.addAll(compiled().values().breaches(LazyPath.root(heir), offer)));
        }
        return List.copyOf(all);
    }

    /** Reports all violations of a tree, in path order. */
    public void checkAll(TypedTree state, Report out) {
        EffectiveChange whole = change(null, state.tree());
        findAll(state, found -> report(found, whole, out));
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
        EffectiveChange whole = change(null, after.tree());
        findAll(after, found -> {
            if (!old.get().excuse(found, types, OldViolations.inPlace(found))) {
                report(found, whole, out);
            }
        });
    }

    /** Reports the violations that a change adds. The cost follows the change. */
    public void checkChange(Tree before, TypedTree after, Report out) {
        // 1. Find the changed nodes, and bring the indexes that are in use up to the new state.
        Consumer<Consumer<NodePair>> changes = changes(before, after.tree());
        references.index().follow(before, after, changes);
        unique.index().follow(before, after, changes);
        EffectiveChange change = change(before, after.tree());
        Consumer<Consumer<NodePair>> judged = change.inherits()
                ? pairs -> compiled().walk().between(change.effectiveBefore(), change.effectiveAfter(), pairs)
                : changes;
        // 2. The same checks, run backwards, find the old violations. A valid change never needs them.
        Supplier<OldViolations> old = once(() -> {
            OldViolations all = new OldViolations();
            TypedTree earlier = new TypedTree(before, after.line() + ValueIndex.EARLIER);
            AtomicLong stepsBack = ValueRules.spareSteps();
            judged.accept(pair -> find(
                    pair.reversed(),
                    earlier,
                    change.layersBefore(),
                    stepsBack,
                    found -> all.add(found, types, identity(found, after.tree()))));
            return all;
        });
        // 3. Check each changed node and heir, and the unchanged ones that refer to a removed one.
        Consumer<Finding> unlessOld = found -> {
            if (!old.get().excuse(found, types, identity(found, before))) {
                report(found, change, out);
            }
        };
        AtomicLong steps = ValueRules.spareSteps();
        judged.accept(pair -> {
            find(pair, after, change.layersAfter(), steps, unlessOld);
            references.checkRemoval(pair, change, after, unlessOld);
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
        EffectiveChange whole = change(null, state.tree());
        compiled()
                .walk()
                .between(
                        null,
                        whole.effectiveAfter(),
                        pair -> find(pair, state, whole.layersAfter(), ValueRules.spareSteps(), out));
    }

    private void find(
            NodePair pair,
            TypedTree state,
            @Nullable EffectiveTree layers,
            AtomicLong spareSteps,
            Consumer<Finding> out) {
        LayerRules.check(pair, layers, out);
        compiled().values().check(pair, spareSteps, out);
        references.check(pair, state.tree(), out);
        unique.check(pair, state, out);
    }

    private void report(Finding found, EffectiveChange change, Report out) {
        out.add(() -> LayerRules.explained(found.violation(types), found, change));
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
