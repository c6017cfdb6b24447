package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("While a server cannot answer, a store")
class ReadRetriesTest {

    private static final String REF = "heads/main";

    private static String url(ScriptedServer server, String client) {
        return "redis://127.0.0.1:" + server.port() + "/x?client=" + client;
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({
        "jedis, -LOADING Redis is loading the dataset in memory",
        "lettuce, -LOADING Redis is loading the dataset in memory",
        "jedis, -MASTERDOWN Link with MASTER is down",
        "lettuce, -CLUSTERDOWN The cluster is down",
        "jedis, -BUSY Redis is busy running a script",
    })
    @DisplayName("opens and reads late, instead of failing:")
    void opensAndReadsLate(String client, String refusal) throws IOException {
        AtomicInteger refusals = new AtomicInteger(3);
        ScriptedServer.ReplyScript script =
                (connection, command) -> command.get(0).equals("HGET") && refusals.getAndDecrement() > 0
                        ? refusal + "\r\n"
                        : ScriptedServer.master(command);
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store = KvStores.open(url(server, client))) {
            assertThat(refusals).hasNegativeValue();
            refusals.set(3);
            assertThat(store.readRef(REF)).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("reads again over another connection when one is closed:")
    void readsOverAnotherConnection(String client) throws IOException {
        AtomicInteger closed = new AtomicInteger();
        ScriptedServer[] own = new ScriptedServer[1];
        ScriptedServer.ReplyScript script = (connection, command) -> {
            if (command.contains(REF) && closed.getAndIncrement() < 3) {
                own[0].closeConnections();
            }
            return ScriptedServer.master(command);
        };
        try (ScriptedServer server = new ScriptedServer(script)) {
            own[0] = server;
            try (KvStore store = KvStores.open(url(server, client))) {
                assertThat(store.readRef(REF)).isNull();
                assertThat(closed).hasValue(4);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("leaves a server that has fallen silent, before the time for the read is over:")
    @Tag("ci")
    void leavesASilentServer(String client) throws IOException {
        ScriptedServer.ReplyScript script = (connection, command) -> {
            if (connection == 1 && command.contains(REF)) {
                Thread.currentThread().join(); // never answers
            }
            return ScriptedServer.master(command);
        };
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store = KvStores.open(url(server, client) + "&requestTimeout=8s")) {
            assertThat(store.readRef(REF)).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("gives no moment, which changes nothing that a caller would have to look for:")
    void givesNoMoment(String client) throws IOException {
        ScriptedServer[] own = new ScriptedServer[1];
        ScriptedServer.ReplyScript script = (connection, command) -> {
            if (command.get(0).equals("EVALSHA")) {
                own[0].closeConnections();
            }
            return ScriptedServer.master(command);
        };
        try (ScriptedServer server = new ScriptedServer(script)) {
            own[0] = server;
            try (KvStore store = KvStores.open(url(server, client))) {
                assertThatThrownBy(store::moment).isInstanceOf(StoreUnavailableException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("fails when requestTimeout is over, and the message names the reason:")
    void failsWhenTheTimeIsOver(String client) throws IOException {
        ScriptedServer.ReplyScript script = (connection, command) ->
                command.contains(REF) ? "-LOADING Redis is loading the dataset\r\n" : ScriptedServer.master(command);
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store = KvStores.open(url(server, client) + "&requestTimeout=2s")) {
            assertThatThrownBy(() -> store.readRef(REF))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("127.0.0.1:" + server.port())
                    .hasMessageContaining("loading");
        }
    }
}
