package io.revtree.simulation;

import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.store.BlobId;
import io.revtree.store.Refs;
import io.revtree.store.StoreLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Content of the store that all processes share, with everything that it ever held and all requests under way. */
final class SimulatedState {

    /** A blob, with the time that deletions compare. */
    private static final class Blob {

        private final byte[] bytes;
        private final long written;

        Blob(byte[] bytes, long written) {
            this.bytes = bytes;
            this.written = written;
        }
    }

    /** Request whose caller no longer waits for it. */
    private record Late(long dueNanos, Runnable work) {}

    /** Listener for moved refs. */
    interface Listener {
        void moved(String ref);
    }

    private final SortedMap<BlobId, Blob> blobs = new TreeMap<>();
    private final SortedMap<String, byte[]> refs = new TreeMap<>();
    private final Map<BlobId, byte[]> everWritten = new HashMap<>();
    private final SortedMap<String, byte[]> lastHeads = new TreeMap<>();
    private final List<Late> late = new ArrayList<>();
    private final List<Listener> listeners = new ArrayList<>();
    private final StoreLimits limits;
    private final Consumer<SimulatedState> afterChange;
    private long moments;

    /**
     * @param limits limits of one call
     * @param afterChange check that runs whenever a ref has moved or something was deleted
     */
    SimulatedState(StoreLimits limits, Consumer<SimulatedState> afterChange) {
        this.limits = limits;
        this.afterChange = afterChange;
    }

    StoreLimits limits() {
        return limits;
    }

    long moment() {
        return ++moments;
    }

    /** Returns the time of a write that begins now. */
    long count() {
        return moments;
    }

    byte @Nullable [] blob(BlobId id) {
        Blob blob = blobs.get(id);
        return blob == null ? null : blob.bytes;
    }

    void write(BlobId id, byte[] bytes, long asOf) {
        blobs.merge(
                id,
                new Blob(bytes, asOf),
                (there, fresh) -> there.written > fresh.written ? new Blob(bytes, there.written) : fresh);
        everWritten.put(id, bytes);
    }

    /** Returns whether the blob was deleted. */
    boolean delete(BlobId id, long before) {
        Blob blob = blobs.get(id);
        boolean goes = blob != null && blob.written < before;
        if (goes) {
            blobs.remove(id);
        }
        return goes;
    }

    void deleted() {
        afterChange.accept(this);
    }

    List<BlobId> ids() {
        return new ArrayList<>(blobs.keySet());
    }

    byte @Nullable [] ref(String name) {
        return refs.get(name);
    }

    SortedMap<String, byte[]> refs() {
        return refs;
    }

    boolean move(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        if (!Refs.matches(refs.get(name), expected)) {
            return false;
        }
        force(name, next);
        return true;
    }

    /** Sets a ref whatever its value, which no correct store does. */
    void force(String name, byte @Nullable [] next) {
        if (next == null) {
            refs.remove(name);
        } else {
            refs.put(name, next);
            if (name.startsWith(HeadRef.PREFIX) && !HeadRef.parse(name, next).isPending()) {
                lastHeads.put(name, next);
            }
        }
        afterChange.accept(this);
        List.copyOf(listeners).forEach(listener -> listener.moved(name));
    }

    /** Returns all blobs that were ever written, including deleted ones. */
    Map<BlobId, byte[]> everWritten() {
        return everWritten;
    }

    /** Returns the last value of each branch that ever existed. */
    SortedMap<String, byte[]> lastHeads() {
        return lastHeads;
    }

    Collection<Listener> listeners() {
        return listeners;
    }

    void later(long dueNanos, Runnable work) {
        late.add(new Late(dueNanos, work));
    }

    /** Carries out all late requests that are due. */
    void land(long nowNanos) {
        List<Runnable> due = new ArrayList<>();
        for (Iterator<Late> each = late.iterator(); each.hasNext(); ) {
            Late next = each.next();
            if (next.dueNanos <= nowNanos) {
                due.add(next.work);
                each.remove();
            }
        }
        due.forEach(Runnable::run);
    }
}
