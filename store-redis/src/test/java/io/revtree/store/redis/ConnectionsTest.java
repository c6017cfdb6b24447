package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The connections of a store")
class ConnectionsTest {

    private static final String REF = "heads/main";

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("have the name of the tree, so that an operator finds them:")
    void haveTheNameOfTheTree(String client) throws IOException {
        Set<String> names = ConcurrentHashMap.newKeySet();
        ScriptedServer.ReplyScript script = (connection, command) -> {
            int name = command.indexOf("SETNAME");
            if (name >= 0) {
                names.add(command.get(name + 1));
            }
            return ScriptedServer.master(command);
        };
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store =
                        KvStores.open("redis://127.0.0.1:" + server.port() + "/site%20a/caf%C3%A9?client=" + client)) {
            assertThat(store.readRef(REF)).isNull();
            assertThat(names).containsExactly("revtree:site_a/caf_");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("log in as the user of the URL, who may need no password:")
    void logInWithoutAPassword(String client) throws IOException {
        Set<List<String>> logins = ConcurrentHashMap.newKeySet();
        ScriptedServer.ReplyScript script = (connection, command) -> {
            int login = command.indexOf("AUTH"); // the command itself, or an argument of HELLO
            if (login >= 0) {
                logins.add(List.copyOf(command.subList(login + 1, login + 3)));
            }
            return ScriptedServer.master(command);
        };
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store = KvStores.open("redis://joe@127.0.0.1:" + server.port() + "/x?client=" + client)) {
            assertThat(store.readRef(REF)).isNull();
            assertThat(logins).containsExactly(List.of("joe", ""));
        }
    }

    @Test
    @DisplayName("are no more than the URL allows, and other calls wait")
    void areLimited() throws Exception {
        CountDownLatch twoAreBusy = new CountDownLatch(2);
        CountDownLatch answers = new CountDownLatch(1);
        ScriptedServer.ReplyScript script = (connection, command) -> {
            if (command.contains(REF)) {
                twoAreBusy.countDown();
                answers.await();
            }
            return ScriptedServer.master(command);
        };
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store = KvStores.open("redis://127.0.0.1:" + server.port() + "/x?connections=2")) {
            List<CompletableFuture<byte[]>> reads = IntStream.range(0, 8)
                    .mapToObj(i ->
                            CompletableFuture.supplyAsync(() -> store.readRef(REF), task -> new Thread(task).start()))
                    .toList();
            assertThat(twoAreBusy.await(1, TimeUnit.MINUTES)).isTrue();
            answers.countDown();
            for (CompletableFuture<byte[]> read : reads) {
                assertThat(read.get()).isNull();
            }
            assertThat(server.connections()).isEqualTo(2);
        }
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"jedis, lost", "lettuce, lost", "jedis, closed", "lettuce, closed"})
    @Timeout(60)
    @SuppressWarnings("try") // the store is closed early
    @DisplayName("end without an interrupt for the threads that wait for one:")
    void interruptNoThread(String client, String end) throws Exception {
        CountDownLatch busy = new CountDownLatch(1);
        AtomicBoolean lost = new AtomicBoolean();
        ScriptedServer.ReplyScript script = (connection, command) -> {
            if (command.contains("heads/first")) {
                busy.countDown();
                Thread.currentThread().join(); // never answers
            }
            if (command.contains("heads/lost") && lost.compareAndSet(false, true)) {
                throw new IOException("the server closes the connection");
            }
            return command.get(0).equals("WAIT") ? ":1\r\n" : ScriptedServer.master(command);
        };
        String options = "/x?connections=1&connectTimeout=1m&ack=replica:1&client=" + client;
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store = KvStores.open("redis://127.0.0.1:" + server.port() + options)) {
            Thread first = new Thread(() -> write(store, "heads/first"));
            first.start();
            assertThat(busy.await(1, TimeUnit.MINUTES)).isTrue();
            AtomicBoolean interrupted = new AtomicBoolean();
            Thread second = new Thread(() -> {
                write(store, "heads/second");
                interrupted.set(Thread.currentThread().isInterrupted());
            });
            second.start();
            while (second.getState() != Thread.State.TIMED_WAITING) { // for a connection
                assertThat(second.isAlive()).isTrue();
                Thread.onSpinWait();
            }
            if (end.equals("closed")) {
                store.close();
            } else if (client.equals("jedis")) {
                server.closeConnections();
            } else {
                assertThat(store.readRef("heads/lost")).isNull(); // over the connection that all threads share
            }
            second.join();
            assertThat(interrupted).isFalse();
            server.closeConnections();
            first.join();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("hold up no thread if the store is closed while one is being opened:")
    @Tag("ci")
    void endWhileTheyAreOpened(String client) throws IOException {
        try (ScriptedServer server = new ScriptedServer((connection, command) -> ScriptedServer.master(command))) {
            String url =
                    "redis://127.0.0.1:" + server.port() + "/x?connectTimeout=1m&requestTimeout=1m&client=" + client;
            for (int round = 0; round < 100; round++) {
                try (KvStore store = KvStores.open(url)) {
                    store.watchRefs("", hint -> {}); // connects in a thread of the store
                    for (int read = 0; read < round % 4; read++) { // lets that thread get further
                        assertThat(store.readRef(REF)).isNull();
                    }
                }
                assertThat(Thread.getAllStackTraces())
                        .allSatisfy((thread, stack) -> assertThat(thread.getName())
                                .as(() -> Arrays.toString(stack))
                                .isNotEqualTo("revtree-redis-watch"));
            }
        }
    }

    private static void write(KvStore store, String ref) {
        try {
            store.compareAndSetRef(ref, null, new byte[] {1});
        } catch (StoreException e) {
            // The store may be closed, or the answer lost.
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("include a new one for hints, if refs move and the present one tells nothing:")
    void areRenewedForHints(String client) throws Exception {
        AtomicInteger moves = new AtomicInteger();
        BlockingQueue<Integer> subscribed = new LinkedBlockingQueue<>();
        ScriptedServer.ReplyScript script = (connection, command) -> {
            if (command.get(0).equals("SUBSCRIBE")) {
                subscribed.add(connection);
            }
            return command.contains("moves")
                    ? ScriptedServer.text(String.valueOf(moves.get()))
                    : ScriptedServer.master(command);
        };
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store =
                        KvStores.open("redis://127.0.0.1:" + server.port() + "/x?pollInterval=10ms&client=" + client)) {
            BlockingQueue<String> hints = new LinkedBlockingQueue<>();
            RefSubscription registration = store.watchRefs("heads/", hints::add);
            assertThat(hints.poll(1, TimeUnit.MINUTES)).isEqualTo("heads/");
            Integer first = subscribed.take();
            moves.incrementAndGet();
            assertThat(hints.poll(1, TimeUnit.MINUTES)).isEqualTo("heads/");
            assertThat(subscribed.poll(1, TimeUnit.MINUTES)).isNotNull().isNotEqualTo(first);
            registration.close();
        }
    }
}
