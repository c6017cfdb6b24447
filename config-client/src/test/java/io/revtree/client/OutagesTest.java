package io.revtree.client;

import static io.revtree.client.ServedMall.SHOP;
import static io.revtree.client.ServedMall.await;
import static io.revtree.client.ServedMall.awaitItems;
import static io.revtree.client.ServedMall.awaitStale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.sun.net.httpserver.HttpServer;
import io.revtree.client.mall.Shop;
import io.revtree.client.mall.Till;
import io.revtree.server.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each fault leaves the value, shows itself, and ends with its cause. */
@Tag("ci")
class OutagesTest {
    @TempDir
    private Path folder;

    private ServedMall mall;

    @BeforeEach
    void serve() throws IOException {
        mall = new ServedMall(folder);
    }

    @AfterEach
    void stop() {
        mall.close();
    }

    @Test
    void aRemovedNodeKeepsItsValueUntilItReturns() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        Message node = mall.root.get(SHOP);
        mall.root.remove(SHOP);
        awaitStale(shop, "404");
        assertThat(shop.get()).isEqualTo(ServedMall.EFFECTIVE);

        mall.root.add("/services", node);
        awaitItems(shop, 1);
    }

    @Test
    void aRevokedTokenGetsNoFurtherValueAndItsSuccessorIsRead() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        mall.tokens.remove("shop");
        mall.set(SHOP, "max_items", 2);
        awaitStale(shop, "401");
        assertThat(shop.get()).isEqualTo(ServedMall.EFFECTIVE);

        Files.writeString(mall.token, mall.tokens.add("shop", Role.READ));
        awaitItems(shop, 2);
    }

    @Test
    void aServerWhoseStoreIsDownDoesNotPassForCurrent() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        mall.store.downFrom(1);
        awaitStale(shop, "503");

        mall.store.heal();
        awaitItems(shop, 1);
    }

    @Test
    void aStoreThatDoesNotAnswerIsNamedWithoutWaitingForTheTimeout() throws Exception {
        Live<Shop> shop = mall.client.timeout(Duration.ofMinutes(10)).watch(SHOP, Shop.class);
        for (int outage = 0; outage < 2; outage++) {
            mall.suspendStore();
            awaitStale(shop, mall.url() + ": its store does not answer");
            assertThat(shop.get()).isEqualTo(ServedMall.EFFECTIVE);

            mall.resumeStore();
            awaitItems(shop, 1);
        }
    }

    @Test
    void aStoreThatOutlastsTheTimeoutIsNamedToTheNextConnection() throws Exception {
        Live<Shop> shop = mall.client.timeout(Duration.ofSeconds(3)).watch(SHOP, Shop.class);
        mall.suspendStore();
        awaitStale(shop, "503");
        assertThat(shop.staleReason().orElseThrow()).contains("store");

        mall.resumeStore();
        awaitItems(shop, 1);
    }

    @Test
    void anUnchangedValueGetsOnlyHeartbeats() throws Exception {
        ClientSettings settings = new ClientSettings(List.of(mall.url()));
        settings.tokenFile = mall.token;
        settings.timeout = Duration.ofSeconds(5);
        BlockingQueue<LiveFrame> frames = new LinkedBlockingQueue<>();
        try (LiveBody body =
                new LiveBody(settings.timeout, new Semaphore(0), bytes -> LiveFrame.parse(bytes, frames::add))) {
            settings.connector.open(settings, mall.url(), SHOP, body);
            mall.set("/defaults", "owner", "b");
            for (char kind : new char[] {'T', 'V', 'H', 'H'}) {
                LiveFrame frame = frames.take();
                while (frame.kind() == 'S') { // a busy machine can delay the read of the store
                    frame = frames.take();
                }
                assertThat(frame.kind()).isEqualTo(kind);
            }
        }
    }

    @Test
    void aServerThatLagsIsTakenOnlyWhenItHasCaughtUp() throws Exception {
        try (ServedMall lagging = new ServedMall(folder);
                RevtreeClient client =
                        RevtreeClient.to(mall.url(), lagging.url()).tokenFile(mall.token)) {
            mall.set(SHOP, "max_items", 2);
            Live<Shop> shop = client.watch(SHOP, Shop.class);
            mall.server.close();
            awaitStale(shop, lagging.url() + ": it is behind");
            assertThat(shop.get().getMaxItems()).isEqualTo(2);

            lagging.set(SHOP, "max_items", 2);
            awaitItems(shop, 2);
        }
    }

    @Test
    void largeValuesArriveUpToTheLimit() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        for (int i = 1; i <= 9; i++) {
            mall.root.add(
                    SHOP + "/tills",
                    Till.newBuilder()
                            .setName("t" + i)
                            .setMode("x".repeat(500_000))
                            .build());
            if (i == 8) {
                await(() -> shop.get().getTillsCount() == 9, shop::staleReason);
            }
        }
        awaitStale(shop, "watch smaller nodes");
    }

    @Test
    void withoutAServerOnlyTheCacheOfTheSameWatchServes() throws Exception {
        RevtreeClient cached = mall.client.cache(folder.resolve("cache"));
        try (Live<Shop> shop = cached.watch(SHOP, Shop.class)) {
            mall.set(SHOP, "max_items", 2);
            awaitItems(shop, 2);
        }
        mall.server.close();

        Live<Shop> restarted = cached.watch(SHOP, Shop.class);
        assertThat(restarted.get().getMaxItems()).isEqualTo(2);
        assertThat(restarted.staleSince()).isPresent();
        assertThatThrownBy(() -> cached.ownValues().watch(SHOP, Shop.class))
                .hasMessageContainingAll(mall.url(), "no server answers", "has no value");
        try (RevtreeClient more =
                        RevtreeClient.to(mall.url() + "/second", mall.url()).cache(folder.resolve("cache"));
                RevtreeClient other = RevtreeClient.to(mall.url() + "/second").cache(folder.resolve("cache"))) {
            assertThat(more.watch(SHOP, Shop.class).staleSince()).isPresent();
            assertThatThrownBy(() -> other.watch(SHOP, Shop.class)).hasMessageContaining("has no value");
        }
    }

    @Test
    void aCacheThatCannotBeUsedStopsNothing() throws Exception {
        awaitItems(mall.client.cache(mall.token).watch(SHOP, Shop.class), 1);
    }

    @Test
    void aRenewedAuthorityIsRead() throws Exception {
        Path tls = Path.of("../config-server/src/test/resources/io/revtree/server/tls");
        Path authority = Files.copy(tls.resolve("second.crt"), folder.resolve("ca.crt"));
        Files.setLastModifiedTime(authority, FileTime.from(Instant.EPOCH));
        try (ServedMall secure =
                new ServedMall(folder, server -> server.tls(tls.resolve("first.crt"), tls.resolve("first.key")))) {
            RevtreeClient client = secure.client.caFile(authority);
            assertThatThrownBy(() -> client.watch(SHOP, Shop.class)).hasMessageContaining("TLS has failed");

            Files.write(authority, Files.readAllBytes(tls.resolve("first.crt")));

            awaitItems(client.watch(SHOP, Shop.class), 1);
        }
    }

    @Test
    void aPrivateAuthorityMustBeNamed() throws Exception {
        Path tls = Path.of("../config-server/src/test/resources/io/revtree/server/tls");
        try (ServedMall secure =
                new ServedMall(folder, server -> server.tls(tls.resolve("first.crt"), tls.resolve("first.key")))) {
            Live<Shop> shop = secure.client.caFile(tls.resolve("first.crt")).watch(SHOP, Shop.class);
            secure.set(SHOP, "mode", "x".repeat(500_000));
            secure.set(SHOP, "max_items", 2);
            awaitItems(shop, 2);

            assertThatThrownBy(() -> secure.client.watch(SHOP, Shop.class)).hasMessageContaining("caFile");
            assertThatThrownBy(() ->
                            secure.client.caFile(tls.resolve("second.crt")).watch(SHOP, Shop.class))
                    .hasMessageContaining("TLS has failed");
            assertThatThrownBy(() -> secure.client.caFile(mall.token).watch(SHOP, Shop.class))
                    .hasMessageContaining("PEM");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aTokenFileFromWindowsIsRead(String charset) throws Exception {
        String token = Files.readString(mall.token).strip();
        Files.write(mall.token, ("\uFEFF" + token + "\r\n").getBytes(Charset.forName(charset)));

        assertThat(mall.client.watch(SHOP, Shop.class).get()).isEqualTo(ServedMall.EFFECTIVE);
    }

    @Test
    void aMalformedTokenIsNotQuoted() throws Exception {
        Files.writeString(mall.token, "sesame\nmore");
        assertThatThrownBy(() -> mall.client.watch(SHOP, Shop.class))
                .hasMessageContaining("one token")
                .hasMessageNotContaining("sesame");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 302, 401, 502})
    void thePageOfAProxyIsNotAValue(int status) throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write("<html>".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        proxy.start();
        String url = "http://localhost:" + proxy.getAddress().getPort();
        try (RevtreeClient both = RevtreeClient.to(url, mall.url()).tokenFile(mall.token)) {
            assertThatThrownBy(() -> RevtreeClient.to(url).watch(SHOP, Shop.class))
                    .hasMessageContaining("(" + status + ", text/html) is not from Revtree");
            awaitItems(both.watch(SHOP, Shop.class), 1);
        } finally {
            proxy.stop(0);
        }
    }
}
