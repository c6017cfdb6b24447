package io.revtree.internal.history.index;

import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The places that the latest commits of this process changed. They are found while both trees are still in memory, so that a steady
 * writer reads nothing to index its own commits. Thread-safe.
 */
final class RecentChanges {

    private static final int COMMITS_MAX = 1024;

    /**
     * The change of one commit.
     *
     * @param parent the id of its first parent
     * @param places its {@link ChangedPathHashes}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Change(BlobId parent, int[] places, long time, boolean isMerge) {
        static Change of(CommitObject commit, int[] places) {
            return new Change(
                    commit.parents().get(0),
                    commit.rollsBack() == 0
                            ? places
                            : IntStream.concat(IntStream.of(places), IntStream.of(ChangedPathHashes.ROLLBACK))
                                    .toArray(),
                    commit.time(),
                    commit.parents().size() > 1);
        }
    }

    private final ObjectReader reader;
    private final Map<BlobId, Change> changes = new LinkedHashMap<>();

    RecentChanges(ObjectReader reader) {
        this.reader = reader;
    }

    /** Notes the change of a draft that has landed, unless that would need the store. */
    void note(Draft draft) {
        int[] places = draft.forward()
                ? null
                : placesInMemory(draft.base().tree(), draft.next().tree());
        if (places != null) {
            put(draft.next().commit().id(), Change.of(draft.next().commit(), places));
        }
    }

    private int @Nullable [] placesInMemory(Tree before, Tree after) {
        try {
            return before.context() == after.context()
                    ? reader.inMemory(after, tree -> ChangedPathHashes.between(before, tree))
                    : null;
        } catch (CorruptObjectException damage) {
            return null;
        }
    }

    private synchronized void put(BlobId commit, Change change) {
        changes.put(commit, change);
        if (changes.size() > COMMITS_MAX) {
            changes.remove(changes.keySet().iterator().next());
        }
    }

    /** Returns the change of a commit and forgets it; null if it is not known. */
    synchronized @Nullable Change take(BlobId commit) {
        return changes.remove(commit);
    }
}
