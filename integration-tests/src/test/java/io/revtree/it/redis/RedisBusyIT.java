package io.revtree.it.redis;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.it.BusyTree;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TlsFront;
import io.revtree.it.stand.Topology;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

@DisplayName("Redis store, readers and writers at work")
@Tag("full")
class RedisBusyIT {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName(
            "reads come late but none fails when a replica takes over behind the same address, idle connections are"
                    + " closed, and certificates and a password are replaced")
    void noReadFails(String client) throws Exception {
        try (Servers first = Stand.start(Topology.REDIS);
                Servers second = Stand.start(Topology.REDIS)) {
            assumeFalse(first.nodes().isEmpty(), "the servers are the user's own, and no harm is done to them");
            Server master = first.nodes().get(0);
            Server replica = second.nodes().get(0);
            Path file = folder.resolve("password");
            try (Jedis raw = RedisServerTestBase.raw(replica)) {
                raw.replicaof(master.host(), master.port());
                Eventually.holds(
                        "the replica follows", () -> raw.info("replication").contains("master_link_status:up"));
            }
            setPassword(List.of(master, replica), file, "first");
            String url = first.url("busy-" + UUID.randomUUID()).replace("://", "://app:${file:" + file + "}@");
            try (TlsFront front = new TlsFront(first.nodes());
                    BusyTree tree = new BusyTree(UrlOptions.with(front.through(url, "rediss"), "client=" + client))) {
                tree.awaitProgress("the start");
                failOver(master, replica);
                front.redirect(master, replica);
                tree.awaitProgress("the failover");
                front.renewCertificates(() -> tree.awaitProgress("the new certificates"));
                tree.awaitProgress("the renewal of certificates");
                setPassword(List.of(replica), file, "second");
                tree.awaitProgress("the change of the password");
                tree.check();
            }
        }
    }

    /** Changes the password in the servers, ends all connections, and then changes the file. */
    private static void setPassword(List<Server> servers, Path file, String password) throws Exception {
        for (Server server : servers) {
            try (Jedis raw = RedisServerTestBase.raw(server)) {
                raw.aclSetUser("app", "on", "resetpass", ">" + password, "~*", "&*", "+@all");
                raw.sendCommand(() -> "CLIENT".getBytes(StandardCharsets.US_ASCII), "KILL", "USER", "app");
            }
        }
        Files.writeString(file, password);
    }

    /** Lets the replica take over without a loss. The old master keeps its connections, and continues to answer. */
    private static void failOver(Server master, Server replica) {
        try (Jedis raw = RedisServerTestBase.raw(master);
                Jedis next = RedisServerTestBase.raw(replica)) {
            raw.sendCommand(() -> "FAILOVER".getBytes(StandardCharsets.US_ASCII));
            Eventually.holds(
                    "the replica is the master", () -> next.info("replication").contains("role:master"));
        }
    }
}
