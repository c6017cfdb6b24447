package io.revtree.internal.check.hooks;

import io.revtree.TransactionId;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.node.FieldFilter;
import io.revtree.internal.tree.path.Tree;
import org.jspecify.annotations.Nullable;

/**
 * Run of the before hooks for one commit, repeated on each newer head that the commit meets. For one thread.
 *
 * <p>A change that a hook has seen is not shown to it again, unless hooks edited the tree. A hook's edits may depend on
 * what it read, and another head can have changed that. So on another head all hooks are called again, and their
 * earlier edits are discarded.
 */
public final class BeforeHookRun {

    private final Hooks hooks;
    private final TransactionId id;
    private final @Nullable SeenChanges first;
    private @Nullable SeenChanges seen;

    /**
     * @param id the id of the transaction
     * @param first the changes that the hooks saw before the commit; null for none
     */
    BeforeHookRun(Hooks hooks, TransactionId id, @Nullable SeenChanges first) {
        this.hooks = hooks;
        this.id = id;
        this.first = first;
        this.seen = first;
    }

    /** Returns whether there are hooks to call. */
    public boolean hasHooks() {
        return hooks.hasBefore();
    }

    /**
     * Returns the tree that the commit puts on a head, with the edits of the hooks.
     *
     * @param head the head's tree
     * @param made the tree that the commit makes from it, without hooks; it is returned if the hooks edit nothing
     * @param filter the filter for the edits of hooks; null for none
     * @throws io.revtree.RejectedChangeException if a hook throws
     */
    public Tree onto(Tree head, Tree made, @Nullable FieldFilter filter) {
        if (!hasHooks()) {
            return made;
        }
        Tree hashed = made.hash();
        if (seen != null && seen.isAll(head, hashed)) {
            return made;
        }
        Worktree worktree = new Worktree(hooks, id, () -> filter, hashed, new ReadSet(ReadSet.Isolation.MERGING));
        hooks.show(worktree, head, hashed, seen);
        Tree result = worktree.tree();
        boolean isUnedited = result == hashed && worktree.required().isEmpty();
        seen = isUnedited ? new SeenChanges(head, hashed, null) : first;
        return result == hashed ? made : result;
    }
}
