package io.revtree.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.NoTreeException;
import io.revtree.it.stand.Eventually;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A store that nobody has written to, and that therefore has no tables or settings yet. */
public final class EmptyStore {

    private EmptyStore() {}

    /** Creates the tables and the settings, but no blob and no ref. */
    public static void setUp(String url) {
        try (KvStore store = KvStores.open(url)) {
            assertThat(store.compareAndSetRef("absent", Blobs.bytes("x"), null)).isFalse();
        }
    }

    /** Reads in every way, then writes through another handle, which the reader must notice. */
    public static void assertThatOnlyAWriteCreates(String url, BooleanSupplier isCreated) {
        Map<BlobId, byte[]> blobs = Blobs.of(0, 2, 10);
        AtomicInteger hints = new AtomicInteger();
        try (KvStore reader = KvStores.open(url);
                KvStore writer = KvStores.open(url);
                Stream<BlobId> ids = reader.scanBlobs()) {
            assertThatThrownBy(() -> ConfigRoot.load(reader)).isInstanceOf(NoTreeException.class);
            assertThatThrownBy(() -> ConfigRoot.verify(reader)).isInstanceOf(NoTreeException.class);
            assertThat(ids).isEmpty();
            assertThat(reader.listBlobs("00", 1)).isEmpty();
            assertThat(reader.readBlobs(blobs.keySet())).isEmpty();
            reader.watchRefs("", hint -> hints.incrementAndGet());
            Eventually.holds("the first poll has ended", () -> hints.get() > 0);
            assertThat(isCreated.getAsBoolean()).as("created by reads").isFalse();

            assertThat(writer.publish(blobs, "r", null, Blobs.bytes("x"))).isTrue();

            assertThat(isCreated.getAsBoolean()).as("created by a write").isTrue();
            assertThat(reader.listRefs("")).containsOnlyKeys("r");
            assertThat(reader.readBlobs(blobs.keySet())).hasSize(2);
            Eventually.holds("the write is hinted", () -> hints.get() > 1);
        }
    }
}
