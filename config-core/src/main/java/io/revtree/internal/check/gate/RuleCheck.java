package io.revtree.internal.check.gate;

import io.revtree.internal.check.gate.CommitInfo.Leniency;
import io.revtree.internal.check.rules.TreeRules;
import io.revtree.internal.check.rules.TypedTree;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The check of a commit against the rules of its schema, which is the first at the gate. It reports only the violations that the commit
 * adds. The rules are Revtree's own code, so the time limit of a program's checks does not apply. Used once.
 */
final class RuleCheck {

    private final RulesBySchema bySchema;
    private final Candidate commit;
    private final Supplier<Tree> stored;

    /** @param stored returns a tree that is in the store, and similar to those of the commit */
    RuleCheck(RulesBySchema bySchema, Candidate commit, Supplier<Tree> stored) {
        this.bySchema = bySchema;
        this.commit = commit;
        this.stored = stored;
    }

    /**
     * Reports the violations.
     *
     * @throws io.revtree.internal.fault.InvalidSchemaException if a rule cannot be enforced
     * @throws io.revtree.SchemaMismatchException if the program lacks the module for rules
     */
    void reportTo(Findings out) {
        reportStored(out);
        TreeRules ofProgram = commit.moves() && out.count() == 0 ? bySchema.ofProgram(commit.schemaAfter()) : null;
        if (ofProgram != null && commit.info().leniency() != Leniency.IGNORE_RULES) {
            // Other programs may break these rules, so only the change counts.
            ofProgram.checkEnforceable();
            ofProgram.checkChange(
                    commit.before().in(ofProgram.context(), stored.get()),
                    typed(commit.after(), ofProgram),
                    out::addLazily);
        }
    }

    private void reportStored(Findings out) {
        TreeRules rules = commit.moves() ? bySchema.of(commit.schemaAfter()) : null;
        if (rules == null) {
            return;
        }
        rules.checkEnforceable();
        Leniency leniency = commit.info().leniency();
        if (leniency == Leniency.IGNORE_RULES) {
            return;
        }
        TypedTree after = typed(commit.after(), rules);
        BlobId schemaBefore = commit.schemaBefore();
        if (schemaBefore == null) {
            // The first commit is checked whole. A tree may begin empty, also if its root has required fields.
            if (!commit.after().id().equals(commit.before().id())) {
                rules.checkAll(after, out::addLazily);
            }
            return;
        }
        TreeRules earlier = schemaBefore.equals(commit.schemaAfter()) ? rules : bySchema.of(schemaBefore);
        if (leniency == Leniency.KEEP_VIOLATIONS
                || (earlier != null && commit.unconverted() == null && rules.areSameAs(earlier))) {
            // Only the change can add a violation, or the author accepts all others.
            rules.checkChange(commit.before().in(rules.context(), stored.get()), after, out::addLazily);
        } else {
            checkWholeTree(earlier, rules, after, out);
            out.suggest("this commit " + (commit.unconverted() == null ? "changes the rules" : "converts values")
                    + "; mend the data first, or accept the violations that it already has with --keep-violations");
        }
    }

    /** Checks a commit that changes the rules or converts values, so that any node can get a violation. */
    private void checkWholeTree(@Nullable TreeRules earlier, TreeRules rules, TypedTree after, Findings out) {
        if (earlier == null) {
            rules.checkAll(after, out::addLazily);
            return;
        }
        Tree before = Objects.requireNonNullElse(commit.unconverted(), commit.before());
        rules.checkAllBeyond(earlier, () -> typed(before, earlier), after, out::addLazily);
    }

    private TypedTree typed(Tree tree, TreeRules rules) {
        return new TypedTree(tree.in(rules.context(), stored.get()), commit.branch());
    }
}
