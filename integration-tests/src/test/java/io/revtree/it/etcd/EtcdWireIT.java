package io.revtree.it.etcd;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.it.Blobs;
import io.revtree.it.Clients;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TcpRecorder;
import io.revtree.it.stand.Topology;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import io.revtree.store.UnknownOutcomeException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("etcd store, faulty connection")
class EtcdWireIT {

    private static final String REF = "heads/main";

    private final String tree = UUID.randomUUID().toString();
    private final String url = Stand.shared(Topology.ETCD).url(tree);
    private final TcpRecorder wire =
            new TcpRecorder(StoreUrl.parse(url).hosts(2379).get(0).port());
    private final Gateway gateway = Gateway.of(url);

    @SuppressWarnings("NullAway.Init") // set before each test
    private KvStore store;

    @SuppressWarnings("NullAway.Init") // set before each test
    private KvStore beside;

    @BeforeEach
    void open() {
        Clients.load(url);
        store = KvStores.open("etcd://" + wire.end() + "/" + tree + "?requestTimeout=5s&connectTimeout=5s");
        beside = KvStores.open(url);
    }

    @AfterEach
    void close() {
        store.close();
        beside.close();
        wire.close();
    }

    @Test
    @DisplayName("a publish whose answer was lost is sent once, and a later read tells the result")
    void aRequestWhoseAnswerWasLostHasAnUnknownOutcome() {
        Map<BlobId, byte[]> blobs = Blobs.of(0, 6, 1_000);
        wire.loseAnswers();
        assertThatThrownBy(() -> store.publish(blobs, REF, null, bytes("one")))
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining(wire.end());
        Eventually.holds("the publish has landed", () -> beside.readRef(REF) != null);
        wire.cut();
        wire.mend();
        Eventually.holds("the store is connected again", () -> store.readRef(REF) != null);
        assertThat(store.readRef(REF)).isEqualTo(bytes("one"));
        assertThat(store.readBlobs(blobs.keySet()).keySet()).isEqualTo(blobs.keySet());
        assertThat(gateway.below(tree + "//"))
                .as("one transaction wrote each key")
                .hasSize(7)
                .allSatisfy(entry -> assertThat(entry.version()).isEqualTo(1));
        assertThat(store.compareAndSetRef(REF, null, bytes("two"))).isFalse();
        assertThat(store.compareAndSetRef(REF, bytes("one"), bytes("two"))).isTrue();
    }

    @Test
    @DisplayName(
            "a request that cannot be sent was not carried out, and the store continues when the connection is back")
    void aRequestThatCannotBeSentWasNotCarriedOut() {
        wire.cut();
        Eventually.holds("the store notices the cut", () -> {
            try {
                store.compareAndSetRef("heads/other", null, bytes("one"));
                return false;
            } catch (StoreUnavailableException e) {
                return true;
            }
        });
        assertThatThrownBy(() -> store.compareAndSetRef(REF, null, bytes("one")))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining(wire.end());
        wire.mend();
        Eventually.holds("the store uses the new connection", () -> {
            try {
                return store.compareAndSetRef(REF, null, bytes("one"));
            } catch (StoreUnavailableException e) {
                return false; // from an earlier attempt to connect
            }
        });
    }

    @Test
    @DisplayName("refs that moved while the connection was cut give hints")
    void changesDuringAnInterruptionGiveHints() {
        Set<String> heard = ConcurrentHashMap.newKeySet();
        store.watchRefs("heads/", heard::add);
        beside.compareAndSetRef("heads/a", null, bytes("one"));
        Eventually.holds("a hint of the first move comes", () -> heard.contains("heads/a"));
        wire.cut();
        beside.compareAndSetRef("heads/b", null, bytes("one"));
        beside.compareAndSetRef("tags/c", null, bytes("one"));
        assertThat(heard).containsExactly("heads/a");
        wire.mend();
        Eventually.holds("a hint of the move during the cut comes", () -> heard.contains("heads/b"));
        beside.compareAndSetRef("heads/d", null, bytes("one"));
        Eventually.holds("hints of later moves come", () -> heard.contains("heads/d"));
        assertThat(heard).containsOnly("heads/a", "heads/b", "heads/d");
    }

    @Test
    @DisplayName("after a compaction, all refs count as moved")
    void aCompactionGivesAHintForAllRefs() {
        Set<String> heard = ConcurrentHashMap.newKeySet();
        store.watchRefs("heads/", heard::add);
        beside.compareAndSetRef("heads/a", null, bytes("one"));
        Eventually.holds("a hint of the first move comes", () -> heard.contains("heads/a"));
        wire.cut();
        beside.compareAndSetRef("heads/b", null, bytes("one"));
        beside.compareAndSetRef("heads/b", bytes("one"), null);
        beside.compareAndSetRef("heads/c", null, bytes("one"));
        gateway.compact();
        assertThat(heard).containsExactly("heads/a");
        wire.mend();
        Eventually.holds("hints of all refs come", () -> heard.contains("heads/"));
        beside.compareAndSetRef("heads/d", null, bytes("one"));
        Eventually.holds("hints of later moves come", () -> heard.contains("heads/d"));
    }

    @Test
    @DisplayName("close does not wait for an answer or a watch")
    void closingTheStoreIsQuick() {
        store.watchRefs("", hint -> {});
        wire.loseAnswers();
        Thread caller = new Thread(() -> assertThatThrownBy(() -> store.compareAndSetRef(REF, null, bytes("one")))
                .isInstanceOf(UnknownOutcomeException.class));
        caller.start();
        Eventually.holds("the move is under way", () -> beside.readRef(REF) != null);
        long begun = System.nanoTime();
        store.close();
        assertThat(System.nanoTime() - begun).isLessThan(4_000_000_000L);
        Eventually.holds("the caller has an answer", () -> !caller.isAlive());
    }
}
