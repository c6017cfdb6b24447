package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A write that a failover may still lose is not reported as done, although it can be read. */
class UnacknowledgedWritesTest {

    /** The prefix of the refs whose moves are not acknowledged. */
    private volatile String unacknowledged = "none";

    private final KvStore store = new ForwardingStore(KvStores.open("memory:")) {
        @Override
        public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            return publish(Map.of(), name, expected, next);
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            boolean hasMoved = super.publish(blobs, ref, expected, next);
            if (hasMoved && ref.startsWith(unacknowledged)) {
                throw new UnacknowledgedWriteException("no replica has it", null);
            }
            return hasMoved;
        }
    };

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aCommitHasAnUnknownOutcomeAndTheNextOneFollowsIt() {
        try (ConfigRoot root = ConfigRoot.create(store, Sample.base())) {
            unacknowledged = "heads/";
            assertThatThrownBy(() -> root.add("/adapters", Sample.adapter("first")))
                    .isInstanceOf(UnknownCommitException.class)
                    .hasMessageContaining("no replica has it");

            unacknowledged = "none";
            root.add("/adapters", Sample.adapter("second"));
            assertThat(root.log()).hasSize(3);
            assertThat(root.exists("/adapters/first")).isTrue();
        }
    }

    @Test
    void tagsBranchesAndPrunesHaveUnknownOutcomes() {
        try (ConfigRoot root = ConfigRoot.create(store, Sample.base())) {
            root.add("/adapters", Sample.adapter("first"));
            root.tag("old");
            unacknowledged = "shallow";
            assertThatThrownBy(() -> root.prune(Retention.lastCommits(1).grace(Duration.ZERO)))
                    .isInstanceOf(UnacknowledgedWriteException.class);
            unacknowledged = "";
            assertThatThrownBy(() -> root.tag("new")).isInstanceOf(UnacknowledgedWriteException.class);
            assertThatThrownBy(() -> root.deleteTag("old")).isInstanceOf(UnacknowledgedWriteException.class);
            assertThatThrownBy(() -> root.branch("side", "main")).isInstanceOf(UnacknowledgedWriteException.class);
        }
    }

    @Test
    void theCreationOfATreeHasAnUnknownOutcome() {
        unacknowledged = "meta";
        assertThatThrownBy(() -> ConfigRoot.create(store, Sample.base()).close())
                .isInstanceOf(UnacknowledgedWriteException.class);
    }
}
