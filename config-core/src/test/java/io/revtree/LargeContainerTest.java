package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The reads of a new process in a large container, and in the import that filled it. */
class LargeContainerTest {

    private static final int ADDED = 5_000;

    private final KvStore store = Sample.store();
    private int calls;
    private int objects;

    private final KvStore counting = new ForwardingStore(store) {
        @Override
        public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
            calls++;
            objects += ids.size();
            return super.readBlobs(ids);
        }
    };

    @BeforeEach
    void fill() {
        try (ConfigRoot root = ConfigRoot.create(store, Sample.base())) {
            root.transactVoid(tx -> {
                for (int i = 0; i < ADDED; i++) {
                    tx.add("/adapters", Sample.adapter("2-" + i));
                }
            });
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aRunOfAddedChildrenIsReadInBatches() {
        try (ConfigRoot root = ConfigRoot.load(counting)) {
            assertThat(root.diff("main~1", "main").count()).isEqualTo(ADDED);
        }
        assertThat(calls).isLessThan(30);
    }

    @Test
    void theRevisionOfAContainerIsComputedOnceForAllItsPages() {
        try (ConfigRoot root = ConfigRoot.builder(counting).cacheBytes(0).load()) {
            RevisionId first = root.head().revision("/adapters", 0);
            objects = 0;
            assertThat(root.head().revision("/adapters", 0)).isEqualTo(first);
            assertThat(objects).isLessThan(5);

            Sample.set(root, "1", "changed");
            assertThat(root.head().revision("/adapters", 0)).isNotEqualTo(first);
        }
    }

    @Test
    void theChangesOfOnePlaceAreFoundWithoutComparingTheRest() {
        try (ConfigRoot root = ConfigRoot.load(counting)) {
            ConfigDiff diff = root.diff("main~1", "main");
            List<ConfigChange> passed = new ArrayList<>();
            diff.forEachWithin("/adapters/2-4711", passed::add);

            assertThat(passed).map(ConfigChange::path).containsExactly("/adapters/2-4711");
            assertThat(diff.changesWithin("/adapters/1", 5)).isEmpty();
            assertThat(diff.changesWithin("/adapters", 2))
                    .map(ConfigChange::path)
                    .containsExactly("/adapters/2-0", "/adapters/2-1");
        }
        assertThat(objects).isLessThan(30);
    }
}
