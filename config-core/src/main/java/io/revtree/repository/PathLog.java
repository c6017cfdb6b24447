package io.revtree.repository;

import io.revtree.ConfigPath;
import io.revtree.history.CommitObject;
import io.revtree.tree.Tree;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Log of one path: the commits along first parents whose subtree at the path differs from that of their first parent. A
 * merge counts as one commit for everything that it brought. Where commits were pruned, the next one after them stands
 * for them too. For a single use by one thread.
 */
public final class PathLog {

    private final Repository repository;
    private final ConfigPath path;

    /** The tree that was read last. Each commit is read as a parent first and then as the next commit. */
    private @Nullable Tree lastTree;

    /** Creates the log of a node or a container. */
    public PathLog(Repository repository, ConfigPath path) {
        this.repository = repository;
        this.path = path;
    }

    /**
     * Returns the commits that changed the path, newest first. Each is read when the stream asks for it.
     *
     * @param newest the commit to start at
     * @param tree the tree of that commit
     */
    public Stream<CommitObject> of(CommitObject newest, Tree tree) {
        tree.check(path);
        lastTree = tree;
        return repository.commits().firstParents(newest).filter(this::changed);
    }

    private boolean changed(CommitObject commit) {
        Tree after = tree(commit);
        CommitObject parent = repository.commits().parent(commit);
        return parent == null
                ? path.isRoot() || !after.isSameAt(path, after.emptied())
                : !after.isSameAt(path, tree(parent));
    }

    private Tree tree(CommitObject commit) {
        Tree known = Objects.requireNonNull(lastTree);
        if (!known.id().equals(commit.root())) {
            known = repository.ancestor(commit, known);
            lastTree = known;
        }
        return known;
    }
}
