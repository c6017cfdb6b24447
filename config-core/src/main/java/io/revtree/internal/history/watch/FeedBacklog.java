package io.revtree.internal.history.watch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Backlog of the newest entries of a feed, for listeners that are behind. The number of entries is limited, and so is the number of
 * changes: older entries lose theirs first. Guarded by the lock of its {@link
 * ListenerPositions}.
 */
final class FeedBacklog {

    private final int entriesMax;
    private final int changesMax;
    private final TreeMap<Long, FeedEntry> entries = new TreeMap<>();

    /** Entries that still have their changes, the oldest first. */
    private final Deque<FeedEntry> withChanges = new ArrayDeque<>();

    private int changes;

    FeedBacklog(int entriesMax, int changesMax) {
        this.entriesMax = entriesMax;
        this.changesMax = changesMax;
    }

    /** Returns the entry that starts at a position; null if it is not here. */
    @Nullable
    FeedEntry from(FeedPosition position) {
        FeedEntry entry = entries.get(position.sequence());
        return entry != null && entry.from().equals(position) ? entry : null;
    }

    /** Returns the position before the oldest entry; null if there are no entries. */
    @Nullable
    FeedPosition start() {
        return entries.isEmpty() ? null : entries.firstEntry().getValue().from();
    }

    void add(FeedEntry entry) {
        entries.put(entry.from().sequence(), entry);
        withChanges.add(entry);
        changes += entry.size();
        while (entries.size() > entriesMax) {
            FeedEntry oldest = entries.pollFirstEntry().getValue();
            if (withChanges.peek() == oldest) {
                dropOldestChanges();
            }
        }
        while (changes > changesMax && withChanges.size() > 1) {
            dropOldestChanges();
        }
    }

    private void dropOldestChanges() {
        FeedEntry oldest = withChanges.remove();
        changes -= oldest.size();
        oldest.dropChanges();
    }

    /** Adds older entries without changes, which end where the oldest entry starts. */
    void addOlder(List<FeedEntry> older) {
        older.forEach(entry -> entries.put(entry.from().sequence(), entry));
    }

    void clear() {
        entries.clear();
        withChanges.clear();
        changes = 0;
    }
}
