package io.revtree.it.redis;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.it.Blobs;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Redis store, Sentinel")
@Tag("full")
class FailoverIT extends RedisServerTestBase {

    private static final String REF = "heads/main";

    FailoverIT() {
        super(Topology.REDIS_SENTINEL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("the store continues at the next master by itself, and stays there when the old one is back")
    void aStoreContinuesAtTheNextMaster(String client) {
        KvStore store = open(UrlOptions.with(UrlOptions.with(url(), "client=" + client), "ack=replica:1"));
        Eventually.holds("a replica acknowledges", () -> move(store, "one"));
        int master = nodes().get(0).port() == masterPort() ? 0 : 1;
        nodes().get(master).kill();
        Eventually.holds("the new master accepts a publish", () -> {
            try (KvStore unacknowledged = open(UrlOptions.with(url(), "client=" + client))) {
                return unacknowledged.compareAndSetRef(REF, null, bytes("x"));
            } catch (StoreUnavailableException e) {
                return false;
            }
        });
        Eventually.holds(
                "the sentinels name another master",
                () -> masterPort() != nodes().get(master).port());
        Eventually.holds("everything acknowledged by a replica is there", () -> holdsTheFirst(store));
        nodes().get(master).start();
        Eventually.holds("the old master is a replica that acknowledges", () -> move(store, "two"));
        Eventually.holds("the store has the value", () -> Arrays.equals(store.readRef(REF), bytes("two")));
        assertThat(store.readRef(REF)).isEqualTo(bytes("two"));
        assertThat(masterPort()).isNotEqualTo(nodes().get(master).port());
    }

    /** Sets a ref to a value, and reads it after each unknown outcome, as callers do. */
    private static boolean move(KvStore store, String value) {
        try {
            byte @Nullable [] held = store.readRef(REF);
            return store.publish(Blobs.of(0, 3, 100), REF, held, bytes(value));
        } catch (StoreUnavailableException | UnknownOutcomeException e) {
            return false;
        }
    }

    private static boolean holdsTheFirst(KvStore store) {
        try {
            return Arrays.equals(store.readRef(REF), bytes("one"))
                    && store.readBlobs(Blobs.of(0, 3, 100).keySet()).size() == 3;
        } catch (StoreUnavailableException e) {
            return false;
        }
    }

    private int masterPort() {
        try (var sentinel = raw(nodes().get(2))) { // the two servers come first
            return Integer.parseInt(sentinel.info("sentinel").replaceAll("(?s).*address=[^:]*:(\\d+),.*", "$1"));
        }
    }
}
