package io.revtree.internal.commit.refs;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.HistoryCutsSource;
import io.revtree.internal.commit.graph.PruneRetry;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.refs.RefProtos;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ref {@code shallow}, which names the object with all cuts of a store. One compare-and-set replaces all cuts, so a
 * prune changes exactly the cuts that it was computed from. The known cuts may be outdated: a reader that misses an
 * object reloads them. Thread-safe.
 *
 * <p>Like a head, the ref has an epoch. A collection may delete the object of a publish that was prepared before the
 * collection began, and the new epoch makes such a publish fail.
 */
public final class HistoryCutsRef implements HistoryCutsSource {

    /** Name of the ref. */
    public static final String REF = "shallow";

    private static final int TRIES_MAX = 20;

    private final KvStore store;
    private final ObjectReader reader;
    private final RefWriter writer;
    private volatile @Nullable Known known;

    private record Known(@Nullable BlobId object, HistoryCuts cuts) {}

    public HistoryCutsRef(KvStore store, ObjectReader reader) {
        this.store = store;
        this.reader = reader;
        this.writer = new RefWriter(store);
    }

    /** Returns the value of the ref now; null if there is none. */
    public byte @Nullable [] value() {
        return store.readRef(REF);
    }

    /** Returns the cuts as they were last read, and reads them if they never were. */
    @Override
    public HistoryCuts cuts() {
        Known last = known;
        return last == null ? reload() : last.cuts;
    }

    /** Reads the cuts from the store. Returns the same object as before if they have not changed. */
    @Override
    public HistoryCuts reload() {
        return PruneRetry.read("the ref " + REF, value(), this::value, value -> {
            HistoryCuts cuts = of(value);
            known = new Known(object(value), cuts);
            return cuts;
        });
    }

    @Override
    public boolean isKept(Commits commits, CommitObject commit) {
        return reach(commits, commit, "").how() != Reachability.NONE;
    }

    /**
     * Reachability of a commit from the refs at one moment.
     *
     * @param cuts the value of this ref at that moment
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Reach(byte @Nullable [] cuts, Reachability how) {}

    /** Returns how refs lead to a commit now, leaving out one ref. */
    Reach reach(Commits commits, CommitObject commit, String without) {
        Supplier<RefSnapshot> now = () -> RefSnapshot.read(store, without);
        return PruneRetry.read("the set of refs", now.get(), now, refs -> {
            byte[] cuts = refs.value(REF);
            return new Reach(cuts, refs.reachability(commits, of(cuts), commit));
        });
    }

    /**
     * Returns the cuts that a value of the ref names.
     *
     * @throws CorruptObjectException if their object is missing
     */
    public HistoryCuts of(byte @Nullable [] value) {
        BlobId object = object(value);
        Known last = known;
        if (last != null && Objects.equals(object, last.object)) {
            return last.cuts;
        }
        return object == null
                ? HistoryCuts.NONE
                : reader.load(object, HistoryCuts.DECODER).value();
    }

    /**
     * Announces in the ref that a prune is going to read the refs.
     *
     * @return the value with which the prune may {@link #replace} the cuts; null if others moved the ref meanwhile
     */
    public byte @Nullable [] announce() {
        byte[] current = store.readRef(REF);
        if (isAnnounced(current)) {
            return current; // by another prune, which may be dead; the first one to replace the cuts wins
        }
        byte[] next = value(object(current), epoch(current), SystemCalls.random() | 1);
        return move(current, next) ? next : null;
    }

    /** Returns whether a prune may be reading the refs. */
    static boolean isAnnounced(byte @Nullable [] value) {
        return parse(value).getPruning() != 0;
    }

    /**
     * Makes the prunes that this value announces read the refs again; returns false if the ref holds another value by
     * now.
     */
    public boolean interrupt(byte @Nullable [] announced) {
        byte[] next = value(object(announced), epoch(announced), 0);
        return move(announced, next.length == 0 ? null : next);
    }

    private boolean move(byte @Nullable [] expected, byte @Nullable [] next) {
        if (expected != null) {
            return writer.move(REF, expected, next);
        }
        return next == null || writer.create(REF, next);
    }

    /** Outcome of an attempt to replace the cuts. */
    public enum Outcome {
        REPLACED,
        LOST,
        /** An answer was lost, and others have moved the ref since. */
        UNKNOWN
    }

    /** Replaces the cuts, if the ref still holds the expected value. */
    public Outcome replace(byte @Nullable [] expected, HistoryCuts cuts) {
        ObjectBatch batch = new ObjectBatch();
        StoredObject object = cuts.encode();
        object.addTo(batch);
        byte[] next = value(object.id(), epoch(expected), 0);
        boolean doubt = false;
        WriteTries tries = new WriteTries(REF, TRIES_MAX);
        while (tries.next()) {
            try {
                if (store.publish(ObjectBatch.writeAhead(store, store.limits(), batch.blobs()), REF, expected, next)) {
                    known = new Known(object.id(), cuts);
                    return Outcome.REPLACED;
                }
                if (doubt && object.id().equals(object(store.readRef(REF)))) {
                    return Outcome.REPLACED;
                }
                return doubt ? Outcome.UNKNOWN : Outcome.LOST;
            } catch (UnacknowledgedWriteException e) {
                throw e;
            } catch (UnknownOutcomeException e) {
                tries.unconfirmed(e);
                doubt = true;
            }
        }
        throw tries.exhausted();
    }

    /** Returns the id of the object that a value names; null for none. */
    public static @Nullable BlobId object(byte @Nullable [] value) {
        RefProtos.Shallow shallow = parse(value);
        return shallow.getCuts().isEmpty() ? null : RefValues.id(REF, shallow.getCuts());
    }

    /** Returns the epoch in a value; 0 if there is none. */
    public static long epoch(byte @Nullable [] value) {
        return parse(value).getEpoch();
    }

    /** Returns a value with the same cuts and the epoch of a collection. */
    public static byte[] inEpoch(byte @Nullable [] value, long epoch) {
        return value(object(value), epoch, parse(value).getPruning());
    }

    /**
     * Returns a value with the same cuts for another store, in which there has been no collection and no prune is
     * running.
     */
    public static byte[] takenOver(byte[] value) {
        return value(object(value), 0, 0);
    }

    private static byte[] value(@Nullable BlobId object, long epoch, long pruning) {
        RefProtos.Shallow.Builder value =
                RefProtos.Shallow.newBuilder().setEpoch(epoch).setPruning(pruning);
        if (object != null) {
            value.setCuts(RefValues.bytes(object));
        }
        return value.build().toByteArray();
    }

    private static RefProtos.Shallow parse(byte @Nullable [] value) {
        try {
            return value == null ? RefProtos.Shallow.getDefaultInstance() : RefProtos.Shallow.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("the ref " + REF + " is damaged: it does not hold the cuts of history", e);
        }
    }
}
