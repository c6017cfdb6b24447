package io.revtree.internal.commit.repository;

import io.revtree.ConfigObserver;
import io.revtree.ConfigObserver.StoreOperation;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Store that tells an observer of each call: how long it took, and how it failed. As thread-safe as the store itself. */
final class ObservedStore implements KvStore {

    private final KvStore store;
    private final ConfigObserver observer;

    ObservedStore(KvStore store, ConfigObserver observer) {
        this.store = store;
        this.observer = observer;
    }

    private <R extends @Nullable Object> R timed(StoreOperation operation, Supplier<R> call) {
        long began = SystemCalls.nanoTime();
        Throwable fault = null;
        try {
            return call.get();
        } catch (RuntimeException | Error e) {
            fault = e;
            throw e;
        } finally {
            observer.storeCalled(operation, Duration.ofNanos(SystemCalls.nanoTime() - began), fault);
        }
    }

    private void timed(StoreOperation operation, Runnable call) {
        timed(operation, () -> {
            call.run();
            return operation;
        });
    }

    @Override
    public void close() {
        store.close();
    }

    @Override
    public boolean isShared() {
        return store.isShared();
    }

    @Override
    public String describeMissingTree() {
        return store.describeMissingTree();
    }

    @Override
    public StoreLimits limits() {
        return store.limits();
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        return timed(StoreOperation.READ_BLOBS, () -> store.readBlobs(ids));
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        timed(StoreOperation.WRITE_BLOBS, () -> store.writeBlobs(blobs));
    }

    @Override
    public StoreMoment moment() {
        return timed(StoreOperation.MOMENT, store::moment);
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        timed(StoreOperation.DELETE_BLOBS, () -> store.deleteBlobs(ids, before));
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        return timed(StoreOperation.SCAN_BLOBS, store::scanBlobs);
    }

    @Override
    public List<BlobId> listBlobs(String prefix, int limit) {
        return timed(StoreOperation.SCAN_BLOBS, () -> store.listBlobs(prefix, limit));
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        return timed(StoreOperation.READ_REF, () -> store.readRef(name));
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        return timed(StoreOperation.LIST_REFS, () -> store.listRefs(prefix));
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return timed(StoreOperation.COMPARE_AND_SET_REF, () -> store.compareAndSetRef(name, expected, next));
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        return timed(StoreOperation.PUBLISH, () -> store.publish(blobs, ref, expected, next));
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        return timed(StoreOperation.WATCH_REFS, () -> store.watchRefs(prefix, hint));
    }
}
