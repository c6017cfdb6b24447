package io.revtree.internal.check.hooks;

import io.revtree.ConfigPath;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.proto.extension.SchemaStep;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Tree;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The guard of one commit: it judges the author's change before hooks and checks see it. For one thread at a time.
 *
 * @param visible the nodes that the author sees
 * @param note words for the first line of the commit's message; may be empty
 * @param upstream returns the branch whose changes a merge may bring unjudged; null for none
 * @param ofHooks the places that before hooks have changed in a transaction, which are not held against the author
 */
public record Guard(
        NodeSet visible, Judge judge, String note, Supplier<@Nullable String> upstream, Set<ConfigPath> ofHooks) {

    /** The function that refuses a change by an exception. */
    public interface Judge {

        /**
         * Judges the change between two hashed trees of one context.
         *
         * @param secrets those that heirs can gain; null for none
         * @param schemaStep null if the author keeps the schema
         * @param skipped the places whose own changes do not count
         */
        void judge(
                EffectiveChange change,
                @Nullable TreeSecrets secrets,
                @Nullable SchemaStep schemaStep,
                Predicate<ConfigPath> skipped,
                Rollbacks rollbacks);
    }

    /** The rollbacks of waiting commits that may follow a commit. */
    public interface Rollbacks {
        Rollbacks NONE = (change, protect, readable) -> {};

        /**
         * Refuses the commit's change if one of them would then change a protected heir in a new way.
         *
         * @param readable the nodes that the refusal may name
         */
        void check(EffectiveChange change, NodeSet protect, NodeSet readable);
    }

    /** Returns this guard for another commit. */
    public Guard anew() {
        return new Guard(visible, judge, note, upstream, new HashSet<>());
    }

    /** Judges the whole change of a commit. */
    public void judgeCommit(
            EffectiveChange change,
            @Nullable TreeSecrets secrets,
            @Nullable SchemaStep schemaStep,
            Rollbacks rollbacks) {
        judge.judge(change, secrets, schemaStep, ofHooks::contains, rollbacks);
    }

    /** Judges one edit of a transaction, which before hooks are about to see. */
    public void judgeEdit(Tree before, Tree after) {
        judgeOwnValues(before, after, null, path -> false);
    }

    /** Judges a part of a change, whose heirs are judged with the whole. */
    public void judgeOwnValues(
            Tree before, Tree after, @Nullable SchemaStep schemaStep, Predicate<ConfigPath> skipped) {
        judge.judge(new EffectiveChange(before, after, null, null), null, schemaStep, skipped, Rollbacks.NONE);
    }

    /** Notes what before hooks have made of an edit. */
    public void noteHooks(Tree before, Tree after) {
        TreeDiff.between(before, after, change -> ofHooks.add(change.path()));
    }
}
