package io.revtree.internal.check.hooks;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.TransactionId;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.node.FieldFilter;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.collection.EditOwner;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Tree of a transaction, which changes with each edit. Before hooks see each edit that reaches them, and their own
 * edits join the tree. For one thread at a time.
 */
public final class Worktree {

    private final Hooks hooks;
    private final TransactionId id;
    private final Supplier<@Nullable FieldFilter> filter;
    private final ReadSet reads;
    private final Set<ConfigPath> required = new LinkedHashSet<>();
    private final Set<ConfigPath> decided = new LinkedHashSet<>();
    private @Nullable Tree tree;
    private long edits;

    /**
     * Owner of the nodes that only this worktree has, and that may be changed in place; null if the tree is shared.
     */
    private @Nullable EditOwner owner;

    /**
     * Creates a worktree that starts with {@code tree}.
     *
     * @param filter supplies the filter for an edit; null for none
     * @param reads receives the reads of the transaction, also those of its hooks
     */
    public Worktree(Hooks hooks, TransactionId id, Supplier<@Nullable FieldFilter> filter, Tree tree, ReadSet reads) {
        this.reads = reads;
        this.filter = filter;
        this.hooks = hooks;
        this.id = id;
        this.tree = tree;
    }

    /** Returns the id of the transaction. */
    public TransactionId id() {
        return id;
    }

    /** Returns the filter that the next edit passes; null for none. */
    public @Nullable FieldFilter filter() {
        return filter.get();
    }

    /**
     * Returns the current tree.
     *
     * @throws ConfigException if the transaction has ended
     */
    public Tree tree() {
        if (owner != null) {
            tree = open().shared();
            owner = null;
        }
        return open();
    }

    private Tree open() {
        Tree now = tree;
        if (now == null) {
            throw new ConfigException(FaultKind.INVALID, null, "transaction " + id + " has ended; begin a new one");
        }
        return now;
    }

    /** Returns the reads of the transaction. */
    public ReadSet reads() {
        return reads;
    }

    /** Returns the paths that must not have changed since the transaction began. */
    public Set<ConfigPath> required() {
        return required;
    }

    /**
     * Returns the nodes whose own fields hooks changed, and the lists that they changed. Others must not have changed
     * these since the transaction began.
     */
    public Set<ConfigPath> decided() {
        return decided;
    }

    /**
     * Makes an edit. If the edit is refused, or a hook throws, the tree is restored to what it was before, without
     * the edits of hooks. If an edit in place fails halfway, as when memory runs out, the tree is lost and the
     * transaction has ended.
     *
     * @param guard judges the edit before hooks see it; null for none
     */
    public void edit(UnaryOperator<Tree> edit, @Nullable Guard guard) {
        if (hooks.hasBefore()) {
            editWithHooks(edit, guard);
        } else {
            editInPlace(edit);
        }
        edits++;
    }

    /** Returns the number of edits that were made, also of those that were undone. */
    public long edits() {
        return edits;
    }

    private void editWithHooks(UnaryOperator<Tree> edit, @Nullable Guard guard) {
        Tree before = tree();
        Tree after = before.edited(filter(), edit);
        if (after == before) {
            return;
        }
        if (guard != null) {
            before = before.hash();
            after = after.hash();
            guard.judgeEdit(before, after);
        }
        tree = before;
        Runnable undo = savepoint();
        tree = after;
        boolean accepted = false;
        try {
            hooks.show(this, before, after, null);
            accepted = true;
        } finally {
            if (!accepted) {
                undo.run();
            }
        }
        Tree hooked = tree(); // fails if a hook has ended the transaction
        if (guard != null && hooked != after) {
            guard.noteHooks(after, hooked.hash());
        }
    }

    /** Removes the paths that were added after the first {@code count} ones. */
    private static void removeAfter(Set<ConfigPath> paths, int count) {
        if (paths.size() > count) {
            List<ConfigPath> later = paths.stream().skip(count).toList();
            later.forEach(paths::remove);
        }
    }

    /** Makes an edit without hooks. It is made in place, because nobody sees the tree between such edits. */
    public void editInPlace(UnaryOperator<Tree> edit) {
        EditOwner editor = owner;
        if (editor == null) {
            editor = new EditOwner();
            tree = tree().ownedBy(editor);
            owner = editor;
        }
        editor.begin();
        boolean done = false;
        try {
            tree = open().edited(filter(), edit);
            done = true;
        } finally {
            if (!done && editor.hasChanged()) {
                end(); // only a part of the edit was made
            }
        }
    }

    /**
     * Makes an edit for a before hook. The hook's edit may depend on what it read at the same place. So others must not
     * have changed that place meanwhile, not even to the same value.
     */
    public void editByHook(UnaryOperator<Tree> edit) {
        Tree before = tree();
        edit(edit, null);
        decided.addAll(UpdatedPaths.between(before, tree()));
    }

    /** Returns the action that undoes all edits from now on. The reads stay, since their results may still be used. */
    public Runnable savepoint() {
        Tree before = tree();
        int requiredBefore = required.size();
        int decidedBefore = decided.size();
        return () -> {
            if (!hasEnded()) {
                rebase(before);
                removeAfter(required, requiredBefore);
                removeAfter(decided, decidedBefore);
            }
        };
    }

    /** Replaces the tree by its merge with what others committed. Hooks see that at the commit. */
    public void rebase(Tree merged) {
        tree = merged;
        owner = null;
    }

    /** Returns whether the transaction has ended. */
    public boolean hasEnded() {
        return tree == null;
    }

    /** Ends the transaction and releases the tree. */
    public void end() {
        tree = null;
        owner = null;
    }
}
