package io.revtree.simulation;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handle of one process on a store whose calls take simulated time. It counts them, and can freeze its process. */
final class DistantStore extends ForwardingStore {

    private final Scheduler scheduler;
    private final long readNanos;
    private final long writeNanos;
    private long frozenUntil;

    int publishes;
    int blobReads;
    int refReads;
    int refWrites;

    DistantStore(KvStore store, Scheduler scheduler, Duration read, Duration write) {
        super(store);
        this.scheduler = scheduler;
        this.readNanos = read.toNanos();
        this.writeNanos = write.toNanos();
    }

    /** Holds up every call for a time. To other processes, this one is dead or paused. */
    void freeze(Duration time) {
        frozenUntil = scheduler.now() + time.toNanos();
    }

    private void travel(long nanos) {
        scheduler.rest(nanos);
        scheduler.rest(frozenUntil - scheduler.now());
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        blobReads++;
        travel(readNanos);
        return super.readBlobs(ids);
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        refReads++;
        travel(readNanos);
        return super.readRef(name);
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        refWrites++;
        travel(writeNanos);
        return super.compareAndSetRef(name, expected, next);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        publishes++;
        travel(writeNanos);
        return super.publish(blobs, ref, expected, next);
    }
}
