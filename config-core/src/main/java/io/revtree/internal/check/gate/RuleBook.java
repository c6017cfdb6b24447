package io.revtree.internal.check.gate;

import io.revtree.internal.check.rules.RuledState;
import io.revtree.internal.check.rules.TreeRules;
import io.revtree.internal.check.rules.TypedTree;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the schemas that the commits of an open tree link, as the first check at the gate. They are Revtree's
 * own code, so the time limit of a program's checks does not apply. Thread-safe.
 */
public final class RuleBook implements TreeSecrets.Rules {

    private static final int SCHEMAS_MAX = 16;

    private final Function<BlobId, TreeSchema> schemas;
    private final Function<BlobId, TreeContext> contexts;
    private final Map<BlobId, TreeRules> recent = new LinkedHashMap<>(SCHEMAS_MAX, 0.75f, true);

    /** @param contexts returns types that have all of a schema that commits link, under its names */
    public RuleBook(Function<BlobId, TreeSchema> schemas, Function<BlobId, TreeContext> contexts) {
        this.schemas = schemas;
        this.contexts = contexts;
    }

    /** Returns whether a schema has rules, without compiling them. Inheritance has some of its own. */
    public boolean hasRules(BlobId schema) {
        TreeSchema known = schemas.apply(schema);
        return known.hasRules() || known.inherits();
    }

    /** Returns the schemas of a commit. The first commit counts as keeping its schema. */
    public SchemaPair schemasOf(Candidate commit) {
        return new SchemaPair(
                schemas, Objects.requireNonNullElse(commit.schemaBefore(), commit.schemaAfter()), commit.schemaAfter());
    }

    /** Returns the rules of a schema; null if it has none. */
    private @Nullable TreeRules of(BlobId id) {
        TreeSchema schema = schemas.apply(id);
        return schema.hasRules() || schema.inherits() ? rules(id, schema, contexts.apply(id)) : null;
    }

    private synchronized TreeRules rules(BlobId id, TreeSchema schema, TreeContext context) {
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
     * Returns a tree as the rules of a schema see it.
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

    /**
     * Reports the violations that a commit adds, by the rules of the schema that it links.
     *
     * @param stored returns a tree that is in the store, and similar to those of the commit
     * @throws io.revtree.InvalidSchemaException if a rule cannot be enforced
     * @throws io.revtree.SchemaMismatchException if the program lacks the module for rules
     */
    void check(Candidate commit, Supplier<Tree> stored, Findings out) {
        TreeRules rules = commit.moves() ? of(commit.schemaAfter()) : null;
        if (rules == null) {
            return;
        }
        rules.checkEnforceable();
        CommitInfo.Leniency leniency = commit.info().leniency();
        if (leniency == CommitInfo.Leniency.IGNORE_RULES) {
            return;
        }
        BlobId schemaBefore = commit.schemaBefore();
        TypedTree after = new TypedTree(commit.after().in(rules.context(), stored.get()), commit.branch());
        if (schemaBefore == null) {
            // A tree may begin empty, also if its root has required fields.
            if (!commit.after().id().equals(commit.before().id())) {
                rules.checkAll(after, out::addLazily);
            }
            return;
        }
        TreeRules earlier = schemaBefore.equals(commit.schemaAfter()) ? rules : of(schemaBefore);
        if (leniency == CommitInfo.Leniency.KEEP_VIOLATIONS
                || (earlier != null && commit.unconverted() == null && rules.areSameAs(earlier))) {
            rules.checkChange(commit.before().in(rules.context(), stored.get()), after, out::addLazily);
            return;
        }
        if (earlier == null) {
            rules.checkAll(after, out::addLazily);
        } else {
            rules.checkAllBeyond(
                    earlier,
                    () -> new TypedTree(
                            Objects.requireNonNullElse(commit.unconverted(), commit.before())
                                    .in(earlier.context(), stored.get()),
                            commit.branch()),
                    after,
                    out::addLazily);
        }
        out.suggest("this commit " + (commit.unconverted() == null ? "changes the rules" : "converts values")
                + "; mend the data first, or accept the violations that it already has" + " with --keep-violations");
    }
}
