package io.revtree.internal.commit.refs;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.ContentionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.refs.RefProtos;
import io.revtree.store.KvStore;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Marker that tells a collection whether refs were deleted while it listed them. A listing does not show one moment: a
 * commit that is named by one ref after the other may always be where the listing is not.
 *
 * <p>So a collection announces its listing in the ref {@code gc}. Before deleting a valid ref, and after seeing it
 * valid, a process clears this marker. As long as the marker stands, no ref was deleted that became valid after the
 * announcement. Thread-safe.
 */
final class ListingMarker {

    private static final int TRIES_MAX = 20;

    private final KvStore store;
    private final RefWriter writer;

    ListingMarker(KvStore store) {
        this.store = store;
        this.writer = new RefWriter(store);
    }

    /**
     * Announces that a listing begins.
     *
     * @return the value of the ref, by which {@link #isUndisturbed} recognizes the announcement
     */
    byte[] announce() {
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            byte[] current = store.readRef(CollectionEpochs.REF);
            byte[] next = value(current, SystemCalls.random() | 1);
            if (current == null
                    ? writer.create(CollectionEpochs.REF, next)
                    : writer.move(CollectionEpochs.REF, current, next)) {
                return next;
            }
        }
        throw contention();
    }

    /** Returns whether the announcement still stands. */
    boolean isUndisturbed(byte[] announced) {
        return Arrays.equals(store.readRef(CollectionEpochs.REF), announced);
    }

    /** Clears the announcement, if there is one. */
    void disturb() {
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            byte[] current = store.readRef(CollectionEpochs.REF);
            if (current == null
                    || !isAnnounced(current)
                    || writer.move(CollectionEpochs.REF, current, value(current, 0))) {
                return;
            }
        }
        throw contention();
    }

    private static boolean isAnnounced(byte[] value) {
        try {
            return RefProtos.Gc.parseFrom(value).getListing() != 0;
        } catch (InvalidProtocolBufferException e) {
            return false; // no collection relies on a damaged value
        }
    }

    private static byte[] value(byte @Nullable [] current, long listing) {
        try {
            RefProtos.Gc gc = current == null ? RefProtos.Gc.getDefaultInstance() : RefProtos.Gc.parseFrom(current);
            return gc.toBuilder().setListing(listing).build().toByteArray();
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the ref " + CollectionEpochs.REF + " does not hold an epoch", e);
        }
    }

    private static ContentionException contention() {
        return new ContentionException("the ref " + CollectionEpochs.REF + " was moved by other collections "
                + TRIES_MAX + " times in a row; try again");
    }
}
