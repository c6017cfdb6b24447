package io.revtree.internal.history.watch;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Entry of a feed: one commit, or all the commits that the feed skipped because it was too far behind the branch.
 * Thread-safe.
 */
final class FeedEntry {

    /** Data from which an event about this entry is built. */
    private record Details(Commit from, Commit to, MatchedChanges matches) {}

    private final FeedPosition from;
    private final FeedPosition to;
    private final boolean single;
    private final long number;
    private volatile @Nullable Details details;

    private FeedEntry(FeedPosition from, FeedPosition to, boolean single, long number, @Nullable Details details) {
        this.from = from;
        this.to = to;
        this.single = single;
        this.number = number;
        this.details = details;
    }

    /**
     * Returns an entry that was matched against all patterns.
     *
     * @param single whether {@code to} is the commit directly after {@code from}
     * @param number the number of the entry, counted from the start of the feed
     */
    static FeedEntry matched(Commit from, Commit to, boolean single, long number, MatchedChanges matches) {
        return new FeedEntry(
                FeedPosition.of(from), FeedPosition.of(to), single, number, new Details(from, to, matches));
    }

    /** Returns an entry for one commit that is older than the feed, so that its changes are not known. */
    static FeedEntry older(FeedPosition from, FeedPosition to) {
        return new FeedEntry(from, to, true, -1, null);
    }

    FeedPosition from() {
        return from;
    }

    FeedPosition to() {
        return to;
    }

    /** Returns the event for a listener that gets these changes. */
    FeedEvent event(Commit before, Commit after, List<ConfigChange> changes) {
        return single ? new FeedEvent.Step(after, changes) : new FeedEvent.Leap(before, after, changes);
    }

    /** Returns whether this entry is known to have no changes that match a pattern. */
    boolean hasNoChangesFor(WatchedPattern watchedPattern) {
        List<ConfigChange> changes = changes(watchedPattern);
        return changes != null && changes.isEmpty();
    }

    /** Returns the event for listeners of a pattern; null if the changes are not kept. */
    @Nullable
    FeedEvent event(WatchedPattern watchedPattern) {
        Details known = details;
        List<ConfigChange> changes = changes(watchedPattern);
        return known == null || changes == null ? null : event(known.from, known.to, changes);
    }

    private @Nullable List<ConfigChange> changes(WatchedPattern watchedPattern) {
        Details known = details;
        return known == null || number < watchedPattern.since() ? null : known.matches.of(watchedPattern);
    }

    /** Returns how many changes are kept. */
    int size() {
        Details known = details;
        return known == null ? 0 : known.matches.size();
    }

    /** Drops the changes; the positions stay. */
    void dropChanges() {
        details = null;
    }
}
