package io.revtree.internal.commit.refs;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.refs.RefProtos;
import io.revtree.store.KvStore;
import io.revtree.store.UnknownOutcomeException;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sequence numbers (epochs) of garbage collections, which make publishes prepared before a collection fail. The ref
 * {@code gc} counts them. Every head, like {@code shallow}, carries the epoch of the last collection that rewrote it.
 * Thread-safe.
 */
public final class CollectionEpochs {

    /** Name of the ref. */
    public static final String REF = "gc";

    /** Maximum number of attempts; high, because a busy branch may move between every read and write of its ref. */
    private static final int TRIES_MAX = 500;

    private final KvStore store;

    public CollectionEpochs(KvStore store) {
        this.store = store;
    }

    /** Returns the epoch of the collection that began last; 0 if there was none. */
    public long last() {
        return epoch(store.readRef(REF));
    }

    /**
     * Begins a collection.
     *
     * @return its epoch, which is higher than that of all heads and {@code shallow}. This holds even if the ref was
     *     lost or restored from an old copy, since the collection has to rewrite all of them
     */
    public long next() {
        byte[] next = replace(REF, current -> {
            long last = Math.max(epoch(current), highest(store));
            if (last == Long.MAX_VALUE) {
                throw new CorruptObjectException(
                        "the epoch of the ref " + REF + " or of a branch is the highest possible one");
            }
            return value(last + 1);
        });
        return epoch(next);
    }

    /** Returns the highest epoch of all heads and {@code shallow}. */
    private static long highest(KvStore store) {
        long highest = HistoryCutsRef.epoch(store.readRef(HistoryCutsRef.REF));
        for (Map.Entry<String, byte[]> head : store.listRefs(HeadRef.PREFIX).entrySet()) {
            highest = Math.max(
                    highest, HeadRef.parse(head.getKey(), head.getValue()).epoch());
        }
        return highest;
    }

    /** Rewrites all heads and {@code shallow}, so that publishes that were prepared before fail. */
    public void raise(long epoch) {
        for (Map.Entry<String, byte[]> head : store.listRefs(HeadRef.PREFIX).entrySet()) {
            String ref = head.getKey();
            byte[] _ = replace(ref, current -> {
                HeadRef now = current == null ? null : HeadRef.parse(ref, current);
                // Nothing can be published on a pending branch, and nobody has seen the value that it will get.
                boolean done = now == null || now.isPending() || now.epoch() >= epoch;
                return done || now == null ? current : now.inEpoch(epoch).value();
            });
        }
        byte[] _ = replace(
                HistoryCutsRef.REF,
                current -> HistoryCutsRef.epoch(current) >= epoch ? current : HistoryCutsRef.inEpoch(current, epoch));
    }

    /** Replaces the value of a ref and returns the new one; writes nothing if both are the same. */
    @SuppressWarnings("ReferenceEquality") // a change returns the same array to write nothing
    private byte[] replace(String ref, Function<byte @Nullable [], byte @Nullable []> change) {
        UnknownOutcomeException unconfirmed = null;
        for (int made = 0; made < TRIES_MAX; made++) {
            byte[] current = store.readRef(ref);
            byte[] next = change.apply(current);
            if (next == null || next == current) {
                return current == null ? new byte[0] : current;
            }
            try {
                if (store.compareAndSetRef(ref, current, next)) {
                    return next;
                }
            } catch (UnknownOutcomeException e) {
                unconfirmed = e;
                Retries.pause(1); // the next read shows whether it landed
            }
        }
        throw WriteTries.exhausted(ref, TRIES_MAX, unconfirmed);
    }

    /**
     * Decodes a value of the ref; 0 if there is none.
     *
     * @throws CorruptObjectException if the value is damaged
     */
    public static long epoch(byte @Nullable [] value) {
        try {
            return value == null ? 0 : RefProtos.Gc.parseFrom(value).getEpoch();
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the ref " + REF + " does not hold an epoch", e);
        }
    }

    /** Encodes a value of the ref. */
    public static byte[] value(long epoch) {
        return RefProtos.Gc.newBuilder().setEpoch(epoch).build().toByteArray();
    }
}
