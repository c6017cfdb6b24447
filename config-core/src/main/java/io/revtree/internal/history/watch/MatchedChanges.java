package io.revtree.internal.history.watch;

import io.revtree.ConfigChange;
import io.revtree.internal.tree.diff.NodeChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes between two trees, by the pattern that they match. If there are more than a limit, only the matching
 * patterns are kept, and listeners compute the changes for themselves. Filled by one thread, then immutable.
 */
final class MatchedChanges {

    /** This much heap counts as one more change. */
    private static final int CHANGE_BYTES = 2048;

    private final int max;
    private final Map<WatchedPattern, @Nullable List<ConfigChange>> changes = new LinkedHashMap<>();
    private int size;

    /** Creates an empty instance that keeps at most {@code max} changes. */
    MatchedChanges(int max) {
        this.max = max;
    }

    /** Returns whether there were more changes than the limit, so that none are kept. */
    boolean isOverLimit() {
        return size > max;
    }

    /** Adds a change with the patterns that it matches. */
    void add(Set<WatchedPattern> matched, NodeChange change) {
        if (!isOverLimit()) {
            size += matched.size() + (int) Math.min(max, change.messageBytes() / CHANGE_BYTES);
            if (isOverLimit()) {
                changes.replaceAll((each, kept) -> null);
            }
        }
        if (isOverLimit()) {
            matched.forEach(pattern -> changes.put(pattern, null));
            return;
        }
        ConfigChange kept = change.toConfigChange();
        for (WatchedPattern pattern : matched) {
            Objects.requireNonNull(changes.computeIfAbsent(pattern, absent -> new ArrayList<>(1)))
                    .add(kept);
        }
    }

    /** Returns the patterns that matched at least one change. */
    Set<WatchedPattern> patterns() {
        return changes.keySet();
    }

    /** Returns the changes that a pattern matched, in path order; empty if none did, null if they are not kept. */
    @Nullable
    List<ConfigChange> of(WatchedPattern watchedPattern) {
        List<ConfigChange> matched = changes.get(watchedPattern);
        if (matched != null) {
            return Collections.unmodifiableList(matched);
        }
        return changes.containsKey(watchedPattern) ? null : List.of();
    }

    /** Returns how many changes are kept. */
    int size() {
        return isOverLimit() ? 0 : size;
    }
}
