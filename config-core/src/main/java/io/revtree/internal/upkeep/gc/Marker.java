package io.revtree.internal.upkeep.gc;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Mark phase of a garbage collection: finds all objects that are reachable from some commits. For one use by one
 * thread.
 *
 * <p>Commits are visited newest first, which takes memory for the branches that run in parallel, not for their
 * length. The objects of a commit are visited by their links alone, depth first, which takes memory for the depth of
 * a tree, not for its width. An object is marked when it is first reached, so that it is queued only once. When the
 * walk is over, everything below a marked object is marked too.
 */
final class Marker {

    private static final int READ_AT_ONCE = 256;

    private final KvStore store;
    private final Throttle throttle;
    private final LongConsumer progress;
    private final MarkSet marks = new MarkSet();
    private final Deque<BlobId> waiting = new ArrayDeque<>();
    private boolean allNeeded = true;

    /**
     * Creates a marker.
     *
     * @param progress gets the number of marked objects
     */
    Marker(KvStore store, Throttle throttle, LongConsumer progress) {
        this.store = store;
        this.throttle = throttle;
        this.progress = progress;
    }

    /**
     * Marks everything that these commits lead to, through the parents that {@code history} knows.
     *
     * @throws CorruptObjectException if an object is missing or damaged, so that the objects that it leads to are not
     *     known
     */
    MarkSet commits(Commits history, Collection<BlobId> roots) {
        try (Stream<CommitObject> all = history.all(history.readAll(roots))) {
            all.forEach(commit -> {
                marks.add(commit.id());
                mark(commit.root());
                mark(commit.schema());
                if (waiting.size() >= READ_AT_ONCE) {
                    markLinked();
                }
            });
        }
        markLinked();
        return marks;
    }

    /**
     * Marks what these commits lead to, as far as it can be read. Used for pending commits, which may never become
     * valid. Must be called last, because missing objects are ignored from then on.
     */
    MarkSet commitsIfReadable(Commits history, Collection<BlobId> roots) {
        allNeeded = false;
        for (BlobId root : roots) {
            if (!marks.contains(root)) {
                try {
                    MarkSet _ = commits(history, List.of(root));
                } catch (CorruptObjectException e) {
                    markLinked();
                }
            }
        }
        return marks;
    }

    /** Marks one object and everything that it links to. */
    void object(BlobId id) {
        mark(id);
        markLinked();
    }

    private void mark(BlobId id) {
        if (marks.add(id)) {
            waiting.push(id);
        }
    }

    private void markLinked() {
        while (!waiting.isEmpty()) {
            List<BlobId> batch = new ArrayList<>(READ_AT_ONCE);
            while (batch.size() < READ_AT_ONCE && !waiting.isEmpty()) {
                batch.add(waiting.pop());
            }
            throttle.take(batch.size());
            Map<BlobId, byte[]> read = store.readBlobs(batch);
            for (BlobId id : batch) {
                try {
                    linksOf(id, read.get(id)).forEach(this::mark);
                } catch (CorruptObjectException e) {
                    if (allNeeded) {
                        throw e;
                    }
                }
            }
            progress.accept(marks.size());
        }
    }

    private static List<BlobId> linksOf(BlobId id, byte @Nullable [] stored) {
        if (stored == null) {
            throw new CorruptObjectException("Object " + id + " is missing from the store");
        }
        return ObjectReader.pointsAt(id, stored);
    }
}
