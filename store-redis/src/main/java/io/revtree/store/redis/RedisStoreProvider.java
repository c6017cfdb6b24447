package io.revtree.store.redis;

import io.lettuce.core.AbstractRedisClient;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.StoreException;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import redis.clients.jedis.UnifiedJedis;

/**
 * Provider of stores in Redis 6.2 or newer, for these URLs:
 *
 * <ul>
 *   <li>{@code redis://host:6379/NAME}: one server
 *   <li>{@code rediss://host:6379/NAME}: the same over TLS
 *   <li>{@code redis-sentinel://s1:26379,s2:26379/NAME?master=mymaster}: a master under Sentinel
 *   <li>{@code redis-cluster://h1:6379,h2:6379/NAME}: a Cluster, of which the URL names any nodes
 * </ul>
 *
 * <p>All keys of a tree begin with {@code {NAME}}. Trees with different names can share a server.
 */
public final class RedisStoreProvider implements KvStoreProvider {

    /** Options of a store on a client of the application, which decides everything else. */
    private static final List<StoreOption> CLIENT_OPTIONS = List.of(
            new StoreOption("requestTimeout", "longest wait for an answer, with all attempts of a read", "10s"),
            new StoreOption(
                    "ack", "acknowledgement that a write needs besides that of the master: replica:N or aof:N", null),
            new StoreOption(
                    "eviction",
                    "checked: you guarantee that the server evicts no keys; needed if it hides its policy",
                    null),
            new StoreOption("pollInterval", "time between polls for moved refs, in case a message is lost", "2s"));

    private static final List<StoreOption> OPTIONS = Stream.of(
                    CLIENT_OPTIONS,
                    List.of(
                            new StoreOption("client", "client library: jedis or lettuce", "jedis"),
                            new StoreOption("connectTimeout", "longest wait for a connection", "3s"),
                            new StoreOption("connections", "most connections for requests at the same time", "32"),
                            new StoreOption("database", "number of the database; a Cluster has none", "0"),
                            new StoreOption("master", "name of the master among the sentinels", "mymaster"),
                            new StoreOption("sentinelUser", "user for the sentinels", null),
                            new StoreOption("sentinelPassword", "password for the sentinels", null),
                            new StoreOption("tls", "whether to use TLS; rediss:// implies it", "false"),
                            new StoreOption("tlsName", "name in the certificates, if not that in the URL", null)),
                    TlsSettings.options())
            .flatMap(List::stream)
            .toList();

    /** Creates the provider, as {@link java.util.ServiceLoader} does. */
    public RedisStoreProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of("redis", "rediss", "redis-sentinel", "redis-cluster");
    }

    @Override
    public List<StoreOption> options() {
        return OPTIONS;
    }

    @Override
    public KvStore open(StoreUrl url) {
        RedisSettings settings = RedisSettings.of(url);
        ClientLibrary driver = settings.jedis() ? new JedisDriver(settings) : new LettuceDriver(settings);
        return RedisStore.open(settings, new MasterLocator(settings, driver));
    }

    /**
     * Opens a store on a client of Jedis that the application has. Closing the store leaves the client open. The store
     * takes connections from the client's pool: one for each call in progress, and one more while refs are watched.
     *
     * <p>This method and {@link #openOnLettuce} have different names, so that a program needs only one of the two
     * libraries to compile.
     *
     * @param url the name of the tree, without a host: {@code redis:inventory}. Its options can be {@code ack},
     *     {@code eviction}, {@code pollInterval} and {@code requestTimeout}
     * @param client a {@code RedisClient}, {@code RedisSentinelClient} or {@code RedisClusterClient}
     * @return the store, ready for use
     * @throws InvalidStoreUrlException if the URL has a host, or an option that only the client can have
     * @throws IllegalArgumentException if the client is of another kind
     * @throws StoreException if the store cannot be used
     */
    public static KvStore openOnJedis(StoreUrl url, UnifiedJedis client) {
        RedisSettings settings = clientSettings(url);
        return RedisStore.open(settings, new ExistingJedisClient(client, settings));
    }

    /**
     * Opens a store on a client of Lettuce that the application has. Closing the store leaves the client open. The store
     * opens connections of its own with it, and never lets it repeat a command.
     *
     * @param url the name of the tree, as for {@link #openOnJedis}
     * @param client a {@code RedisClient} that was created with a URI, or a {@code RedisClusterClient}
     * @return the store, ready for use
     * @throws InvalidStoreUrlException if the URL has a host, or an option that only the client can have
     * @throws IllegalArgumentException if the client is of another kind
     * @throws StoreException if the store cannot be used
     */
    public static KvStore openOnLettuce(StoreUrl url, AbstractRedisClient client) {
        RedisSettings settings = clientSettings(url);
        return RedisStore.open(settings, new ExistingLettuceClient(client, settings));
    }

    private static RedisSettings clientSettings(StoreUrl url) {
        if (!url.scheme().equals("redis") || url.hasAuthority()) {
            throw new InvalidStoreUrlException(
                    url + " is not possible with a client, which knows its servers; write redis:NAME");
        }
        url.checkOptions(CLIENT_OPTIONS);
        return RedisSettings.ofClient(url);
    }
}
