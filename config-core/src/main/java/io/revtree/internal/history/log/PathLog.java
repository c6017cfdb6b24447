package io.revtree.internal.history.log;

import io.revtree.ConfigPath;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.index.IndexReader;
import io.revtree.internal.tree.diff.ChangeSearch;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.internal.tree.diff.TrackedRead;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Log of one path: the commits along first parents whose subtree at the path differs from that of their first parent. A
 * merge counts as one commit for everything that it brought. Where commits were pruned, the next one after them stands
 * for them too. For use by one thread.
 */
public final class PathLog {

    /** The most places that are looked up in the index for a part of the tree. */
    private static final int PLACES_MAX = 32;

    private final Repository repository;
    private final IndexReader index;
    private final ConfigPath path;
    private final NodeSet visible;

    /** Creates the log of a node or a container. */
    public PathLog(Repository repository, HistoryIndex index, ConfigPath path) {
        this(repository, index, path, NodeSet.ALL);
    }

    /** Creates the log of the visible nodes at a path and below it. */
    PathLog(Repository repository, HistoryIndex index, ConfigPath path, NodeSet visible) {
        this.visible = visible;
        this.repository = repository;
        this.index = index.reader();
        this.path = path;
    }

    /**
     * Returns the commits that changed the path, newest first. They are read in batches as the stream asks for them.
     *
     * @param newest the commit to start at
     * @param tree the tree of that commit, or of a descendant
     * @param since the time of the oldest commit that is wanted, in microseconds since 1970
     */
    public Stream<CommitObject> of(CommitObject newest, Tree tree, long since) {
        SetState state = tree.rootIn(visible).at(path);
        int[] hashes = (state.isAll() ? List.of(path) : state.places(path, PLACES_MAX))
                .stream()
                        .flatMapToInt(place -> IntStream.of(ChangedPathHashes.affecting(tree, place, true)))
                        .distinct()
                        .toArray();
        Candidates candidates = new Candidates(repository, index, newest, hashes);
        return Commits.stream(new PathChanges(
                repository, candidates, tree, since, state.isAll() ? this::differs : this::differsVisibly));
    }

    private boolean differsVisibly(Tree after, @Nullable Tree before) {
        return ChangeSearch.differs(
                Projection.of(before == null ? after.emptied() : before, visible), Projection.of(after, visible), path);
    }

    /** Returns those of the commits that changed a node of a pattern, which begins with the path. */
    Stream<CommitObject> matching(PathPattern pattern, CommitObject newest, Tree tree, long since) {
        boolean isOneNode =
                pattern.segments().size() == path.segments().size() && !tree.isContainer(path) && !tree.isInList(path);
        Candidates candidates =
                new Candidates(repository, index, newest, ChangedPathHashes.affecting(tree, path, !isOneNode));
        TrackedRead nodes = new TrackedRead.Matches(pattern.toString());
        return Commits.stream(new PathChanges(
                repository,
                candidates,
                tree,
                since,
                (after, before) -> nodes.difference(
                                Projection.of(before == null ? after.emptied() : before, visible),
                                Projection.of(after, visible))
                        != null));
    }

    /** Returns the longest path of a tree's schema at which all nodes of a pattern lie. A container without keys changes as a whole. */
    public static ConfigPath above(PathPattern pattern, Tree tree) {
        ConfigPath path = ConfigPath.ROOT;
        try {
            for (String segment : pattern.segments()) {
                if (segment.startsWith(PathPattern.ONE) || tree.isInList(path.with(segment))) {
                    break;
                }
                path = path.with(segment);
            }
        } catch (NodeNotFoundException e) {
            // only another schema has the rest
        }
        return path;
    }

    /** Returns those of the commits that created or removed the node, or changed its own fields. */
    public Stream<CommitObject> ofOwnFields(CommitObject newest, Tree tree) {
        return Commits.stream(ownChanges(newest, tree));
    }

    PathChanges ownChanges(CommitObject newest, Tree tree) {
        Candidates candidates =
                new Candidates(repository, index, newest, ChangedPathHashes.affecting(tree, path, false));
        return new PathChanges(repository, candidates, tree, Long.MIN_VALUE, this::ownFieldsDiffer);
    }

    private boolean ownFieldsDiffer(Tree after, @Nullable Tree before) {
        Node now = after.find(path);
        Node earlier = before == null ? null : before.find(path);
        return (now == null || earlier == null) ? now != earlier : !now.ownEquals(earlier);
    }

    private boolean differs(Tree after, @Nullable Tree before) {
        return before == null ? path.isRoot() || !after.isSameAt(path, after.emptied()) : !after.isSameAt(path, before);
    }
}
