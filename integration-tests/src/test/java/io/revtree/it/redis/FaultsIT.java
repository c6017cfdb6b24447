package io.revtree.it.redis;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.it.Blobs;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.TcpGate;
import io.revtree.it.stand.Topology;
import io.revtree.it.stand.Trace;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

@DisplayName("Redis store, server that fails")
class FaultsIT extends RedisServerTestBase {

    private static final String REF = "heads/main";

    /** Timeout of stores whose reads fail, which they do only when it is over. */
    private static final String SHORT_TIMEOUT = "requestTimeout=2s";

    FaultsIT() {
        super(Topology.REDIS);
    }

    private String address() {
        return node().host() + ":" + node().port();
    }

    private String url(String client) {
        return UrlOptions.with(url(), "client=" + client);
    }

    /** Returns the threads of stores, by their names. */
    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("revtree-redis") || name.startsWith("lettuce"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("an unavailable server is named, and the store continues when it is back, with all its data")
    void aStoreContinuesAfterARestart(String client) {
        KvStore store = open(UrlOptions.with(url(client), SHORT_TIMEOUT));
        Map<BlobId, byte[]> blobs = Blobs.of(0, 3, 1_500);
        assertThat(store.publish(blobs, REF, null, bytes("one"))).isTrue();
        node().kill();
        try {
            Eventually.holds("the store knows that the server is down", () -> isUnavailable(store));
            assertThatThrownBy(() -> store.compareAndSetRef(REF, bytes("one"), bytes("never")))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining(address())
                    .hasMessageContaining("start it");
        } finally {
            node().start();
        }
        Eventually.holds("the store answers again", () -> !isUnavailable(store));
        assertThat(store.readRef(REF)).isEqualTo(bytes("one"));
        assertThat(store.readBlobs(blobs.keySet()).keySet()).isEqualTo(blobs.keySet());
        assertThat(store.publish(Blobs.of(3, 3, 1_500), REF, bytes("one"), bytes("two")))
                .as("the scripts are loaded again")
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a read waits until the server is back")
    void aReadWaitsForARestart(String client) throws Exception {
        KvStore store = open(UrlOptions.with(url(client), "requestTimeout=60s"));
        assertThat(store.compareAndSetRef(REF, null, bytes("one"))).isTrue();
        node().kill();
        CompletableFuture<byte[]> read =
                CompletableFuture.supplyAsync(() -> store.readRef(REF), Thread.ofPlatform()::start);
        node().start();
        assertThat(read.get()).isEqualTo(bytes("one"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("connections that the server has closed because they were idle cause no fault")
    void closedIdleConnectionsCauseNoFault(String client) throws Exception {
        KvStore store = open(url(client));
        assertThat(store.compareAndSetRef(REF, null, bytes("one"))).isTrue();
        readAtTheSameTime(store);
        try (Jedis raw = raw(node())) {
            raw.configSet("timeout", "2");
            Eventually.holds(
                    "no connection of the store is left",
                    () -> !raw.clientList().contains("name=revtree:" + tree(store) + " "));
            raw.configSet("timeout", "0");
        }
        assertThat(store.compareAndSetRef(REF, bytes("one"), bytes("two"))).isTrue();
        readAtTheSameTime(store);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("idle connections that a load balancer has dropped silently fail neither small nor large writes")
    void droppedIdleConnectionsCauseNoFault(String client) throws Exception {
        try (TcpGate balancer = new TcpGate(node().port());
                KvStore store = open(url(client).replace(address(), "127.0.0.1:" + balancer.port()))) {
            assertThat(store.publish(Blobs.of(0, 3_000, 1_500), REF, null, bytes("one")))
                    .isTrue();
            dropWhenIdle(balancer);
            assertThat(store.publish(Blobs.of(3_000, 3_000, 1_500), REF, bytes("one"), bytes("two")))
                    .isTrue();
            dropWhenIdle(balancer);
            assertThat(store.compareAndSetRef(REF, bytes("two"), bytes("three")))
                    .isTrue();
        }
    }

    private static void dropWhenIdle(TcpGate balancer) throws InterruptedException {
        Thread.sleep(1_100); // a connection counts as idle after a second
        balancer.forgetConnections();
    }

    private static void readAtTheSameTime(KvStore store) throws Exception {
        List<CompletableFuture<byte[]>> reads = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            reads.add(CompletableFuture.supplyAsync(() -> store.readRef(REF), task -> new Thread(task).start()));
        }
        for (CompletableFuture<byte[]> read : reads) {
            assertThat(read.get()).isNotNull();
        }
    }

    private static boolean isUnavailable(KvStore store) {
        try {
            store.readRef(REF);
            return false;
        } catch (StoreUnavailableException e) {
            return true;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("scripts are loaded again when the server has lost them")
    void scriptsAreLoadedAgainWhenTheServerForgotThem(String client) {
        KvStore store = open(url(client));
        flushScripts();
        store.writeBlobs(Blobs.of(0, 50_000, 10));
        flushScripts();
        StoreMoment moment = store.moment();
        flushScripts();
        assertThat(store.publish(Blobs.of(0, 10, 10), REF, null, bytes("one"))).isTrue();
        flushScripts();
        store.deleteBlobs(Blobs.of(0, 50_000, 1).keySet(), moment);
        try (Stream<BlobId> left = store.scanBlobs()) {
            assertThat(left.distinct().toList())
                    .containsExactlyInAnyOrderElementsOf(Blobs.of(0, 10, 1).keySet());
        }
    }

    private void flushScripts() {
        try (Jedis raw = raw(node())) {
            raw.scriptFlush();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a publish whose answer was lost has an unknown outcome, and a later read tells the result")
    void aPublishWhoseAnswerWasLostHasAnUnknownOutcome(String client) {
        try (TcpGate network = new TcpGate(node().port());
                KvStore store = open(UrlOptions.with(url(client), SHORT_TIMEOUT)
                        .replace(address(), "127.0.0.1:" + network.port()))) {
            assertThat(store.publish(Blobs.of(0, 3, 1_500), REF, null, bytes("one")))
                    .isTrue();
            network.shut();
            assertThatThrownBy(() -> store.publish(Blobs.of(3, 3, 1_500), REF, bytes("one"), bytes("two")))
                    .isInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining("127.0.0.1:" + network.port())
                    .hasMessageContaining("requestTimeout");
            assertThatThrownBy(() -> store.readRef(REF)).isInstanceOf(StoreUnavailableException.class);
            network.open();
            Eventually.holds("the late publish has landed", () -> holds(store, "two"));
            assertThat(store.readBlobs(Blobs.of(3, 3, 1).keySet())).hasSize(3);
            try (Jedis raw = raw(node())) {
                assertThat(raw.hget("{" + tree(store) + "}:meta", "moves"))
                        .as("number of moves of the ref")
                        .isEqualTo("2");
            }
            assertThat(store.compareAndSetRef(REF, bytes("one"), bytes("three")))
                    .isFalse();
            assertThat(store.compareAndSetRef(REF, bytes("two"), bytes("three")))
                    .isTrue();
        }
    }

    private static String tree(KvStore store) {
        String url = store.toString();
        return url.substring(url.lastIndexOf('/') + 1, url.indexOf('?'));
    }

    private static boolean holds(KvStore store, String value) {
        try {
            return Arrays.equals(store.readRef(REF), bytes(value));
        } catch (StoreUnavailableException e) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("with a full memory, no ref moves and no blob is written")
    void aRefDoesNotMoveIfMemoryIsFull(String client) {
        KvStore store = open(url(client));
        assertThat(store.publish(Blobs.of(0, 1, 100), REF, null, bytes("one"))).isTrue();
        configure(node(), "maxmemory", "1");
        try {
            assertThatThrownBy(() -> store.publish(Blobs.of(1, 3, 1_500), REF, bytes("one"), bytes("two")))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining(address())
                    .hasMessageContaining("raise maxmemory");
            assertThatThrownBy(() -> store.publish(Blobs.of(1, 3_000, 1_500), REF, bytes("one"), bytes("two")))
                    .isInstanceOf(StoreUnavailableException.class);
            assertThat(store.readRef(REF)).isEqualTo(bytes("one"));
            assertThat(store.readBlobs(Blobs.of(1, 3_000, 1).keySet())).isEmpty();
        } finally {
            configure(node(), "maxmemory", "0");
        }
        assertThat(store.publish(Blobs.of(1, 3, 1_500), REF, bytes("one"), bytes("two")))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("with too few replicas, no ref moves and no blob is written, but reads work")
    void aRefDoesNotMoveWithoutReplicas(String client) {
        KvStore store = open(url(client));
        assertThat(store.publish(Blobs.of(0, 1, 100), REF, null, bytes("one"))).isTrue();
        configure(node(), "min-replicas-to-write", "1");
        try {
            List<ThrowingCallable> writes = List.of(
                    () -> store.publish(Blobs.of(1, 3, 1_500), REF, bytes("one"), bytes("two")),
                    () -> store.compareAndSetRef(REF, bytes("one"), bytes("two")),
                    () -> store.writeBlobs(Blobs.of(1, 3, 1_500)));
            for (ThrowingCallable write : writes) {
                assertThatThrownBy(write)
                        .isInstanceOf(StoreUnavailableException.class)
                        .hasMessageContaining(address())
                        .hasMessageContaining("too few replicas for its min-replicas-to-write; start them");
            }
            assertThat(store.readRef(REF)).isEqualTo(bytes("one"));
            assertThat(store.readBlobs(Blobs.of(0, 4, 1).keySet())).hasSize(1);
        } finally {
            configure(node(), "min-replicas-to-write", "0");
        }
        assertThat(store.publish(Blobs.of(1, 3, 1_500), REF, bytes("one"), bytes("two")))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"allkeys-lru", "allkeys-lfu", "allkeys-random"})
    @DisplayName("a server that evicts keys is refused")
    void aServerThatEvictsKeysIsRefused(String policy) {
        configure(node(), "maxmemory-policy", policy);
        try {
            assertThatThrownBy(() -> open(url("lettuce")))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(address())
                    .hasMessageContaining(policy)
                    .hasMessageContaining("noeviction");
        } finally {
            configure(node(), "maxmemory-policy", "noeviction");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName(
            "the eviction policy is read from INFO where CONFIG is forbidden, and the server is refused where both are")
    void theEvictionPolicyIsReadAsRightsAllow(String client) {
        try (Jedis raw = raw(node())) {
            raw.aclSetUser("mayinfo", "on", ">geheim", "~*", "&*", "+@all", "-@dangerous", "-config", "+info");
            raw.aclSetUser("maynot", "on", ">geheim", "~*", "&*", "+@all", "-@dangerous");
            open(url(client).replace("//", "//mayinfo:geheim@")).readRef(REF);
            raw.configSet("maxmemory-policy", "allkeys-lru");
            assertThatThrownBy(() -> open(url(client).replace("//", "//mayinfo:geheim@")))
                    .hasMessageContaining("allkeys-lru");
            assertThatThrownBy(() -> open(url(client).replace("//", "//maynot:geheim@")))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("+info")
                    .hasMessageNotContaining("geheim");
        } finally {
            configure(node(), "maxmemory-policy", "noeviction");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a wrong password is reported as such, without showing it")
    void aWrongPasswordIsReportedAsSuch(String client) {
        assertThatThrownBy(() -> open(url(client).replace("//", "//nobody:falsch@")))
                .isInstanceOf(StoreException.class)
                .isNotInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining(address())
                .hasMessageContaining("password")
                .hasMessageNotContaining("nobody")
                .hasStackTraceContaining("Faults")
                .satisfies(e -> assertThat(Trace.of(e)).doesNotContain("falsch", "nobody"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("keys that a user may not access are named, and a user with exactly the documented keys works")
    void keysThatAUserMayNotAccessAreNamed(String client) {
        try (Jedis raw = raw(node())) {
            raw.aclSetUser("mine", "on", ">geheim", "~{mine}*", "&{mine}*", "+@all", "-@admin", "-@dangerous", "+info");
        }
        String mine = "redis://mine:geheim@" + address() + "/mine?client=" + client;
        KvStore store = open(mine);
        byte[] held = store.readRef(REF);
        assertThat(store.publish(Blobs.of(0, 3, 100), REF, held, bytes("mine"))).isTrue();
        assertThat(store.readBlobs(Blobs.of(0, 3, 100).keySet())).hasSize(3);
        assertThatThrownBy(() -> open(mine.replace("/mine?", "/yours?")))
                .isInstanceOf(StoreException.class)
                .isNotInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("~{yours}*")
                .hasMessageNotContaining("geheim");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("an oversized value is reported as such, and the store continues")
    void anOversizedValueIsReportedAsSuch(String client) {
        KvStore store = open(url(client));
        configure(node(), "proto-max-bulk-len", "1mb");
        try {
            assertThatThrownBy(() -> store.writeBlobs(Blobs.of(0, 1, 3 << 20)))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(address())
                    .as("the message, also if the server's answer is lost when it closes the connection")
                    .hasMessageContaining("proto-max-bulk-len");
        } finally {
            configure(node(), "proto-max-bulk-len", "512mb");
        }
        Eventually.holds("the store continues", () -> !isUnavailable(store));
        store.writeBlobs(Blobs.of(0, 1, 3 << 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a write on too few replicas has an unknown outcome")
    void aWriteWithoutEnoughAcknowledgementsHasAnUnknownOutcome(String client) {
        KvStore store = open(UrlOptions.with(UrlOptions.with(url(client), "ack=replica:1"), "requestTimeout=6s"));
        assertThatThrownBy(() -> store.publish(Blobs.of(0, 1, 100), REF, null, bytes("one")))
                .isInstanceOf(UnacknowledgedWriteException.class)
                .hasMessageContaining("ack=replica:1");
        assertThat(store.readRef(REF)).isEqualTo(bytes("one"));
        assertThat(store.compareAndSetRef(REF, null, bytes("two")))
                .as("a call that wrote nothing needs no acknowledgement")
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("the store waits for the append-only file, or reports at once that the server does not support it")
    void aWriteWaitsForTheAppendOnlyFileOrTheServerIsRefused(String client) {
        String url = UrlOptions.with(url(client), "ack=aof:1");
        try (Jedis raw = raw(node())) {
            if (raw.info("server").contains("redis_version:7.0.")) {
                assertThatThrownBy(() -> open(url))
                        .isInstanceOf(StoreException.class)
                        .hasMessageContaining("ack=aof:1")
                        .hasMessageContaining("7.2");
            } else {
                assertThat(open(url).publish(Blobs.of(0, 1, 100), REF, null, bytes("one")))
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("writes to a replica are refused, and continue when it is a master again")
    void writesToAReplicaAreRefused(String client) {
        String url = UrlOptions.with(url(client), SHORT_TIMEOUT);
        KvStore store = open(url);
        assertThat(store.compareAndSetRef(REF, null, bytes("one"))).isTrue();
        try (Jedis raw = raw(node())) {
            raw.replicaof("127.0.0.1", 1);
            assertThatThrownBy(() -> store.publish(Blobs.of(0, 1, 100), REF, bytes("one"), bytes("two")))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining(address())
                    .hasMessageContaining("is a replica; wait")
                    .hasMessageContaining("name the master in the URL");
            assertThatThrownBy(() -> open(url)).hasMessageContaining("replica");
            raw.replicaofNoOne();
        }
        assertThat(store.publish(Blobs.of(0, 1, 100), REF, bytes("one"), bytes("two")))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("answers of a server that has become a replica are refused, even on open connections")
    void answersOfAReplicaAreRefused(String client) {
        KvStore store = open(UrlOptions.with(url(client), SHORT_TIMEOUT));
        Map<BlobId, byte[]> blobs = Blobs.of(0, 3, 100);
        assertThat(store.publish(blobs, REF, null, bytes("one"))).isTrue();
        List<ThrowingCallable> calls = List.of(
                () -> store.readRef(REF),
                () -> store.listRefs(""),
                () -> store.readBlobs(blobs.keySet()),
                () -> store.scanBlobs().forEach(id -> {}),
                () -> store.compareAndSetRef(REF, bytes("other"), bytes("two")),
                () -> store.compareAndSetRef(REF, bytes("one"), bytes("one")),
                () -> store.deleteBlobs(blobs.keySet(), new StoreMoment(1)));
        try (Jedis raw = raw(node())) {
            for (ThrowingCallable call : calls) {
                assertThat(store.readRef(REF)).isEqualTo(bytes("one"));
                raw.replicaof("127.0.0.1", 1);
                try {
                    assertThatThrownBy(call)
                            .isInstanceOf(StoreUnavailableException.class)
                            .hasMessageContaining(address())
                            .hasMessageContaining("is a replica")
                            .hasMessageContaining("name the master in the URL");
                } finally {
                    raw.replicaofNoOne();
                }
            }
        }
        assertThat(store.compareAndSetRef(REF, bytes("other"), bytes("two"))).isFalse();
        assertThat(store.compareAndSetRef(REF, bytes("one"), bytes("two"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("hints continue after every connection was cut, and include earlier moves")
    void hintsContinueAfterConnectionsWereCut(String client) {
        String url = UrlOptions.with(url(client), "pollInterval=50ms");
        KvStore store = open(url);
        KvStore other = open(url);
        AtomicInteger hints = new AtomicInteger();
        try (RefSubscription registration = store.watchRefs("heads/", hint -> hints.incrementAndGet())) {
            assertThat(registration).isNotNull();
            byte[] held = null;
            for (int i = 0; i < 5; i++) {
                try (Jedis raw = raw(node())) {
                    raw.sendCommand(() -> bytes("CLIENT"), "KILL", "TYPE", "pubsub");
                    raw.sendCommand(() -> bytes("CLIENT"), "KILL", "TYPE", "normal");
                }
                Eventually.holds("the writer is connected again", () -> !isUnavailable(other));
                int before = hints.get();
                byte[] next = bytes("at " + i);
                assertThat(other.compareAndSetRef(REF, held, next)).isTrue();
                held = next;
                Eventually.holds("a hint comes", () -> hints.get() > before);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("close leaves no thread behind, even if the server is gone or paused")
    void closingTheStoreEndsItsThreads(String client) {
        for (Runnable[] harm :
                List.of(new Runnable[] {node()::kill, node()::start}, new Runnable[] {node()::pause, node()::resume})) {
            KvStore store = open(UrlOptions.with(url(client), "pollInterval=20ms"));
            store.watchRefs("", hint -> {});
            harm[0].run();
            try {
                long begun = System.nanoTime();
                store.close();
                assertThat(System.nanoTime() - begun).isLessThan(5_000_000_000L);
                Eventually.holds(
                        "no thread of the store is left", () -> threads().isEmpty());
            } finally {
                harm[1].run();
            }
        }
    }
}
