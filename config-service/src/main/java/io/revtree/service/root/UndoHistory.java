package io.revtree.service.root;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The commits that {@code undo} can reverse at one place, newest first. An undo notes in its {@link UndoTrailer} which commit it
 * reversed and where. An undo is never undone itself, also that of a neighbour in a list without keys. Used once.
 */
final class UndoHistory {

    private final ConfigPath place;
    private final Iterator<Commit> log;

    /** The places below this one at which older commits are undone, by the ids of these commits. */
    private final Map<String, List<ConfigPath>> undoneBelow = new HashMap<>();

    private boolean isUndoneBelow;

    /** Creates the history of a place from the commits that changed it, newest first. */
    UndoHistory(ConfigPath place, Iterator<Commit> log) {
        this.place = place;
        this.log = log;
    }

    /** Returns the next commit that is not undone at the whole place; null if there is none. */
    @Nullable
    Commit next() {
        String skippedTo = null;
        while (log.hasNext()) {
            Commit commit = log.next();
            isUndoneBelow = undoneBelow.remove(commit.id().toString()) != null;
            if (commit.id().toString().equals(skippedTo)) {
                skippedTo = null;
                continue;
            }
            UndoTrailer.UndonePlace undone = UndoTrailer.undonePlace(commit.message());
            if (undone != null && place.startsWith(undone.place())) {
                skippedTo = skippedTo == null ? undone.commit() : skippedTo;
            } else if (undone != null && undone.place().startsWith(place)) {
                undoneBelow
                        .computeIfAbsent(undone.commit(), id -> new ArrayList<>())
                        .add(undone.place());
            } else if (undone == null && skippedTo == null) {
                return commit;
            }
        }
        if (skippedTo != null) {
            throw Undoing.refusal(place + ": the commit that was undone last is not in the history, because it was"
                    + " pruned or is on another branch; use restore to return to an earlier state");
        }
        return null;
    }

    /** Returns whether earlier undos leave a part of the commit from {@link #next} out of its undo. */
    boolean leavesOutAPart() {
        return isUndoneBelow || !undoneBelow.isEmpty();
    }

    /**
     * Returns the places below at which commits before the one from {@link #next} are undone. The state before that
     * commit still has their changes.
     */
    List<ConfigPath> undoneEarlier() {
        return undoneBelow.values().stream().flatMap(List::stream).toList();
    }
}
