package io.revtree.store.redis;

import io.revtree.store.StoreException;
import java.util.function.Supplier;
import redis.clients.jedis.Connection;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.Pool;

/**
 * Client of Jedis that belongs to the application. Only its connections are used, because its own methods repeat
 * commands whose outcome is unknown.
 */
final class ExistingJedisClient implements MasterConnector {

    private static final String SERVER = "the address of the Jedis client";

    private final Supplier<Pool<Connection>> masterPool;
    private final RedisFaults faults;
    private volatile boolean closed;

    /**
     * Creates the connector.
     *
     * @throws IllegalArgumentException if the client is of a kind that hides its connections
     */
    ExistingJedisClient(UnifiedJedis client, RedisSettings settings) {
        faults = new RedisFaults(settings);
        masterPool = switch (client) {
            case RedisClient single -> single::getPool;
            case RedisSentinelClient sentinels ->
                () -> sentinels
                        .getPrimaryNodesConnectionMap()
                        .values()
                        .iterator()
                        .next();
            case RedisClusterClient cluster -> () -> poolOfNode(cluster, new RedisKeys(settings.prefix()));
            default ->
                throw new IllegalArgumentException(
                        "a store needs a RedisClient, RedisSentinelClient or RedisClusterClient"
                                + " of Jedis, and this is a "
                                + client.getClass().getName());
        };
    }

    private static Pool<Connection> poolOfNode(RedisClusterClient cluster, RedisKeys keys) {
        cluster.exists(keys.unused()); // so that the client notices if the slot has moved
        try (Connection connection = cluster.getConnectionFromSlot(keys.slot())) {
            Pool<Connection> pool =
                    cluster.getClusterNodes().get(connection.getHostAndPort().toString());
            if (pool == null) {
                throw new JedisConnectionException("the server has just left the cluster");
            }
            return pool;
        }
    }

    @Override
    public NodeClient connectToMaster() {
        try {
            Pool<Connection> pool = masterPool.get();
            return new JedisServerClient(SERVER, pool, pool::getResource, () -> discardIdle(pool));
        } catch (JedisException e) {
            throw unreachable(e);
        }
    }

    /** Closes the idle connections of a pool after one has failed, because they lead to the same server. */
    private void discardIdle(Pool<Connection> pool) {
        if (!closed) {
            pool.clear();
        }
    }

    private StoreException unreachable(JedisException e) {
        return faults.reading(JedisServerClient.connectionFailure(SERVER, e));
    }

    /** Leaves the client as it is, because it belongs to the application. */
    @Override
    public void close() {
        closed = true;
    }
}
