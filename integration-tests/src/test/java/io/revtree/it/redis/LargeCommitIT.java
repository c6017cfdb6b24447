package io.revtree.it.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Topology;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Redis store, large commit")
class LargeCommitIT extends RedisServerTestBase {

    LargeCommitIT() {
        super(Topology.REDIS);
    }

    @ParameterizedTest(name = "by {0}, {1} objects of {2} bytes")
    @CsvSource({"jedis, 70000, 200", "lettuce, 300, 250000"})
    @DisplayName("lands whole although the server loses its last writes before the branch moves")
    void landsWholeAfterLostWrites(String client, int children, int childBytes) {
        KvStore store = open(UrlOptions.with(url(), "client=" + client));
        ConfigRoot.builder(store)
                .follow(false)
                .create(Voltha.getDefaultInstance())
                .close();
        // A restart now loses all later writes, as a failover to a replica that is behind does.
        configure(node(), "appendonly", "no");
        RestartingStore restarting = new RestartingStore(store);

        try (ConfigRoot root = ConfigRoot.builder(restarting).follow(false).load(Voltha.getDefaultInstance())) {
            Adapter.Builder adapter = Adapter.newBuilder().setVendor("v".repeat(childBytes));
            root.transactVoid(transaction -> {
                for (int i = 0; i < children; i++) {
                    transaction.add("/adapters", adapter.setId("adapter-" + i).build());
                }
            });
            assertThat(root.count("/adapters")).isEqualTo(children);
        }

        assertThat(restarting.hasRestarted).isTrue();
        assertThat(ConfigRoot.verify(store).whole().faults()).isZero();
    }

    /** Store whose server restarts before the first publish. */
    private final class RestartingStore extends ForwardingStore {

        private boolean hasRestarted;

        RestartingStore(KvStore store) {
            super(store);
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            if (!hasRestarted) {
                hasRestarted = true;
                node().kill();
                node().start();
                assertThat(readRef(ref)).as("the head, over a new connection").isEqualTo(expected);
            }
            return super.publish(blobs, ref, expected, next);
        }
    }
}
