package io.revtree.client;

import static io.revtree.client.ServedMall.SHOP;
import static io.revtree.client.ServedMall.awaitItems;
import static io.revtree.client.ServedMall.awaitStale;
import static io.revtree.client.ServedMall.schema;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.EnumDescriptor;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.client.mall.Shop;
import io.revtree.client.mall.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests a class against later and earlier versions of its schema. */
@Tag("ci")
class ChangedSchemasTest {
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

    private static DescriptorProto.Builder shop(FileDescriptorProto.Builder file) {
        return file.getMessageTypeBuilder(2);
    }

    static Stream<Arguments> misread() {
        Schema same = schema(file -> {});
        return Stream.of(
                Arguments.of(
                        "max_items has another type",
                        Migration.to(schema(
                                file -> shop(file).getFieldBuilder(1).setType(FieldDescriptorProto.Type.TYPE_SINT32)))),
                Arguments.of(
                        "mode has another type",
                        Migration.to(schema(file ->
                                shop(file).getFieldBuilder(5).setLabel(FieldDescriptorProto.Label.LABEL_REPEATED)))),
                Arguments.of(
                        "mode was removed or moved",
                        Migration.to(schema(file -> shop(file)
                                        .getFieldBuilder(5)
                                        .setName("way")
                                        .setNumber(20)))
                                .move("Shop.mode", "way")),
                Arguments.of(
                        "mode was removed or moved",
                        Migration.to(schema(file -> shop(file).removeField(5))).drop("Shop.mode")),
                Arguments.of(
                        "another number for GOLD",
                        Migration.to(schema(file ->
                                file.getEnumTypeBuilder(0).getValueBuilder(2).setNumber(3)))),
                Arguments.of("values of mall.Shop.mode", Migration.to(same).map("Shop.mode", "a", "b")),
                Arguments.of("values of mall.Shop.Labels", Migration.to(same).map("Shop.labels", "a", "b")),
                Arguments.of("values of mall.Till.mode", Migration.to(same).map("Till.mode", "a", "b")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("misread")
    void aMigrationThatTheClassWouldMisreadKeepsTheValueAlsoAfterARestart(String reason, Migration migration) {
        RevtreeClient cached = mall.client.ownValues().cache(folder.resolve("cache"));
        try (Live<Shop> shop = cached.watch(SHOP, Shop.class)) {
            mall.root.migrate(migration);
            awaitStale(shop, reason);
            assertThat(shop.get()).isEqualTo(ServedMall.FIRST);
        }
        Live<Shop> restarted = cached.watch(SHOP, Shop.class);
        assertThat(restarted.staleReason().orElseThrow()).contains(reason);
        assertThat(restarted.get()).isEqualTo(ServedMall.FIRST);
    }

    @Test
    void renamedFieldsArriveAndNewOnesAreLeftOut() throws Exception {
        Live<Shop> shop = mall.client.ownValues().watch(SHOP, Shop.class);
        upgrade(schema(file -> {
            shop(file).getFieldBuilder(1).setName("limit");
            shop(file)
                    .addField(
                            shop(file).getField(0).toBuilder().setName("motto").setNumber(20));
        }));
        mall.set(SHOP, "motto", "new");
        mall.set(SHOP, "limit", 2);

        awaitItems(shop, 2);
        assertThat(shop.get())
                .isEqualTo(ServedMall.FIRST.toBuilder().setMaxItems(2).build());
    }

    @Test
    void aNewValueOfAnEnumIsHeldBackOnlyWhileTheNodeHasIt() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        upgrade(schema(file ->
                file.getEnumTypeBuilder(0).addValueBuilder().setName("PLATINUM").setNumber(3)));
        EnumDescriptor tier = mall.root.head().schema().root().getFile().findEnumTypeByName("Tier");
        mall.set(SHOP, "max_items", 2);
        awaitItems(shop, 2);

        mall.set(SHOP, "tier", tier.findValueByName("PLATINUM"));
        awaitStale(shop, "mall.Shop.tier has a value that its enum lacks");
        assertThat(shop.get().getTier()).isEqualTo(Tier.GOLD);

        mall.set(SHOP, "tier", tier.findValueByName("SILVER"));
        awaitItems(shop, 2);
        assertThat(shop.get().getTier()).isEqualTo(Tier.SILVER);
    }

    @Test
    void aNewMemberOfAOneofDoesNotPassForNone() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        upgrade(schema(file -> shop(file)
                .addField(shop(file).getField(8).toBuilder().setName("cash").setNumber(20))));

        mall.set(SHOP, "cash", "EUR");
        awaitStale(shop, "mall.Shop.card is in a oneof whose member 20 is set");

        mall.set(SHOP, "card", "visa");
        awaitItems(shop, 1);
        assertThat(shop.get().getCard()).isEqualTo("visa");
    }

    @Test
    void aOneofThatOnlyTheClassHasIsRefusedBeforeItLosesAValue() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        upgrade(schema(file -> shop(file).getFieldBuilder(9).clearOneofIndex()));

        awaitStale(shop, "card shares no oneof with voucher");
    }

    @Test
    void theCacheOfATreeWithAnotherMigrationDoesNotExcuseThisOne() throws Exception {
        Path cache = folder.resolve("cache");
        try (ServedMall lost = new ServedMall(folder)) {
            lost.root.migrate(Migration.to(schema(file -> {})).map("Shop.mode", "y", "z"));
            lost.client.cache(cache).watch(SHOP, Shop.class).close();
            mall.root.migrate(Migration.to(schema(file -> {})).map("Shop.mode", "a", "b"));

            Live<Shop> shop = RevtreeClient.to(mall.url(), lost.url())
                    .tokenFile(mall.token)
                    .cache(cache)
                    .watch(SHOP, Shop.class);

            assertThat(shop.get().getMode()).isEqualTo("a");
            shop.close();
        }
    }

    @Test
    void aMigrationThatLeavesTheNodesValuesAloneStopsNothing() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        mall.root.add(
                "/services", Shop.newBuilder().setName("other").setMode("z").build());
        mall.root.migrate(Migration.to(schema(file -> {})).map("Shop.mode", "z", "y"));
        mall.set(SHOP, "max_items", 2);
        awaitItems(shop, 2);

        mall.set(SHOP, "mode", "y");
        mall.set(SHOP, "max_items", 3);
        awaitItems(shop, 3);
    }

    @Test
    void aFieldThatOnlyTheLayerLosesKeepsItsValue() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        mall.root.migrate(Migration.to(schema(
                        file -> file.getMessageTypeBuilder(1).removeField(0).clearOneofDecl()))
                .drop("Defaults.currency"));

        awaitStale(shop, "values of mall.Shop.currency");
        assertThat(shop.get().getCurrency()).isEqualTo("EUR");
    }

    @Test
    void aRenamedTypeArrives() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        upgrade(schema(file -> {
            shop(file).setName("Store").getFieldBuilder(7).setTypeName(".mall.Store.LabelsEntry");
            file.getMessageTypeBuilder(0).getFieldBuilder(0).setTypeName(".mall.Store");
        }));
        mall.set(SHOP, "max_items", 2);

        awaitItems(shop, 2);
    }

    @Test
    void migrationsOfValuesThatAreNotReadChangeNothing() throws Exception {
        Live<Shop> shop = mall.client.withoutChildren().watch(SHOP, Shop.class);
        mall.root.migrate(
                Migration.to(schema(file -> {})).map("Defaults.owner", "a", "b").map("Till.mode", "a", "b"));
        mall.set(SHOP, "max_items", 2);

        awaitItems(shop, 2);
        assertThat(mall.client.watch(SHOP, Shop.class).get().getTills(0).getMode())
                .as("a watch that begins afterwards")
                .isEqualTo("b");
    }

    @Test
    void aMappingInALayerStopsTheWatchOfAnHeir() throws Exception {
        Live<Shop> shop = mall.client.watch(SHOP, Shop.class);
        mall.root.migrate(Migration.to(schema(file -> {})).map("Defaults.currency", "EUR", "euro"));

        awaitStale(shop, "values of mall.Shop.currency");
        assertThat(shop.get().getCurrency()).isEqualTo("EUR");
    }

    @Test
    void onlyTheReleaseThatHasSeenTheUnmappedValuesRefusesTheMappedOnes() throws Exception {
        Path cache = folder.resolve("cache");
        RevtreeClient cached = mall.client.cache(cache);
        cached.watch(SHOP, Shop.class).close();
        mall.root.migrate(Migration.to(schema(file -> {})).map("Shop.mode", "a", "b"));
        Path later = folder.resolve("later");
        mall.client.cache(later).watch(SHOP, Shop.class).close();
        Path earlier = folder.resolve("earlier");
        copyAsAnotherRelease(cache, earlier);
        copyAsAnotherRelease(later, cache);

        assertThat(cached.watch(SHOP, Shop.class).get().getMode())
                .as("after a rollback of the program")
                .isEqualTo("a");
        assertThat(mall.client.cache(earlier).watch(SHOP, Shop.class).get().getMode())
                .as("after its upgrade")
                .isEqualTo("b");
    }

    private void copyAsAnotherRelease(Path from, Path to) throws IOException {
        List<String> servers = new ClientSettings(List.of(mall.url())).servers;
        String watch = new ClientSettings(servers).query(SHOP) + " " + Shop.class.getName();
        ReceivedValue value =
                new CacheFile(from, watch).read(servers, Assertions::fail).get(0);
        new CacheFile(to, watch)
                .write(new ReceivedValue(
                        value.server(),
                        value.time(),
                        value.sequence(),
                        value.types(),
                        value.bytes(),
                        ByteString.EMPTY));
    }

    private void upgrade(Schema newer) {
        try (ConfigRoot program = ConfigRoot.builder(mall.store, newer).load()) {
            program.upgradeSchema("rename");
        }
        var _ = mall.root.refresh();
    }
}
