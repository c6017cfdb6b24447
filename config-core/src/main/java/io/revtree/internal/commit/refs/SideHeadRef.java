package io.revtree.internal.commit.refs;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes the ref of one side branch while other processes collect garbage. Thread-safe.
 *
 * <p>The first commit of a side branch is new, so no other ref proves that it is kept, and there is no head whose epoch
 * would protect its objects. The epoch in the ref {@code gc} does that instead:
 *
 * <ol>
 *   <li>The epoch is read. A collection that has this one or an older one took its moment before step 2, and spares the
 *       objects.
 *   <li>The objects are written, and then the ref, as pending.
 *   <li>The epoch is read again. If it is the same, each later collection lists the ref and finds all objects.
 *   <li>The ref moves from pending to valid.
 * </ol>
 */
public final class SideHeadRef {

    private static final long PENDING_MICROS = TimeUnit.MINUTES.toMicros(10);

    private final KvStore store;
    private final String ref;
    private final RefWriter writer;

    /** @param ref the name of the ref, which begins with {@link SideRefs#HEADS} */
    public SideHeadRef(KvStore store, String ref) {
        if (!ref.startsWith(SideRefs.HEADS)) {
            throw new IllegalArgumentException(ref + " is not the ref of a side branch");
        }
        this.store = store;
        this.ref = ref;
        this.writer = new RefWriter(store);
    }

    /** Returns the value of the ref; null if there is none. */
    public byte @Nullable [] read() {
        return store.readRef(ref);
    }

    /** Returns whether a value of the ref is that of a branch that exists. */
    public boolean isValid(byte @Nullable [] value) {
        return value != null && !HeadRef.parse(ref, value).isPending();
    }

    /** Returns the birth in a value of the ref. */
    public long birth(byte[] value) {
        return HeadRef.parse(ref, value).birth();
    }

    /**
     * Tries once to create the branch. The try fails if a collection begins or another process writes the ref.
     *
     * @param held the value of the ref: null, or the pending one of another creator, who then fails
     * @param first a commit without a parent
     * @param objects the commit and all that it leads to
     */
    public void tryCreate(byte @Nullable [] held, CommitObject first, ObjectBatch objects, WriteTries tries) {
        HeadRef valid = HeadRef.born(first);
        byte[] pending = valid.pending(first.time() + PENDING_MICROS).value();
        CollectionEpochs epochs = new CollectionEpochs(store);
        long epoch = epochs.last();
        try {
            Map<BlobId, byte[]> rest = ObjectBatch.writeAhead(store, store.limits(), objects.blobs());
            if (store.publish(rest, ref, held, pending) && epochs.last() == epoch) {
                boolean _ = writer.move(ref, pending, valid.value());
            }
        } catch (UnknownOutcomeException e) {
            tries.unconfirmed(e); // if the pending value lands, the next try replaces it
        }
    }

    /** Deletes the ref without a grace; returns false if it has another value by now. */
    public boolean delete(byte[] expected) {
        new ListingMarker(store).disturb();
        return writer.move(ref, expected, null);
    }

    /** Deletes a side tag without a grace, also if it is damaged. */
    public static void deleteTag(KvStore store, String tag) {
        boolean _ = new RefWriter(store).delete(tag, new ListingMarker(store)::disturb);
    }

    /**
     * Deletes the ref without a grace, also if it is damaged.
     *
     * @return false if there is none
     * @throws StoreUnavailableException if the store does not answer
     */
    public boolean delete() {
        return writer.delete(ref, new ListingMarker(store)::disturb);
    }
}
