package io.revtree.store.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A tree in Consul")
class KeyLayoutTest {

    private static final byte[] VALUE = {1};
    private static final String NOTHING = "{\"Results\":[],\"Errors\":null}";

    private ScriptedServer server;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private KvStore open() {
        return KvStores.open("consul://127.0.0.1:" + server.port() + "/t");
    }

    private static boolean isTransaction(HttpExchange request) {
        return request.getRequestURI().getPath().equals("/v1/txn");
    }

    @Test
    @DisplayName("of release 0.1 keeps its keys, also as an unfinished copy without meta")
    @Tag("ci")
    void ofRelease01KeepsItsKeys() {
        for (String ref : List.of("meta", "copying")) {
            server.script(request -> ScriptedServer.answerWithKey(request, "t/~refs/" + ref, VALUE));
            try (KvStore store = open()) {
                server.asked().clear();
                store.readRef("heads/main");
                store.writeBlobs(Map.of(BlobId.of(1, 2, 3, 4), VALUE));
                assertThat(server.asked()).hasSize(2);
                assertThat(server.asked().get(0)).contains("/v1/kv/t/~refs/heads/main");
                assertThat(server.asked().get(1)).contains("\"t/~blobs/00/").doesNotContain(",blobs");
            }
        }
    }

    @Test
    @DisplayName("with the guard has the keys that every version of Consul accepts")
    void withTheGuardHasNewKeys() {
        try (KvStore store = open()) {
            server.asked().clear();
            store.readRef("heads/main");
            store.writeBlobs(Map.of(BlobId.of(1, 2, 3, 4), VALUE));
            assertThat(server.asked()).hasSize(2);
            assertThat(server.asked().get(0)).contains("/v1/kv/t/,refs/heads/main");
            assertThat(server.asked().get(1)).contains("\"t/,blobs/00/").doesNotContain("~");
        }
    }

    @Test
    @DisplayName("gets the guard before anything else is written")
    void getsTheGuardFirst() {
        AtomicBoolean begun = new AtomicBoolean();
        server.script(request -> {
            String asked = server.asked().get(server.asked().size() - 1);
            begun.compareAndSet(false, asked.contains("\"cas\",\"Key\":\"t/~refs/meta\",\"Index\":0"));
            if (begun.get() || !isTransaction(request)) {
                ScriptedServer.answerWithGuard(request);
            } else {
                assertThat(asked).contains("get-tree");
                ScriptedServer.answer(request, 200, NOTHING);
            }
        });
        try (KvStore store = open()) {
            assertThat(store.readRef("heads/main")).isNull();
            assertThat(begun).as("reading begins no tree").isFalse();
            store.writeBlobs(Map.of(BlobId.of(1, 2, 3, 4), VALUE));
            assertThat(begun).isTrue();
        }
    }

    @Test
    @DisplayName("that release 0.1 creates at the same moment keeps the keys of release 0.1")
    void thatRelease01CreatesAtTheSameMoment() {
        AtomicBoolean begun = new AtomicBoolean();
        server.script(request -> {
            String asked = server.asked().get(server.asked().size() - 1);
            if (asked.contains("\"cas\"")) {
                begun.set(true); // by the other program
                ScriptedServer.answer(request, 409, "{\"Results\":null,\"Errors\":[{\"What\":\"index is stale\"}]}");
            } else if (begun.get() || !isTransaction(request)) {
                ScriptedServer.answerWithKey(request, "t/~refs/meta", VALUE);
            } else {
                ScriptedServer.answer(request, 200, NOTHING);
            }
        });
        try (KvStore store = open()) {
            store.writeBlobs(Map.of(BlobId.of(1, 2, 3, 4), VALUE));
            assertThat(server.asked().get(server.asked().size() - 1)).contains("\"t/~blobs/00/");
        }
    }

    @Test
    @DisplayName("is not written to while it is unknown whether the guard was created")
    void isNotWrittenToWithoutTheGuard() {
        server.script(request -> {
            if (server.asked().get(server.asked().size() - 1).contains("\"cas\"")) {
                request.close();
            } else {
                ScriptedServer.answer(
                        request, isTransaction(request) ? 200 : 404, isTransaction(request) ? NOTHING : "");
            }
        });
        try (KvStore store = open()) {
            assertThatThrownBy(() -> store.compareAndSetRef("r", null, VALUE))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("nothing was written");
        }
    }

    @Test
    @DisplayName("of release 0.1 is refused for good, with advice, by a Consul that refuses its keys")
    void isRefusedWithAdvice() {
        server.script(request -> {
            if (isTransaction(request)) {
                ScriptedServer.answerWithKey(request, "t/~refs/meta", VALUE);
            } else {
                ScriptedServer.answer(
                        request,
                        500,
                        "invalid key name, keys should respect the \"^[a-zA-Z0-9,_./\\\\-?&=]+$\" format");
            }
        });
        assertThatThrownBy(this::open)
                .isExactlyInstanceOf(StoreException.class)
                .message()
                .contains("release 0.1", "disable_http_unprintable_char_filter", "revtree copy");
    }
}
