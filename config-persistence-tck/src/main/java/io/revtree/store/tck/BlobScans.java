package io.revtree.store.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Contract tests of {@code KvStore.scanBlobs}. */
abstract class BlobScans extends Topic {

    BlobScans(KvStoreContract contract) {
        super(contract);
    }

    @Test
    @DisplayName("an empty store has no blobs")
    void anEmptyStoreHasNone() {
        assertThat(scan()).isEmpty();
    }

    @Test
    @DisplayName("every blob is found, and nothing else")
    void everyBlobIsInIt() {
        var all = blobs(0, 2_500);
        store.limits().cut(all).forEach(store::writeBlobs);
        store.compareAndSetRef("heads/main", null, bytes("no blob"));
        assertThat(scan()).isEqualTo(all.keySet());
    }

    @Test
    @DisplayName("blobs are found by the first digits of their ids")
    void blobsAreListedByAPrefix() {
        List<BlobId> ids = Stream.of("ab9f", "aba0", "abaf", "abb0", "ac00")
                .map(digits -> BlobId.parse(digits + "0".repeat(2 * BlobId.BYTES - digits.length())))
                .toList();
        ids.forEach(id -> store.writeBlobs(Map.of(id, bytes(id.toString()))));
        assertThat(store.listBlobs("ab", 10)).containsExactlyInAnyOrderElementsOf(ids.subList(0, 4));
        assertThat(store.listBlobs("aba", 10)).containsExactlyInAnyOrderElementsOf(ids.subList(1, 3));
        assertThat(store.listBlobs("aba", 1)).hasSize(1).isSubsetOf(ids.subList(1, 3));
        assertThat(store.listBlobs(ids.get(1).toString().substring(0, 63), 10)).containsExactly(ids.get(1));
        assertThat(store.listBlobs("ad", 10)).isEmpty();
    }

    @Test
    @DisplayName("deleted blobs are not found")
    void deletedBlobsAreNotListed() {
        store.writeBlobs(blobs(0, 20));
        deleteUntilGone(blobs(0, 10).keySet());
        assertThat(scan()).isEqualTo(blobs(10, 10).keySet());
    }

    @Test
    @DisplayName("scans can be closed early any number of times without leaking resources")
    void closedEarlyItHoldsNothingBack() {
        store.writeBlobs(blobs(0, 100));
        for (int i = 0; i < 200; i++) {
            try (Stream<BlobId> ids = store.scanBlobs()) {
                assertThat(ids.limit(i % 3)).hasSize(i % 3);
            }
            store.scanBlobs().close();
        }
        assertThat(scan()).hasSize(100);
    }

    @Test
    @DisplayName("the store can be used during a scan")
    void theStoreMayBeUsedDuringAScan() {
        store.writeBlobs(blobs(0, 300));
        Set<BlobId> seen = new HashSet<>();
        try (Stream<BlobId> ids = store.scanBlobs()) {
            Iterator<BlobId> each = ids.iterator();
            int written = 1_000;
            while (each.hasNext() && written < 2_000) {
                BlobId id = each.next();
                seen.add(id);
                store.writeBlobs(blobs(written++, 1));
                assertThat(store.readBlobs(List.of(id))).containsOnlyKeys(id);
            }
            each.forEachRemaining(seen::add);
        }
        assertThat(seen).containsAll(blobs(0, 300).keySet());
    }

    @Test
    @DisplayName("every blob that exists all the time is found at least once, while others are written and deleted")
    void existingBlobsAreListedWhileOthersWrite() {
        var kept = blobs(0, 500);
        store.limits().cut(kept).forEach(store::writeBlobs);
        KvStore writer = openBesideIfPossible();
        AtomicBoolean scanned = new AtomicBoolean();
        Callable<Boolean> writing = () -> {
            for (int i = 0; !scanned.get(); i++) {
                writer.writeBlobs(blobs(i % 490, 10));
                writer.writeBlobs(blobs(10_000 + i * 5, 5));
                writer.deleteBlobs(blobs(10_000 + i * 5 - 50, 5).keySet(), writer.moment());
            }
            return true;
        };
        Callable<Boolean> scanning = () -> {
            try {
                for (int round = 0; round < 10; round++) {
                    assertThat(scan()).containsAll(kept.keySet());
                }
            } finally {
                scanned.set(true);
            }
            return true;
        };
        assertThat(runConcurrently(List.of(writing, scanning))).containsOnly(true);
    }

    private Set<BlobId> scan() {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return ids.collect(Collectors.toSet());
        }
    }
}
