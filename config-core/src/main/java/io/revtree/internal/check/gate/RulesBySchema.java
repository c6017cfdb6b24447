package io.revtree.internal.check.gate;

import io.revtree.ConfigPath;
import io.revtree.internal.check.rules.RuledState;
import io.revtree.internal.check.rules.TreeRules;
import io.revtree.internal.check.rules.TypedTree;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.spi.NodeRules;
import io.revtree.store.BlobId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The compiled {@link TreeRules} of an open tree, by the id of their schema. Compiling is costly, so those of the last few schemas are
 * cached. Inheritance finds its layers by references, which are rules, so effective values come from here too. Thread-safe.
 */
public final class RulesBySchema implements TreeSecrets.Rules {

    private static final int SCHEMAS_MAX = 16;

    private final Function<BlobId, TreeSchema> schemas;
    private final Function<BlobId, TreeContext> contexts;
    private final Function<BlobId, @Nullable TreeRules> ofProgram;
    private final Map<BlobId, TreeRules> recent = new LinkedHashMap<>(SCHEMAS_MAX, 0.75f, true);

    /**
     * Creates an empty cache.
     *
     * @param schemas reads a schema by its id
     * @param contexts returns the types for a schema: they have all its fields, under its names
     * @param ofProgram returns the rules of the program if a schema lacks some of them; otherwise null
     */
    public RulesBySchema(
            Function<BlobId, TreeSchema> schemas,
            Function<BlobId, TreeContext> contexts,
            Function<BlobId, @Nullable TreeRules> ofProgram) {
        this.ofProgram = ofProgram;
        this.schemas = schemas;
        this.contexts = contexts;
    }

    /** Returns whether rules hold for a commit with a schema, without compiling them. A schema with inheritance always has some. */
    public boolean hasRules(BlobId schema) {
        TreeSchema known = schemas.apply(schema);
        return known.hasRules() || known.inherits() || ofProgram(schema) != null;
    }

    /** Returns the rules that hold for the program's own commits besides those of their schema; null for none. */
    @Nullable
    TreeRules ofProgram(BlobId schema) {
        return ofProgram.apply(schema);
    }

    /**
     * Returns the path of the node that has a value of a field which the schema or the program declares unique; null if none has.
     *
     * @param stored a similar tree that is in the store
     */
    public @Nullable ConfigPath lookUp(UniqueValue wanted, BlobId schema, Tree tree, Tree stored) {
        TreeRules rules = of(schema);
        rules = rules != null && rules.indexes(wanted) ? rules : ofProgram(schema);
        if (rules == null || !rules.indexes(wanted)) {
            throw wanted.notUnique();
        }
        return rules.lookUp(wanted, tree.hash().in(rules.context(), stored));
    }

    /** Returns the schemas before and after a commit. The first commit counts as keeping its schema. */
    public SchemaPair schemasOf(Candidate commit) {
        return new SchemaPair(
                schemas, Objects.requireNonNullElse(commit.schemaBefore(), commit.schemaAfter()), commit.schemaAfter());
    }

    /** Returns the rules of a schema; null if it has none. */
    @Nullable
    TreeRules of(BlobId id) {
        TreeSchema schema = schemas.apply(id);
        return schema.hasRules() || schema.inherits() ? cached(id, schema, contexts.apply(id)) : null;
    }

    private synchronized TreeRules cached(BlobId id, TreeSchema schema, TreeContext context) {
        TreeRules rules = recent.compute(
                id,
                (same, known) -> known != null && known.context() == context ? known : new TreeRules(schema, context));
        if (recent.size() > SCHEMAS_MAX) {
            recent.remove(recent.keySet().iterator().next());
        }
        return rules;
    }

    @Override
    public List<NodeRules.Breach> breaches(BlobId schema, LazyPath place, byte[] own) {
        TreeRules rules = of(schema);
        return rules == null ? List.of() : rules.breaches(place, own);
    }

    /**
     * Returns a tree together with the rules of a schema, for questions about its references and violations.
     *
     * @param stored a similar tree that is in the store
     * @param line see {@link TypedTree#line}
     */
    public RuledState state(BlobId schema, Tree tree, Tree stored, String line) {
        return new RuledState(of(schema), new TypedTree(tree.hash().in(contexts.apply(schema), stored), line));
    }

    /**
     * Returns a tree with the values that it inherits by a schema; null if that has no inheritance.
     *
     * @param tree has any types, and the bytes of the schema's era
     * @param stored a similar tree that is in the store
     */
    public @Nullable EffectiveTree effective(BlobId schema, Tree tree, Tree stored, EffectiveTree.Passing passing) {
        TreeRules rules = schemas.apply(schema).inherits() ? of(schema) : null;
        return rules == null ? null : rules.effective(tree.hash().across(rules.context(), stored), passing);
    }

    /** Returns two trees of one context, each with the values that it inherits by its schema. */
    public EffectiveChange effective(SchemaPair both, Tree before, Tree after, Tree stored) {
        return new EffectiveChange(
                before,
                after,
                effective(both.before(), before, stored, EffectiveTree.Passing.UNCHANGED),
                effective(both.after(), after, stored, EffectiveTree.Passing.UNCHANGED));
    }
}
