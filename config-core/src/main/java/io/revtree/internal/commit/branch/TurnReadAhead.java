package io.revtree.internal.commit.branch;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Read-ahead from one turn to the next. A writer whose turn begins lacks every object that the others have replaced
 * meanwhile, and would spend the turn reading them one by one. So each writer announces the objects that its turn added,
 * and the next one reads them with one call. A busy writer reads those of the earlier turns while it is next in the queue.
 * All of this is a hint, and bounded. For one thread, except for {@link #landed}.
 */
final class TurnReadAhead {

    private static final int WRITTEN_MAX = 1_024;
    private static final long WRITTEN_BYTES_MAX = 2 << 20;
    private static final long KEPT_BYTES_MAX = 8 << 20;
    private static final int ANNOUNCED_MAX = 4_096;

    /** A writer is busy if its last turn had so many commits. */
    private static final int BUSY_COMMITS = 8;

    private final ObjectReader reader;
    private final Commits commits;

    /** The drafts that landed in this turn, until they are too large. Guarded by this. */
    private final List<Draft> landed = new ArrayList<>();

    private long landedBytes;

    private final Set<BlobId> announced = new HashSet<>();

    /** The reads ahead, oldest first. They outlast a turn, because a later turn may be the first to need an object. */
    private final Deque<Read> ahead = new ArrayDeque<>();

    private long aheadBytes;
    private boolean busy;

    /** The last commit of the last own turn, whose announcement stays in the queue until the next turn has ended. */
    private @Nullable BlobId ownLast;

    private record Read(List<BlobId> ids, long bytes) {}

    TurnReadAhead(ObjectReader reader, Commits commits) {
        this.reader = reader;
        this.commits = commits;
    }

    /** Notes a draft that has landed in this turn. */
    synchronized void landed(Draft draft) {
        landedBytes += draft.batch().bytes();
        if (draft.moves() && landedBytes <= KEPT_BYTES_MAX) {
            landed.add(draft);
        }
    }

    /** Ends a turn, and returns the objects to announce: those of the turn that the next commit may need. */
    List<BlobId> endTurn() {
        announced.clear();
        List<Draft> drafts;
        synchronized (this) {
            drafts = List.copyOf(landed);
            landed.clear();
            landedBytes = 0;
        }
        busy = drafts.size() >= BUSY_COMMITS;
        if (drafts.isEmpty()) {
            return List.of();
        }
        Map<BlobId, byte[]> blobs = new HashMap<>();
        Map<BlobId, CommitObject> made = new HashMap<>();
        for (Draft draft : drafts) {
            blobs.putAll(draft.batch().blobs());
            made.put(draft.next().commit().id(), draft.next().commit());
        }
        CommitObject last = drafts.get(drafts.size() - 1).next().commit();
        ownLast = last.id();
        List<BlobId> written = skipChain(last, made::get);
        written.addAll(reachable(last.root(), blobs.keySet(), level -> blobs, WRITTEN_BYTES_MAX));
        return List.copyOf(written.subList(0, Math.min(written.size(), WRITTEN_MAX)));
    }

    /**
     * Notes what a turn of another writer announced.
     *
     * @param isNext whether the present turn is the last one before that of this writer
     */
    void saw(List<BlobId> written, boolean isNext) {
        if (!busy || written.isEmpty() || written.get(0).equals(ownLast)) {
            return;
        }
        if (announced.size() < ANNOUNCED_MAX) {
            announced.addAll(written);
        }
        if (isNext) {
            busy = false;
            Function<BlobId, @Nullable CommitObject> commit = id -> announced.contains(id) ? commits.find(id) : null;
            CommitObject last = commit.apply(written.get(0));
            if (last != null) {
                Set<BlobId> _ = reachable(last.root(), announced, this::readAhead, KEPT_BYTES_MAX);
                List<BlobId> unusedToo = skipChain(last, commit);
            }
        }
    }

    /** Begins a turn: reads what the turn before it announced. */
    void beginTurn(List<BlobId> written) {
        if (!written.isEmpty()) {
            Map<BlobId, byte[]> _ = readAhead(written);
        }
    }

    private Map<BlobId, byte[]> readAhead(List<BlobId> ids) {
        Map<BlobId, byte[]> blobs = reader.readAhead(ids);
        long bytes = blobs.values().stream().mapToLong(blob -> blob.length).sum();
        if (bytes > 0) {
            ahead.addLast(new Read(List.copyOf(blobs.keySet()), bytes));
        }
        aheadBytes += bytes;
        while (aheadBytes > KEPT_BYTES_MAX) {
            dropOldest();
        }
        return blobs;
    }

    private void dropOldest() {
        Read oldest = ahead.removeFirst();
        reader.dropAhead(oldest.ids());
        aheadBytes -= oldest.bytes();
    }

    /** Frees what was read ahead and not needed. */
    void close() {
        while (!ahead.isEmpty()) {
            dropOldest();
        }
    }

    /** Returns a commit and those that its skip pointers lead to, as far as they are found. New commits need them. */
    private static List<BlobId> skipChain(CommitObject from, Function<BlobId, @Nullable CommitObject> find) {
        List<BlobId> chain = new ArrayList<>();
        for (CommitObject at = from; at != null; ) {
            chain.add(at.id());
            CommitObject.SkipPointer pointer = at.skipPointer();
            at = pointer == null ? null : find.apply(pointer.id());
        }
        return chain;
    }

    /** Returns those of some objects that a root leads to through them, level by level, up to a size. */
    private static Set<BlobId> reachable(
            BlobId root, Collection<BlobId> among, Function<List<BlobId>, Map<BlobId, byte[]>> read, long bytesMax) {
        Set<BlobId> found = new LinkedHashSet<>();
        long bytes = 0;
        List<BlobId> level = among.contains(root) ? List.of(root) : List.of();
        while (!level.isEmpty()) {
            Map<BlobId, byte[]> blobs = read.apply(level);
            List<BlobId> below = new ArrayList<>();
            for (BlobId id : level) {
                byte[] blob = blobs.get(id);
                bytes += blob == null ? 0 : blob.length;
                if (bytes > bytesMax) {
                    return found;
                }
                if (blob != null && found.add(id)) {
                    ObjectReader.pointsAt(id, blob).stream()
                            .filter(among::contains)
                            .forEach(below::add);
                }
            }
            level = below;
        }
        return found;
    }
}
