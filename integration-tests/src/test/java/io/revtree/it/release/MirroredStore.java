package io.revtree.it.release;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Store that writes to several stores, so that several engines receive the same tree from the same calls. Reads go to
 * the first one. For a single writer.
 */
final class MirroredStore implements KvStore {

    private final List<KvStore> stores;
    private final Map<StoreMoment, List<StoreMoment>> moments = new HashMap<>();

    MirroredStore(List<KvStore> stores) {
        this.stores = stores;
    }

    private KvStore first() {
        return stores.get(0);
    }

    private synchronized boolean all(Predicate<KvStore> write) {
        List<Boolean> answers = stores.stream().map(write::test).distinct().toList();
        if (answers.size() > 1) {
            throw new IllegalStateException("the stores do not hold the same any more");
        }
        return answers.get(0);
    }

    @Override
    public void close() {
        stores.forEach(KvStore::close);
    }

    @Override
    public StoreLimits limits() {
        return new StoreLimits(
                least(StoreLimits::blobBytesMax),
                (int) least(limits -> limits.blobsPerBatchMax()),
                least(StoreLimits::batchBytesMax));
    }

    private long least(Function<StoreLimits, Number> limit) {
        return stores.stream()
                .mapToLong(store -> limit.apply(store.limits()).longValue())
                .min()
                .orElseThrow();
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        return first().readBlobs(ids);
    }

    @Override
    public synchronized void writeBlobs(Map<BlobId, byte[]> blobs) {
        stores.forEach(store -> store.writeBlobs(blobs));
    }

    @Override
    public synchronized StoreMoment moment() {
        List<StoreMoment> each = stores.stream().map(KvStore::moment).toList();
        moments.put(each.get(0), each);
        return each.get(0);
    }

    @Override
    public synchronized void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        List<StoreMoment> each = moments.getOrDefault(before, List.of());
        for (int i = 0; i < stores.size(); i++) {
            stores.get(i).deleteBlobs(ids, each.get(i));
        }
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        return first().scanBlobs();
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        return first().readRef(name);
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        return first().listRefs(prefix);
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return all(store -> store.compareAndSetRef(name, expected, next));
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        return all(store -> store.publish(blobs, ref, expected, next));
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        return first().watchRefs(prefix, hint);
    }
}
