package io.revtree.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.client.mall.Defaults;
import io.revtree.client.mall.Mall;
import io.revtree.client.mall.Shop;
import io.revtree.client.mall.Tier;
import io.revtree.client.mall.Till;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A tree with one shop, its server, and a client with a read token. */
final class ServedMall implements AutoCloseable {
    static final String SHOP = "/services/shop";
    static final Shop FIRST = Shop.newBuilder()
            .setName("shop")
            .setMaxItems(1)
            .setMode("a")
            .setTier(Tier.GOLD)
            .putLabels("k", "a")
            .addTills(Till.newBuilder().setName("t").setMode("a"))
            .build();

    static final Shop EFFECTIVE = FIRST.toBuilder().setCurrency("EUR").build();

    private volatile CompletableFuture<Boolean> storeAnswers = CompletableFuture.completedFuture(true);

    final FaultyStore store = FaultyStore.over(
            new ForwardingStore(KvStores.open("memory:" + UUID.randomUUID())) {
                @Override
                public byte @Nullable [] readRef(String name) {
                    storeAnswers.join();
                    return super.readRef(name);
                }
            },
            1);
    final ConfigRoot root;
    final TokenFile tokens;
    final Path token;
    final RevtreeServer server;
    final RevtreeClient client;
    private final Path access;

    ServedMall(Path folder) throws IOException {
        this(folder, builder -> builder);
    }

    ServedMall(Path folder, UnaryOperator<RevtreeServer.Builder> settings) throws IOException {
        Path own = Files.createTempDirectory(folder, "server");
        Keyring keys = Keyring.generate(own.resolve("key"));
        ConfigRoot.builder(
                        store,
                        declared(Schema.builder(Mall.getDefaultInstance()), "mall.Shop")
                                .inherits("mall.Shop", "/defaults")
                                .secret("mall.Shop.password")
                                .sealWith(keys.publicKey())
                                .build())
                .create(Mall.newBuilder()
                        .addServices(FIRST)
                        .setDefaults(Defaults.newBuilder().setCurrency("EUR").setOwner("a"))
                        .build())
                .close();
        root = ConfigRoot.builder(store).keyring(keys).load();
        tokens = new TokenFile(folder.resolve("tokens"));
        token = folder.resolve("token");
        if (Files.notExists(token)) {
            Files.writeString(token, tokens.add("shop", Role.READ) + "\n");
        }
        access = own.resolve("access.yaml");
        grant("read: ['/**']");
        server = settings.apply(RevtreeServer.builder(root).tokens(tokens).access(AccessFile.open(access, root)))
                .start();
        client = RevtreeClient.to(url()).tokenFile(token);
    }

    private static Schema.Builder declared(Schema.Builder schema, String shop) {
        return schema.child("mall.Mall.services", "name")
                .child("mall.Mall.defaults")
                .child(shop + ".tills", "name");
    }

    /** Returns another version of the schema. */
    static Schema schema(Consumer<FileDescriptorProto.Builder> edit) {
        FileDescriptorProto.Builder file = Mall.getDescriptor().getFile().toProto().toBuilder();
        edit.accept(file);
        return declared(
                        Schema.builder(
                                FileDescriptorSet.newBuilder().addFile(file).build(), "mall.Mall"),
                        "mall." + file.getMessageType(2).getName())
                .build();
    }

    String url() {
        return server.uri().toString();
    }

    /** Sets the rights of the token {@code shop}. The token {@code other} may read everything. */
    void grant(String rights) throws IOException {
        Path draft = Files.createTempFile(access.getParent(), "access", "");
        Files.writeString(
                draft, "rules: [{who: ['token:shop'], " + rights + "}, {who: ['token:other'], read: ['/**']}]");
        Files.move(draft, access, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Lets reads of refs wait, as a store does that retries them while its database is down. */
    void suspendStore() {
        storeAnswers = new CompletableFuture<>();
    }

    void resumeStore() {
        storeAnswers.complete(true);
    }

    void set(String path, String field, Object value) {
        root.transactVoid(edit -> edit.setField(path, field, value));
    }

    static void await(BooleanSupplier condition, Supplier<?> state) {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - began)
                    .withFailMessage(() -> "still " + state.get())
                    .isLessThan(TimeUnit.MINUTES.toNanos(1));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    static void awaitItems(Live<Shop> shop, int items) {
        await(
                () -> shop.get().getMaxItems() == items && shop.staleSince().isEmpty(),
                () -> shop.get() + " " + shop.staleReason());
    }

    static void awaitStale(Live<?> live, String reason) {
        await(() -> live.staleReason().orElse("").contains(reason), live::staleReason);
    }

    @Override
    public void close() {
        resumeStore();
        client.close();
        server.close();
        root.close();
        store.close();
    }
}
