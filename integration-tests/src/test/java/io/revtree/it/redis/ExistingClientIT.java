package io.revtree.it.redis;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import io.revtree.it.Blobs;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.BlobId;
import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreUrl;
import io.revtree.store.redis.RedisStoreProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

@DisplayName("Redis store on a client of the application")
class ExistingClientIT {

    private static final String REF = "heads/main";
    private static final Map<BlobId, byte[]> BLOBS = Blobs.of(0, 20, 100);

    private final String name = "client-" + UUID.randomUUID();

    private static List<HostPort> hosts(Topology topology) {
        return StoreUrl.parse(Stand.shared(topology).url("x")).hosts(6379);
    }

    private static UnifiedJedis jedis(Topology topology, RedisProtocol protocol) {
        Set<HostAndPort> hosts = hosts(topology).stream()
                .map(host -> new HostAndPort(host.host(), host.port()))
                .collect(Collectors.toSet());
        DefaultJedisClientConfig config =
                DefaultJedisClientConfig.builder().protocol(protocol).build();
        return switch (topology) {
            case REDIS_CLUSTER ->
                redis.clients.jedis.RedisClusterClient.builder()
                        .nodes(hosts)
                        .clientConfig(config)
                        .build();
            case REDIS_SENTINEL ->
                RedisSentinelClient.builder()
                        .masterName(masterName())
                        .sentinels(hosts)
                        .clientConfig(config)
                        .build();
            default ->
                redis.clients.jedis.RedisClient.builder()
                        .hostAndPort(hosts.iterator().next())
                        .clientConfig(config)
                        .build();
        };
    }

    private static String masterName() {
        return StoreUrl.parse(Stand.shared(Topology.REDIS_SENTINEL).url("x")).option("master", "");
    }

    private static AbstractRedisClient lettuce(Topology topology) {
        HostPort host = hosts(topology).get(0);
        return switch (topology) {
            case REDIS_CLUSTER -> RedisClusterClient.create(RedisURI.create(host.host(), host.port()));
            case REDIS_SENTINEL ->
                RedisClient.create(RedisURI.Builder.sentinel(host.host(), host.port(), masterName())
                        .build());
            default -> RedisClient.create(RedisURI.create(host.host(), host.port()));
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS", "REDIS_CLUSTER", "REDIS_SENTINEL"})
    @DisplayName("Jedis, with either version of the protocol: everything works, and the client stays open")
    void jedisStaysOpen(Topology topology) throws InterruptedException {
        for (RedisProtocol protocol : List.of(RedisProtocol.RESP2, RedisProtocol.RESP3)) {
            try (UnifiedJedis client = jedis(topology, protocol)) {
                check(RedisStoreProvider.openOnJedis(StoreUrl.parse("redis:" + name + protocol), client));
                assertThat(client.exists("{" + name + protocol + "}:refs")).isTrue();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS", "REDIS_CLUSTER", "REDIS_SENTINEL"})
    @DisplayName("Lettuce: everything works, and the client stays open")
    void lettuceStaysOpen(Topology topology) throws InterruptedException {
        AbstractRedisClient client = lettuce(topology);
        check(RedisStoreProvider.openOnLettuce(StoreUrl.parse("redis:" + name), client));
        KvStore again = RedisStoreProvider.openOnLettuce(StoreUrl.parse("redis:" + name), client);
        assertThat(again.readRef(REF)).isEqualTo(bytes("two"));
        again.close();
        client.shutdown();
    }

    /** Calls every method of a store, and closes it. */
    private static void check(KvStore store) throws InterruptedException {
        BlockingQueue<String> hints = new LinkedBlockingQueue<>();
        try (store;
                RefSubscription registration = store.watchRefs("heads/", hints::add)) {
            assertThat(registration).isNotNull();
            assertThat(store.publish(BLOBS, REF, null, bytes("one"))).isTrue();
            assertThat(hints.poll(1, TimeUnit.MINUTES)).startsWith("heads/");
            assertThat(store.compareAndSetRef(REF, bytes("other"), bytes("two")))
                    .isFalse();
            Map<BlobId, byte[]> large = Blobs.of(1_000, 2_000, 1_500);
            assertThat(store.publish(large, REF, bytes("one"), bytes("two"))).isTrue();
            assertThat(store.listRefs("")).containsOnlyKeys(REF);
            assertThat(store.readRef(REF)).isEqualTo(bytes("two"));
            assertThat(store.readBlobs(BLOBS.keySet())).containsExactlyInAnyOrderEntriesOf(BLOBS);
            store.deleteBlobs(large.keySet(), store.moment());
            assertThat(store.scanBlobs().collect(Collectors.toSet())).isEqualTo(BLOBS.keySet());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://localhost/x", "redis:x?client=jedis", "etcd:x", "redis:"})
    @DisplayName("a URL that says more than the client is refused")
    void aUrlWithMoreIsRefused(String url) {
        try (UnifiedJedis client = jedis(Topology.REDIS, RedisProtocol.RESP2)) {
            assertThatThrownBy(() -> RedisStoreProvider.openOnJedis(StoreUrl.parse(url), client))
                    .isInstanceOf(InvalidStoreUrlException.class);
        }
    }

    @Test
    @DisplayName("a client whose server is gone is no reason to wait")
    void aClientWithoutAServerIsReportedAtOnce() throws IOException {
        int port;
        try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = closed.getLocalPort();
        }
        try (UnifiedJedis client = redis.clients.jedis.RedisClient.builder()
                .hostAndPort("127.0.0.1", port)
                .build()) {
            assertThatThrownBy(() -> RedisStoreProvider.openOnJedis(StoreUrl.parse("redis:x"), client))
                    .hasMessageContaining("127.0.0.1:" + port)
                    .hasMessageContaining("correct the settings of the client");
        }
    }
}
