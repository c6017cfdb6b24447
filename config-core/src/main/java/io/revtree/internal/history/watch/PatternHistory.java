package io.revtree.internal.history.watch;

import io.revtree.ConfigChange;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ChangeSieve;
import io.revtree.internal.commit.repository.Conversions;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a branch's commits made to the nodes that match a pattern, newest first. It is what a listener would
 * have been told, backwards. Where commits were pruned, their changes are told together with those of the next one.
 */
public final class PatternHistory {

    private final Repository repository;
    private final PathPattern pattern;

    public PatternHistory(Repository repository, PathPattern pattern) {
        this.repository = repository;
        this.pattern = pattern;
    }

    /** Returns the events of a commit and its first-parent ancestors. The stream is lazy. */
    public Stream<FeedEvent> of(CommitObject newest) {
        return ChangeSieve.of(
                        repository.commits().firstParents(newest),
                        commit -> repository.context(commit.schema()),
                        (before, after) ->
                                WatchedPatterns.changes(pattern, before, after).isEmpty())
                .<@Nullable FeedEvent>map(this::event)
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull);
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

    private @Nullable FeedEvent event(CommitObject commit) {
        CommitObject parent = repository.commits().parent(commit);
        if (parent == null && commit.sequence() > 0) {
            return null; // nothing before it is kept, so its changes are not known
        }
        Tree after = repository.tree(commit);
        Tree before = parent == null ? after.emptied() : treeBefore(parent, commit, after);
        List<ConfigChange> changes = repository.reading(commit, () -> WatchedPatterns.changes(pattern, before, after));
        if (changes.isEmpty()) {
            return null;
        }
        return parent == null || parent.sequence() == commit.sequence() - 1
                ? new FeedEvent.Step(commit.commit(), changes)
                : new FeedEvent.Leap(parent.commit(), commit.commit(), changes);
    }
}
