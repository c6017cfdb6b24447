package io.revtree.it.redis;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.it.Clients;
import io.revtree.it.StorePage;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;

/** Tests on a Redis server of their own, which they may harm. Each has its own tree and closes its stores. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before each test
abstract class RedisServerTestBase {

    /** Rights of a user for the tree {@code mine}, from docs/stores/redis.md. */
    static final String[] RIGHTS = StorePage.find("redis", "ACL SETUSER joe on >secret (.*)")
            .replace("inventory", "mine")
            .split(" ");

    private static final int RAW_TIMEOUT_MILLIS = 30_000;

    private final Topology topology;
    private final List<KvStore> opened = new ArrayList<>();
    private Servers servers;

    RedisServerTestBase(Topology topology) {
        this.topology = topology;
    }

    @BeforeAll
    void start() {
        servers = Stand.start(topology);
        assumeFalse(servers.nodes().isEmpty(), "no harm is done to servers that a user named: " + topology.label());
        Clients.load(UrlOptions.with(url(), "client=jedis"));
        Clients.load(UrlOptions.with(url(), "client=lettuce"));
    }

    @AfterAll
    void stop() {
        if (servers != null) {
            servers.close();
        }
    }

    @AfterEach
    void closeStores() {
        opened.forEach(KvStore::close);
        opened.clear();
    }

    final String url() {
        return servers.url("own-" + UUID.randomUUID());
    }

    final List<Server> nodes() {
        return servers.nodes();
    }

    final Server node() {
        return nodes().get(0);
    }

    final KvStore open(String url) {
        KvStore store = KvStores.open(url);
        opened.add(store);
        return store;
    }

    /** Opens a connection without a store. */
    static Jedis raw(Server node) {
        return new Jedis(node.host(), node.port(), RAW_TIMEOUT_MILLIS);
    }

    static void configure(Server node, String setting, String value) {
        try (Jedis raw = raw(node)) {
            raw.configSet(setting, value);
        }
    }
}
