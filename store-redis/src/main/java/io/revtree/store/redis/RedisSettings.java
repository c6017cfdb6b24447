package io.revtree.store.redis;

import io.revtree.store.HostPort;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parsed URL of a store in Redis.
 *
 * @param hosts the server, the sentinels, or some nodes of the Cluster; empty if a client of the application knows them
 * @param prefix the name of the tree, with which its keys begin
 * @param shown the URL without its secrets, for messages
 * @param login the login for servers, read anew at each call
 * @param sentinelLogin the login for sentinels, read anew at each call
 * @param masterName the name of the master among the sentinels
 * @param tls null without TLS
 * @param tlsName the name that the certificates of all servers must have; null for the hosts of the servers
 * @param jedis true for Jedis, false for Lettuce
 * @param connections the most connections to one server
 * @param pollInterval the time between polls for moved refs
 * @param ack null if the master's reply is enough
 * @param evictionChecked true if the user guarantees that the servers evict no keys of the tree
 */
record RedisSettings(
        Mode mode,
        List<HostPort> hosts,
        String prefix,
        String shown,
        Supplier<RedisLogin> login,
        Supplier<RedisLogin> sentinelLogin,
        String masterName,
        @Nullable TlsSettings tls,
        @Nullable String tlsName,
        boolean jedis,
        int connections,
        Duration connectTimeout,
        Duration requestTimeout,
        Duration pollInterval,
        @Nullable AckRequirement ack,
        boolean evictionChecked) {

    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final int PORT = 6379;
    private static final int SENTINEL_PORT = 26379;
    private static final int PREFIX_BYTES_MAX = 200;
    private static final int CONNECTIONS = 32;
    private static final int CONNECTIONS_MAX = 10_000;

    /** Kind of servers that the hosts of a URL are. */
    enum Mode {
        STANDALONE,
        SENTINEL,
        CLUSTER
    }

    static RedisSettings of(StoreUrl url) {
        return of(url, hosts(url, mode(url)));
    }

    /** Parses a URL without hosts, for a client that knows its servers. */
    static RedisSettings ofClient(StoreUrl url) {
        return of(url, List.of());
    }

    private static RedisSettings of(StoreUrl url, List<HostPort> hosts) {
        Mode mode = mode(url);
        Duration request =
                url.duration("requestTimeout", REQUEST_TIMEOUT, Duration.ofMillis(10), Duration.ofMinutes(10));
        int database = database(url, mode);
        Supplier<RedisLogin> login = () -> new RedisLogin(emptyAsNull(url.user()), url.password(), database);
        RedisLogin _ = login.get(); // refuses a reference to a missing secret at once
        return new RedisSettings(
                mode,
                hosts,
                prefix(url),
                url.toString(),
                login,
                sentinelLogin(url, mode),
                url.option("master", "mymaster"),
                tls(url),
                url.option("tlsName"),
                isJedis(url),
                (int) url.number("connections", CONNECTIONS, 1, CONNECTIONS_MAX),
                url.duration("connectTimeout", CONNECT_TIMEOUT, Duration.ofMillis(10), Duration.ofMinutes(10)),
                request,
                url.duration("pollInterval", POLL_INTERVAL, Duration.ofMillis(10), Duration.ofHours(1)),
                AckRequirement.of(url, request.dividedBy(2)),
                isEvictionChecked(url));
    }

    private static Mode mode(StoreUrl url) {
        return switch (url.scheme()) {
            case "redis-sentinel" -> Mode.SENTINEL;
            case "redis-cluster" -> Mode.CLUSTER;
            default -> Mode.STANDALONE;
        };
    }

    /**
     * Returns the name by which an operator finds the connections in {@code CLIENT LIST}. It cannot have spaces or
     * characters outside of ASCII.
     */
    String clientName() {
        return "revtree:" + prefix.replaceAll("[^!-~]", "_");
    }

    private static List<HostPort> hosts(StoreUrl url, Mode mode) {
        List<HostPort> hosts = url.hosts(mode == Mode.SENTINEL ? SENTINEL_PORT : PORT);
        if (mode == Mode.STANDALONE && hosts.size() > 1) {
            throw new InvalidStoreUrlException(url + " names " + hosts.size()
                    + " hosts, but redis:// is for a single server; write redis-sentinel:// or redis-cluster://");
        }
        return hosts;
    }

    private static String prefix(StoreUrl url) {
        String path = url.path();
        String prefix = path.startsWith("/") ? path.substring(1) : path;
        int bytes = Command.utf8(prefix).length;
        if (bytes == 0 || bytes > PREFIX_BYTES_MAX) {
            throw new InvalidStoreUrlException(url + " needs the name of a tree as its path, of 1 to "
                    + PREFIX_BYTES_MAX + " bytes; write " + url.scheme() + "://host:port/NAME");
        }
        return prefix;
    }

    private static int database(StoreUrl url, Mode mode) {
        if (mode == Mode.CLUSTER && url.option("database") != null) {
            throw new InvalidStoreUrlException(
                    "option database of " + url + " is not possible, because a Cluster has only one database; omit it");
        }
        return (int) url.number("database", 0, 0, 1 << 20);
    }

    private static Supplier<RedisLogin> sentinelLogin(StoreUrl url, Mode mode) {
        for (String option : List.of("master", "sentinelUser", "sentinelPassword")) {
            if (mode != Mode.SENTINEL && url.option(option) != null) {
                throw new InvalidStoreUrlException("option " + option + " of " + url
                        + " is only for sentinels; omit it, or write redis-sentinel://");
            }
        }
        return () -> new RedisLogin(emptyAsNull(url.option("sentinelUser")), url.option("sentinelPassword"), 0);
    }

    private static @Nullable TlsSettings tls(StoreUrl url) {
        boolean secure = url.scheme().equals("rediss");
        if (secure && !url.flag("tls", true)) {
            throw new InvalidStoreUrlException(
                    url + " demands TLS with rediss:// and forbids it with tls=false; write redis://, or omit tls");
        }
        if (secure || url.flag("tls", false)) {
            return TlsSettings.of(url);
        }
        TlsSettings.refuseOptions(url, "write rediss:// or add tls=true");
        if (url.option("tlsName") != null) {
            throw new InvalidStoreUrlException(
                    "option tlsName of " + url + " is for TLS; write rediss:// or add tls=true");
        }
        return null;
    }

    private static boolean isJedis(StoreUrl url) {
        String client = url.option("client", "jedis");
        return switch (client) {
            case "lettuce" -> false;
            case "jedis" -> true;
            default ->
                throw new InvalidStoreUrlException(
                        "option client of " + url + " is " + client + "; write jedis or lettuce");
        };
    }

    private static boolean isEvictionChecked(StoreUrl url) {
        String eviction = url.option("eviction");
        if (eviction != null && !eviction.equals("checked")) {
            throw new InvalidStoreUrlException("option eviction of " + url + " is " + eviction
                    + "; write checked if the servers evict no keys, otherwise omit it");
        }
        return eviction != null;
    }

    private static @Nullable String emptyAsNull(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }
}
