package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Maintenance;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions for tokens, at servers that share a store. A server that has not seen the login is like one that has restarted. */
@Timeout(120)
class SharedSessionsTest {

    private final TokenFile tokens;
    private final String token;
    private final ServedNetwork network;
    private final RevtreeServer first;
    private final RevtreeServer second;
    private volatile @Nullable StoreException writeFault;
    private volatile boolean isAway;

    SharedSessionsTest(@TempDir Path folder) throws IOException {
        tokens = new TokenFile(folder.resolve("tokens"));
        token = tokens.add("anna", Role.WRITE);
        KvStore store = new ForwardingStore(ServedNetwork.memory()) {
            @Override
            public byte @Nullable [] readRef(String name) {
                if (isAway) {
                    throw new StoreUnavailableException("the store is away");
                }
                return super.readRef(name);
            }

            @Override
            public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
                StoreException fault = writeFault;
                if (fault != null) {
                    throw fault;
                }
                return super.compareAndSetRef(name, expected, next);
            }
        };
        network = new ServedNetwork(store, builder -> builder.tokens(tokens).beatMillis(20));
        first = network.server;
        second = RevtreeServer.builder(network.root)
                .stopIdleMillis(1)
                .tokens(tokens)
                .start();
    }

    @AfterEach
    void close() {
        second.close();
        network.close();
    }

    private static String cookie(HttpResponse<String> response) {
        return response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    }

    private String logIn() {
        return cookie(network.send("POST", "/v1/login", "", "", "Authorization", "Bearer " + token));
    }

    private static HttpRequest.Builder to(RevtreeServer server, String path, String cookie) {
        return HttpRequest.newBuilder(URI.create(server.uri() + path)).headers("Cookie", cookie, "Revtree-Page", "1");
    }

    private List<Integer> statuses(String cookie) {
        return Stream.of(first, second)
                .map(server -> network.send(to(server, "/v1/caller", cookie)).statusCode())
                .toList();
    }

    @Test
    void aLoginAndALogoutHoldAtAllServers() {
        String cookie = logIn();
        String otherBrowser = logIn();
        assertThat(statuses(cookie)).containsOnly(200);

        HttpResponse<String> logout =
                network.send(to(second, "/v1/login", cookie).DELETE());

        assertThat(statuses(cookie)).containsOnly(401);
        assertThat(statuses(otherBrowser)).containsOnly(200);
        assertThat(logout.headers().allValues("Set-Cookie"))
                .anyMatch(line -> line.startsWith(cookie.split("=", 2)[0] + "=; Max-Age=0"));
    }

    @Test
    @Tag("ci")
    void aLogoutEndsTheWatchesAtOtherServers() {
        String cookie = logIn();
        var watch = network.client
                .sendAsync(
                        to(first, "/v1/watch?pattern=/devices/*", cookie).build(), HttpResponse.BodyHandlers.ofLines())
                .join();
        assertThat(watch.statusCode()).isEqualTo(200);

        assertThat(network.send(to(second, "/v1/login", cookie).DELETE()).statusCode())
                .isEqualTo(204);

        assertThat(CompletableFuture.supplyAsync(watch.body()::toList, Thread.ofPlatform()::start))
                .succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aReplacedOrRemovedTokenEndsItsSessionsEverywhere() throws IOException {
        String cookie = logIn();
        String next = tokens.add("anna", Role.WRITE);
        assertThat(statuses(cookie)).containsOnly(401);

        cookie = cookie(network.send("POST", "/v1/login", "", "", "Authorization", "Bearer " + next));
        assertThat(statuses(cookie)).containsOnly(200);
        tokens.remove("anna");
        assertThat(statuses(cookie)).containsOnly(401);
    }

    @Test
    void theStoreHasNoCredentialAndACopyHasNoSession() {
        String secret = logIn().split("=", 2)[1];

        assertThat(network.store.listRefs("leases/session/"))
                .hasSize(1)
                .allSatisfy((ref, value) -> assertThat(ref + new String(value, StandardCharsets.ISO_8859_1))
                        .doesNotContain(token, secret, "anna"));
        try (KvStore copy = ServedNetwork.memory()) {
            Maintenance.copy(network.store, copy, progress -> {});
            assertThat(copy.listRefs("leases/")).isEmpty();
        }
    }

    @Test
    void theSessionOfALinkStaysWithItsServer() {
        assertThat(statuses(cookie(network.send(HttpRequest.newBuilder(first.loginUri("root"))))))
                .containsExactly(200, 401);
    }

    @Test
    void aLogoutThatTheStoreRefusesFails() {
        String cookie = logIn();
        writeFault = new StoreException("the store is read-only");

        assertThat(network.send(to(first, "/v1/login", cookie).DELETE()).statusCode())
                .isEqualTo(503);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatCannotWriteKeepsItsSessionsToItself(boolean isFull) {
        writeFault = isFull
                ? new StoreUnavailableException("the store is full")
                : new StoreException("the store is read-only");
        String cookie = logIn();
        assertThat(statuses(cookie)).containsExactly(200, 401);

        network.send(to(first, "/v1/login", cookie).DELETE());
        assertThat(statuses(cookie)).containsOnly(401);
    }

    @Test
    void anOutageOfTheStoreLogsNobodyOut() {
        String cookie = logIn();
        isAway = true;
        assertThat(statuses(cookie)).containsOnly(503);
        isAway = false;
        assertThat(statuses(cookie)).containsOnly(200);
    }
}
