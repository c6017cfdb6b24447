package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("If the password of a server changes, a store")
class RotatedPasswordTest {

    private static final String REF = "heads/main";

    private volatile String password = "first";
    private final CountDownLatch refused = new CountDownLatch(1);

    private String answer(List<String> command) {
        int login = command.indexOf("AUTH"); // the command itself, or an argument of HELLO
        if (login >= 0 && !command.get(login + 2).equals(password)) {
            refused.countDown();
            return "-WRONGPASS invalid username-password pair or user is disabled.\r\n";
        }
        return ScriptedServer.master(command);
    }

    private static String url(ScriptedServer server, Path file, String client) {
        return "redis://app:${file:" + file + "}@127.0.0.1:" + server.port() + "/x?client=" + client;
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("reads the new one from its file, even if the file changes later than the server:")
    void readsTheNewPassword(String client, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("password"), password + "\n");
        try (ScriptedServer server = new ScriptedServer((connection, command) -> answer(command));
                KvStore store = KvStores.open(url(server, file, client))) {
            password = "second";
            server.closeConnections();
            CompletableFuture<byte[]> read =
                    CompletableFuture.supplyAsync(() -> store.readRef(REF), Thread.ofPlatform()::start);
            assertThat(refused.await(1, TimeUnit.MINUTES)).isTrue();
            Files.writeString(file, password);
            assertThat(read.get()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("says that trying again may help, if only a further connection is refused:")
    @Tag("ci")
    void aFurtherConnectionIsRefusedForAWhile(String client, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("password"), password);
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        ScriptedServer.ReplyScript script = (connection, command) -> {
            if (command.contains("heads/busy")) {
                busy.countDown();
                end.await();
            }
            return command.get(0).equals("WAIT") ? ":1\r\n" : answer(command);
        };
        try (ScriptedServer server = new ScriptedServer(script);
                KvStore store = KvStores.open(url(server, file, client) + "&ack=replica:1")) {
            CompletableFuture<byte[]> read =
                    CompletableFuture.supplyAsync(() -> store.readRef("heads/busy"), Thread.ofPlatform()::start);
            assertThat(busy.await(1, TimeUnit.MINUTES)).isTrue();
            password = "second";
            assertThatThrownBy(() -> store.compareAndSetRef(REF, null, new byte[] {1}))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("refuses the user or the password");
            end.countDown();
            assertThat(read.get()).isNull();
            assertThat(store.readRef(REF))
                    .as("over the connection that is open")
                    .isNull();
            Files.writeString(file, password);
            assertThat(store.compareAndSetRef(REF, null, new byte[] {1})).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce"})
    @DisplayName("does not open with the old one, and says at once that trying again will not help:")
    void doesNotOpenWithTheOldPassword(String client, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "older");
        try (ScriptedServer server = new ScriptedServer((connection, command) -> answer(command))) {
            assertThatThrownBy(() -> KvStores.open(url(server, file, client)))
                    .isInstanceOf(StoreException.class)
                    .isNotInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("refuses the user or the password")
                    .hasMessageNotContaining("older");
        }
    }
}
