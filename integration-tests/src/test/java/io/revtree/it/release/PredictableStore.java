package io.revtree.it.release;

import io.revtree.store.BlobId;
import io.revtree.store.KvStores;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import io.revtree.store.tck.ForwardingStore;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Store in memory whose limits, moments, orders and hints are the same in every run, so that the answers of
 * {@code /v1/store} can be compared byte by byte. Reading a ref of {@link #FAULTS} throws that fault.
 */
final class PredictableStore extends ForwardingStore {

    static final List<String> FAULTS = List.of("unavailable", "unknown", "refused", "invalid");

    /** The hint that each watch gets at once. */
    static final String HINT = "heads/main";

    private static final StoreMoment MOMENT = new StoreMoment(0x0102030405060708L);

    PredictableStore() {
        super(KvStores.open("memory:"));
    }

    @Override
    public StoreLimits limits() {
        return new StoreLimits(500_000, 100, 1_000_000);
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        return new TreeMap<>(super.readBlobs(ids));
    }

    @Override
    public StoreMoment moment() {
        return MOMENT;
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        if (before.equals(MOMENT)) {
            super.deleteBlobs(ids, super.moment());
        }
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        return super.scanBlobs().sorted();
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        return switch (name) {
            case "unavailable" -> throw new StoreUnavailableException(name);
            case "unknown" -> throw new UnknownOutcomeException(name);
            case "refused" -> throw new StoreException(name);
            case "invalid" -> throw new IllegalArgumentException(name);
            default -> super.readRef(name);
        };
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        return new TreeMap<>(super.listRefs(prefix));
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        hint.accept(HINT);
        return () -> {};
    }
}
