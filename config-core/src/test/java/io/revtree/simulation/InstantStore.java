package io.revtree.simulation;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Read-only handle on the shared state. No other thread runs during its calls, so a check sees a single moment. */
final class InstantStore implements KvStore {

    private final SimulatedState state;

    InstantStore(SimulatedState state) {
        this.state = state;
    }

    @Override
    public StoreLimits limits() {
        return state.limits();
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        Map<BlobId, byte[]> found = new HashMap<>();
        ids.forEach(id -> found.computeIfAbsent(id, state::blob));
        return found;
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        return state.ids().stream();
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        return state.ref(name);
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        return new HashMap<>(state.refs().subMap(prefix, prefix + Character.MAX_VALUE));
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        return () -> {};
    }

    @Override
    public void close() {}

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        throw refusal();
    }

    @Override
    public StoreMoment moment() {
        throw refusal();
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        throw refusal();
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        throw refusal();
    }

    private static AssertionError refusal() {
        return new AssertionError("a reader writes to the store");
    }
}
