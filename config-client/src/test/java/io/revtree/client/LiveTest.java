package io.revtree.client;

import static io.revtree.client.ServedMall.SHOP;
import static io.revtree.client.ServedMall.await;
import static io.revtree.client.ServedMall.awaitItems;
import static io.revtree.client.ServedMall.awaitStale;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.client.mall.Defaults;
import io.revtree.client.mall.Mall;
import io.revtree.client.mall.Shop;
import io.revtree.client.mall.Till;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests values and listeners while the server works. */
class LiveTest {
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
    void theExamplesOfTheManualWork() throws Exception {
        String url = mall.url();
        Path tokenFile = mall.token;
        Path cacheFolder = folder.resolve("cache");
        AtomicInteger limit = new AtomicInteger();

        RevtreeClient client = RevtreeClient.to(url).tokenFile(tokenFile).cache(cacheFolder);
        Live<Shop> shop = client.watch("/services/shop", Shop.class);

        int maxItems = shop.get().getMaxItems();
        shop.onChange(settings -> limit.set(settings.getMaxItems()));

        try (client) {
            assertThat(maxItems).isEqualTo(1);
            mall.set(SHOP, "max_items", 2);
            await(() -> limit.get() == 2, limit::get);

            mall.grant("read: ['/services/shop/**', '/defaults'], reveal: ['/services/shop']");
            mall.set(SHOP, "password", "sesame");
            Live<Shop> withPassword = client.withoutCache().reveal().watch("/services/shop", Shop.class);
            assertThat(withPassword.get().getPassword()).isEqualTo("sesame");
        }
        String source = Files.readString(Path.of("src/test/java/io/revtree/client/LiveTest.java"));
        // The starter's ManualTest compares the bean.
        String pages = Files.readString(Path.of("../docs/guides/client.md"))
                + Files.readString(Path.of("../docs/reference/client.md"));
        assertThat(java.util.regex.Pattern.compile("(?s)```java\n(?!@Bean)(.*?)```")
                        .matcher(pages)
                        .results())
                .isNotEmpty()
                .allSatisfy(block -> assertThat(source).containsIgnoringWhitespaces(block.group(1)));
        String inReadme = Files.readString(Path.of("../README.md"))
                .split("## A service that reads its settings", -1)[1]
                .split("```(java)?", -1)[1];
        assertThat(source)
                .containsIgnoringWhitespaces(
                        inReadme.replaceAll("\"https://.*?\"", "url").replaceAll("//.*", ""));
    }

    @Test
    void changesOfChildrenAndLayersArriveWhereTheyAreAskedFor() throws Exception {
        Live<Shop> whole = mall.client.ownValues().watch(SHOP, Shop.class);
        Live<Shop> effective = mall.client.withoutChildren().watch(SHOP, Shop.class);
        assertThat(whole.get()).isEqualTo(ServedMall.FIRST);

        mall.set("/defaults", "currency", "CHF");
        mall.set(SHOP + "/tills/t", "mode", "b");

        await(() -> effective.get().getCurrency().equals("CHF"), effective::get);
        await(() -> whole.get().getTills(0).getMode().equals("b"), whole::get);
        assertThat(whole.get().hasCurrency()).isFalse();
        assertThat(effective.get().getTillsList()).isEmpty();
        assertThat(mall.client.ownValues().watch("/", Mall.class).get().getServices(0))
                .isEqualTo(whole.get());
    }

    @Test
    void aListenerThatBlocksOrThrowsHoldsUpNothingAndGetsTheNewestValue() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        BlockingQueue<Integer> slow = new LinkedBlockingQueue<>();
        BlockingQueue<Integer> failing = new LinkedBlockingQueue<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        shop.onChange(value -> {
            slow.add(value.getMaxItems());
            released.join();
        });
        Live.Subscription subscription = shop.onChange(value -> {
            failing.add(value.getMaxItems());
            throw new AssertionError("on purpose");
        });
        assertThat(List.of(slow.take(), failing.take())).containsOnly(1);

        mall.set(SHOP, "max_items", 2);
        assertThat(failing.take()).isEqualTo(2);
        subscription.close();
        mall.set(SHOP, "max_items", 3);
        awaitItems(shop, 3);
        released.complete(true);

        assertThat(slow.take()).isEqualTo(3);
        assertThat(failing).isEmpty();
    }

    @Test
    void closingEndsTheThreadsOfAllDerivedClientsAndKeepsTheValue() throws Exception {
        Live<Till> till = mall.client.watch(SHOP + "/tills/t", Till.class);
        till.onChange(value -> mall.client.close());

        awaitStale(till, "closed");
        await(
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().endsWith(till.path())),
                Thread::getAllStackTraces);
        assertThat(till.get().getName()).isEqualTo("t");
        assertThat(mall.client.watches()).isEmpty();
        assertThatThrownBy(() -> mall.client.watch(SHOP, Shop.class)).hasMessageContaining("closed");
    }

    @Test
    void aWrongPathOrClassFailsTheStart() throws Exception {
        assertThatThrownBy(() -> mall.client.watch(SHOP, Till.class))
                .isInstanceOf(RevtreeClientException.class)
                .hasMessageContaining("is a mall.Shop");
        assertThatThrownBy(() -> mall.client.watch(SHOP, Defaults.class))
                .hasMessageContaining("is a mall.Shop, not a mall.Defaults");
        assertThatThrownBy(() -> mall.client.watch("/services/shpo", Shop.class))
                .hasMessageContainingAll("/services/shpo", "404");
        assertThatThrownBy(() -> mall.client.watch("/services", Shop.class)).hasMessageContaining("container");
        assertThatThrownBy(() -> mall.client.watch(SHOP, Message.class)).hasMessageContaining("protoc");
        assertThat(mall.client.watches()).isEmpty();
    }

    @Test
    void aSealedTextNeverPassesUnasked() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        mall.set(SHOP, "password", "sesame");

        awaitStale(shop, "mall.Shop.password is a sealed secret; call reveal()");
        assertThat(shop.get().getPassword()).isEmpty();
        assertThatThrownBy(() -> mall.client.watch("/", Mall.class)).hasMessageContaining("sealed secret");
        assertThat(mall.client.keepSealed().watch(SHOP, Shop.class).get().getPassword())
                .startsWith(SealedText.PREFIX);
        assertThatThrownBy(() -> mall.client.reveal().watch(SHOP, Shop.class)).hasMessageContaining("may not reveal");
        assertThatThrownBy(() -> mall.client.reveal().cache(folder).watch(SHOP, Shop.class))
                .hasMessageContaining("withoutCache");
        mall.grant("read: ['/**'], reveal: ['/defaults']");
        assertThatThrownBy(() -> mall.client.reveal().watch("/", Mall.class))
                .hasMessageContaining("the right to reveal");
    }

    @Test
    void plainSecretsGoOnlyToTheWatchThatRevealsAndOnlyWhileItMay() throws Exception {
        mall.grant("read: ['/**'], reveal: ['/**']");
        Live<Shop> plain = mall.client.reveal().watch(SHOP, Shop.class);
        Live<Shop> sealed = mall.client.keepSealed().watch(SHOP, Shop.class);
        mall.set(SHOP, "password", "sesame");
        await(() -> plain.get().getPassword().equals("sesame"), plain::get);
        await(() -> SealedText.isSealed(sealed.get().getPassword()), sealed::get);

        mall.grant("read: ['/**']");
        mall.set(SHOP, "password", "second");

        awaitStale(plain, "may not reveal");
        assertThat(plain.get().getPassword()).isEqualTo("sesame");
    }

    @Test
    void aValueIsNeverCutDownToTheReadablePart() throws Exception {
        mall.grant("read: ['/services/shop', '/services/shop/tills/t']");

        assertThatThrownBy(() -> mall.client.watch(SHOP, Shop.class))
                .hasMessageContaining("may not read all nodes below");
        assertThatThrownBy(() -> mall.client.withoutChildren().watch("/", Mall.class))
                .hasMessageContaining("may not read /");
        assertThatThrownBy(() -> mall.client.withoutChildren().watch(SHOP, Shop.class))
                .hasMessageContaining("403");
        assertThat(mall.client
                        .withoutChildren()
                        .ownValues()
                        .watch(SHOP, Shop.class)
                        .get()
                        .getMaxItems())
                .isEqualTo(1);
        assertThat(mall.client.watch(SHOP + "/tills/t", Till.class).get().getMode())
                .isEqualTo("a");
    }

    @Test
    void aLostRightStopsOnlyItsOwnWatch() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        Live<Shop> other = mall.client
                .tokenFile(Files.writeString(folder.resolve("other"), mall.tokens.add("other", Role.READ)))
                .watch(SHOP, Shop.class);

        mall.grant("read: ['/defaults']");
        mall.set(SHOP, "max_items", 2);

        awaitItems(other, 2);
        awaitStale(shop, "may not read");
        assertThat(shop.get()).isEqualTo(ServedMall.EFFECTIVE);
    }
}
