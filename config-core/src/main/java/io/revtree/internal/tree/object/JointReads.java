package io.revtree.internal.tree.object;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs many reads in one thread so that they share their calls to the store. A read that follows links needs one call for each level,
 * and so do hundreds of them together.
 *
 * <p>Reads run in rounds. A read that needs an object from the store is abandoned, and the object's id is noted. After the round, one
 * call fetches all noted objects, and the abandoned reads begin again. So a read must have no effect but its result.
 */
final class JointReads {

    private static final ThreadLocal<@Nullable JointReads> RUNNING = new ThreadLocal<>();

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** Sizes are not known before a call. Blobs of the greatest size must not take more than a quarter of the heap. */
    private static final long BLOBS_PER_CALL_MAX = Math.max(1, Math.min(256, HEAP_BYTES / 4 / Envelope.PART_BYTES));

    /** No further round begins once the fetched objects take this much memory. */
    private static final long BYTES_MAX = Math.min(32 << 20, HEAP_BYTES / 16);

    /** Abandons a read. One instance without a stack trace serves all. */
    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final RuntimeException ABANDONED = new RuntimeException(null, null, false, false) {};

    private final KvStore store;

    /** The objects that were fetched, with null for a missing one. They are kept here because the cache may be too small. */
    private final Map<BlobId, byte @Nullable []> fetched = new HashMap<>();

    private final Set<BlobId> wanted = new LinkedHashSet<>();
    private long bytes;

    JointReads(KvStore store) {
        this.store = store;
    }

    /** Reads blobs from a store; within a joint read, takes them from those that were fetched, or abandons that read. */
    @SuppressWarnings("ReferenceEquality") // a joint read belongs to one instance of a store
    static Map<BlobId, byte[]> blobs(KvStore store, List<BlobId> ids) {
        JointReads running = RUNNING.get();
        return running == null || running.store != store ? store.readBlobs(ids) : running.fetchedOrAbandon(ids);
    }

    private Map<BlobId, byte[]> fetchedOrAbandon(List<BlobId> ids) {
        Map<BlobId, byte[]> blobs = new HashMap<>();
        boolean complete = true;
        for (BlobId id : ids) {
            byte[] blob = fetched.get(id);
            if (blob != null) {
                blobs.put(id, blob);
            } else if (!fetched.containsKey(id)) {
                wanted.add(id);
                complete = false;
            }
        }
        if (!complete) {
            throw ABANDONED;
        }
        return blobs;
    }

    /** Runs a read for each input, as {@link ObjectReader#together} describes. */
    <T, R> List<@Nullable R> run(List<T> inputs, Function<T, R> read) {
        List<@Nullable R> results = new ArrayList<>(Collections.<@Nullable R>nCopies(inputs.size(), null));
        List<Integer> open = IntStream.range(0, inputs.size()).boxed().toList();
        while (!open.isEmpty() && bytes < BYTES_MAX) {
            List<Integer> abandoned = new ArrayList<>();
            for (int i : open) {
                try {
                    R result = wanted.size() < BLOBS_PER_CALL_MAX ? attempt(inputs.get(i), read) : null;
                    results.set(i, result);
                    if (result == null) {
                        abandoned.add(i);
                    }
                } catch (CorruptObjectException damage) {
                    // A caller that needs the result finds the damage again.
                }
            }
            open = abandoned;
            fetchWanted();
        }
        return results;
    }

    /** Runs a read without calling the store; returns null if it was abandoned. */
    <T, R> @Nullable R attempt(T input, Function<T, R> read) {
        JointReads outer = RUNNING.get();
        RUNNING.set(this);
        try {
            return read.apply(input);
        } catch (RuntimeException e) {
            if (e != ABANDONED) {
                throw e;
            }
            return null;
        } finally {
            RUNNING.set(outer);
        }
    }

    private void fetchWanted() {
        Map<BlobId, byte[]> blobs = wanted.isEmpty() ? Map.of() : store.readBlobs(List.copyOf(wanted));
        for (BlobId id : wanted) {
            byte[] blob = blobs.get(id);
            fetched.put(id, blob);
            bytes += blob == null ? 0 : blob.length;
        }
        wanted.clear();
    }
}
