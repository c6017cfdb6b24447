package io.revtree.internal.commit.branch;

import io.revtree.ConfigPreview;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.hooks.AfterHookRun;
import io.revtree.internal.check.hooks.BeforeHookRun;
import io.revtree.internal.check.hooks.Hooks;
import io.revtree.internal.check.hooks.SeenChanges;
import io.revtree.internal.check.secrets.EditSealer;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.path.Tree;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Attempt whose change passes the hooks of its branch: before hooks see the change on each head, after hooks see what
 * landed. Every commit of a user goes this way.
 */
public final class HookedAttempt implements CommitAttempt {

    private final Branch branch;
    private final CommitInfo info;
    private final CommitAttempt attempt;
    private final BeforeHookRun beforeHooks;
    private final AfterHookRun afterHooks;

    private HookedAttempt(
            Branch branch, CommitInfo info, CommitAttempt attempt, BeforeHookRun beforeHooks, AfterHookRun afterHooks) {
        this.info = info;
        this.branch = branch;
        this.attempt = attempt;
        this.beforeHooks = beforeHooks;
        this.afterHooks = afterHooks;
    }

    /**
     * Commits to a branch as {@link Branch#commit} does, with its hooks.
     *
     * @param shown supplies what the before hooks have seen of the change already; null for nothing
     * @return the draft that landed
     * @throws io.revtree.RejectedChangeException if a hook vetoes the change, or if this is called in a before hook of
     *     the branch
     */
    public static Draft commit(
            Branch branch, CommitInfo info, CommitAttempt attempt, @Nullable Supplier<SeenChanges> shown) {
        Hooks hooks = branch.hooks();
        if (hooks.isIdle()) {
            CommitAttempt judged = info.guard() == null ? attempt : new JudgedAttempt(branch, info, attempt);
            return branch.hasChecks()
                    ? hooks.callingFunctions(() -> branch.commit(info, judged))
                    : branch.commit(info, judged);
        }
        hooks.refuseInBeforeHook();
        BeforeHookRun beforeHooks = hooks.beforeHookRun(info.transaction(), shown == null ? null : shown.get());
        AfterHookRun afterHooks = hooks.afterHookRun();
        try {
            return branch.commit(info, new HookedAttempt(branch, info, attempt, beforeHooks, afterHooks));
        } finally {
            afterHooks.settle();
        }
    }

    /**
     * Returns the result that a commit of an update would have, with the edits of before hooks. Nothing is written.
     *
     * @param head the head that the update was made for
     * @param shown the changes that the before hooks have seen already; null for none
     * @throws io.revtree.RejectedChangeException if a hook vetoes the change, or a check fails
     */
    public static ConfigPreview preview(
            Branch branch, CommitInfo info, BranchHead head, BranchUpdate update, @Nullable SeenChanges shown) {
        BeforeHookRun beforeHooks = branch.hooks().beforeHookRun(info.transaction(), shown);
        return branch.preview(head, info, withHooks(branch, info, beforeHooks, head, update));
    }

    private static BranchUpdate withHooks(
            Branch branch, CommitInfo info, BeforeHookRun hooks, BranchHead head, BranchUpdate wanted) {
        BranchUpdate update = branch.judged(head, info, wanted);
        Tree before = branch.startOf(head, update);
        EditSealer sealer =
                hooks.hasHooks() ? branch.sealer(update.schemaOr(head.commit().schema()), info.sealing()) : null;
        // A merge or a restore can bring plain values from before their field was marked.
        Tree made = sealer == null || update instanceof BranchUpdate.Upgrade
                ? update.tree()
                : sealer.sealBrought(before, update.tree().hash());
        Tree edited = hooks.onto(before, made, sealer);
        return edited == update.tree() ? update : update.with(edited);
    }

    @Override
    public BranchUpdate onto(BranchHead head) {
        return withHooks(branch, info, beforeHooks, head, attempt.onto(head));
    }

    @Override
    public @Nullable CommitObject madeOn() {
        return attempt.madeOn();
    }

    @Override
    public @Nullable Consumer<Draft> announcer() {
        return attempt.announcer();
    }

    @Override
    public void landed(BranchHead before, BranchHead after) {
        attempt.landed(before, after);
        afterHooks.landed(
                branch.startOf(before, new BranchUpdate.FastForward(after.tree(), after.commit())),
                after.tree(),
                after.commit().commit());
    }
}
