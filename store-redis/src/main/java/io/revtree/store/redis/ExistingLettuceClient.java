package io.revtree.store.redis;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Client of Lettuce that belongs to the application. It opens the connections of the store. */
final class ExistingLettuceClient implements MasterConnector {

    private static final String SERVER = "the address of the Lettuce client";

    private final AbstractRedisClient client;
    private final RedisSettings settings;
    private final RedisKeys keys;
    private final RedisFaults faults;
    /** Client for single nodes of a Cluster, with the threads and options of the application's client. */
    private final @Nullable RedisClient nodes;

    /**
     * Creates the connector.
     *
     * @throws IllegalArgumentException if the client is of an unknown kind
     */
    ExistingLettuceClient(AbstractRedisClient client, RedisSettings settings) {
        this.client = client;
        this.settings = settings;
        keys = new RedisKeys(settings.prefix());
        faults = new RedisFaults(settings);
        if (client instanceof RedisClusterClient cluster) {
            nodes = RedisClient.create(cluster.getResources());
            nodes.setOptions(cluster.getOptions());
        } else if (client instanceof RedisClient) {
            nodes = null;
        } else {
            throw new IllegalArgumentException("a store needs a RedisClient or RedisClusterClient of Lettuce, and this"
                    + " is a " + client.getClass().getName());
        }
    }

    @Override
    public NodeClient connectToMaster() {
        try {
            if (client instanceof RedisClient single) {
                return connect(
                        () -> single.connect(ByteArrayCodec.INSTANCE),
                        () -> single.connectPubSub(ByteArrayCodec.INSTANCE));
            }
            RedisURI node = masterNode((RedisClusterClient) client);
            RedisClient single = java.util.Objects.requireNonNull(nodes);
            return connect(
                    () -> single.connect(ByteArrayCodec.INSTANCE, node),
                    () -> single.connectPubSub(ByteArrayCodec.INSTANCE, node));
        } catch (RequestFailedException e) {
            throw faults.reading(e);
        }
    }

    private RedisURI masterNode(RedisClusterClient cluster) {
        RedisClusterNode node = connected(() -> {
            cluster.refreshPartitions();
            return cluster.getPartitions().getPartitionBySlot(keys.slot());
        });
        if (node == null) {
            throw faults.noMaster("no node serves the slot " + keys.slot(), null);
        }
        return node.getUri();
    }

    private LettuceServerClient connect(
            Supplier<StatefulRedisConnection<byte[], byte[]>> connections,
            Supplier<StatefulRedisPubSubConnection<byte[], byte[]>> subscriptionConnections) {
        return new LettuceServerClient(
                SERVER, () -> connected(connections), () -> connected(subscriptionConnections), settings);
    }

    /**
     * Connects in a thread of its own. If the calling one were interrupted, Lettuce would abandon the connection, which
     * would then come about and stay open.
     */
    private static <T> T connected(Supplier<T> connecting) {
        try {
            return CompletableFuture.supplyAsync(connecting, task -> new Thread(task, "revtree-redis-connect").start())
                    .join();
        } catch (CompletionException e) {
            throw LettuceDriver.connectionFailure(SERVER, e);
        }
    }

    /** Leaves the application's client open. */
    @Override
    public void close() {
        if (nodes != null) {
            nodes.shutdown();
        }
    }
}
