package io.revtree.internal.history.watch;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ComparedTrees;
import io.revtree.internal.commit.repository.Conversions;
import io.revtree.internal.commit.repository.ProgramClasses;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.log.VisibleCommits;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.path.PathTranslation;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes that the commits of a log made to the nodes that match a pattern. It is what a listener would have been told. Where commits were
 * pruned, their changes are told together with those of the next one. Thread-safe.
 *
 * @param types the type of the root whose names the pattern has
 */
public record PatternHistory(Repository repository, PathPattern pattern, NodeType types, VisibleCommits shown) {

    /**
     * The changes of one commit.
     *
     * @param changes those of the event, in the program's classes where their values fit
     * @param trees the visible states before and after, as they are stored
     */
    public record Entry(FeedEvent event, List<ConfigChange> changes, ComparedTrees trees, ProgramClasses classes) {}

    /** Returns the entry of a commit; null if it changed none of the nodes, as a migration, or if nothing before it is kept. */
    public @Nullable Entry of(Commit selected) {
        CommitObject commit = repository.commits().read(selected.id().blob());
        CommitObject parent = repository.commits().parent(commit);
        if (parent == null && commit.sequence() > 0) {
            return null;
        }
        Tree after = repository.tree(commit);
        Tree before = parent == null ? after.emptied() : treeBefore(parent, commit, after);
        ComparedTrees trees = new ComparedTrees(before, after).each(tree -> Projection.of(tree, shown.visible()));
        NodeType stored = after.context().rootType();
        ProgramClasses classes = ProgramClasses.of(repository, commit.schema(), stored);
        List<ConfigChange> changes = repository.reading(
                commit, () -> classes.convert(WatchedPatterns.changes(spelledBy(stored), trees.from(), trees.to())));
        if (changes.isEmpty()) {
            return null;
        }
        FeedEvent event = parent == null || parent.sequence() == commit.sequence() - 1
                ? new FeedEvent.Step(selected, changes)
                : new FeedEvent.Leap(shown.of(repository, parent), selected, changes);
        return new Entry(event, changes, trees, classes);
    }

    private PathPattern spelledBy(NodeType stored) {
        if (stored == types) {
            return pattern;
        }
        List<String> segments = new ArrayList<>(pattern.segments());
        PathTranslation.rename(segments, types, stored);
        return PathPattern.parse("/" + String.join("/", segments));
    }

    private Tree treeBefore(CommitObject parent, CommitObject commit, Tree after) {
        Tree stored = repository.ancestor(parent, after);
        Conversions conversions = repository.conversions();
        return repository.reading(
                parent,
                () -> conversions.rewrites(parent.schema(), commit.schema())
                        ? conversions.converted(stored, parent.schema(), after, commit.schema())
                        : stored);
    }
}
