package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.store.KvStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schemas in which a name has another number than before, so that stored values would get another meaning. */
class MovedNamesTest {

    private static final String MOVED = "t.Mode.ON is 1 in the tree and 2 in the new schema";

    private final KvStore store = Sample.store();
    private final Schema first = modes("UNSET", "ON", "OFF");
    private final Schema renumbered = modes("UNSET", "AUTO", "ON", "OFF");

    @AfterEach
    void close() {
        store.close();
    }

    private static Schema modes(String... values) {
        return new ProtoFile("proto3")
                .enumeration("Mode", values)
                .message("Root", "enum.t.Mode mode = 1", "map<string,enum.t.Mode> modes = 2", "string note = 3")
                .schema()
                .build();
    }

    private static Schema fields(String... fields) {
        return new ProtoFile("proto3")
                .message("Root", ".t.Limits limits = 1")
                .message("Limits", fields)
                .schema()
                .build();
    }

    private ConfigRoot create() {
        return ConfigRoot.builder(store, first).create(DynamicMessage.getDefaultInstance(first.root()));
    }

    private void upgrade(String branch, Schema schema) {
        try (ConfigRoot root = ConfigRoot.builder(store, schema).branch(branch).load()) {
            root.upgradeSchema("schema");
        }
    }

    @Test
    void anEnumValueWithAnotherNumberIsRefusedWithEveryMovedName() {
        assertThatThrownBy(() -> renumbered.checkReplaces(first))
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContainingAll(MOVED, "t.Mode.OFF is 2 in the tree and 3", "keep the numbers");
    }

    @Test
    void fieldsThatChangePlacesAreRefused() {
        assertThatThrownBy(() -> fields("int32 mem = 1", "int32 cpu = 2")
                        .checkReplaces(fields("int32 cpu = 1", "int32 mem = 2")))
                .hasMessageContaining("t.Limits.cpu is 1 in the tree and 2 in the new schema");
    }

    @Test
    void aNameThatMovesInATypeForAnAnyIsRefused() {
        assertThatThrownBy(() -> withAnyType("int32 b = 1", "int32 a = 2").checkReplaces(withAnyType("int32 a = 1")))
                .hasMessageContaining("t.Extra.a is 1 in the tree and 2");
    }

    private Schema withAnyType(String... fields) {
        FileDescriptorSet.Builder files =
                new ProtoFile("proto3").message("Root").message("Extra", fields).schema().build().files().toBuilder();
        files.getFileBuilder(0).setName("extra.proto").removeMessageType(0);
        return Schema.builder(first.root()).anyTypes(files.build()).build();
    }

    @Test
    void aProgramThatWouldGiveItsSchemaToTheTreeIsRefusedBeforeItReads() {
        create().close();

        assertThatThrownBy(() -> ConfigRoot.builder(store, renumbered).load())
                .isInstanceOf(SchemaMismatchException.class)
                .hasMessageContaining(MOVED);
    }

    @Test
    void anUpgradeThatOnlySwapsNamesIsRefused() {
        create().close();

        assertThatThrownBy(() -> upgrade("main", modes("UNSET", "OFF", "ON"))).hasMessageContaining(MOVED);
    }

    @Test
    void aNameCanBeUsedAgainAfterAVersionWithoutItAndOlderProgramsStillOpenTheTree() {
        create().close();
        upgrade("main", modes("UNSET", "AUTO", "DOWN"));
        upgrade("main", modes("UNSET", "AUTO", "DOWN", "ON"));

        try (ConfigRoot older = ConfigRoot.builder(store, first).load()) {
            assertThat(older.log()).hasSize(3);
            assertThat(Maintenance.verify(older).faults()).isEmpty();
        }
    }

    @Test
    void aMergeTakesANameThatOneSideHasReused() {
        try (ConfigRoot root = create()) {
            root.branch("other", "main");
            upgrade("other", modes("UNSET", "AUTO", "DOWN"));
            upgrade("other", modes("UNSET", "AUTO", "ON", "OFF_TOO"));

            root.update(
                    "/",
                    DynamicMessage.newBuilder(first.root())
                            .setField(first.root().findFieldByName("note"), "diverged")
                            .build());
            assertThat(root.branch("other").previewMerge("main").changes()).hasSize(1);
            root.merge("other");
            assertThat(numberOfOn(root)).isEqualTo(2);
        }
    }

    @Test
    void aNameThatTheTwoSidesGiveToDifferentNumbersIsRefused() {
        try (ConfigRoot root = create()) {
            root.branch("other", "main");
            upgrade("main", modes("UNSET", "ON", "OFF", "AUTO"));
            upgrade("other", modes("UNSET", "ON", "OFF", "DOWN", "AUTO"));

            assertThatThrownBy(() -> root.merge("other"))
                    .isInstanceOf(SchemaMismatchException.class)
                    .hasMessageContaining("AUTO");
        }
    }

    @Test
    void aFastForwardTakesBothStepsOfAReuse() {
        try (ConfigRoot root = create()) {
            root.branch("other", "main");
            upgrade("other", modes("UNSET", "AUTO", "OFF"));
            upgrade("other", modes("UNSET", "AUTO", "OFF", "ON"));

            root.merge("other");

            assertThat(numberOfOn(root)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchFromBeforeAReuseIsMergedWithItsValuesAndOptions(boolean hasOwnSchema) {
        try (ConfigRoot root = create()) {
            FieldDescriptor mode = first.root().findFieldByName("mode");
            root.branch("other", "main")
                    .update(
                            "/",
                            DynamicMessage.newBuilder(first.root())
                                    .setField(mode, mode.getEnumType().findValueByName("ON"))
                                    .build());
        }
        upgrade("other", first.toBuilder().deepMerge().build());
        Schema newest = modes("UNSET", "AUTO", "OFF", "ON");
        upgrade("main", modes("UNSET", "AUTO", "OFF"));
        upgrade("main", newest);

        try (ConfigRoot root = hasOwnSchema ? ConfigRoot.builder(store, newest).load() : ConfigRoot.load(store)) {
            assertThat(root.diff("other~2", "other").count()).isOne();
            root.merge("other");

            assertThat(numberOfOn(root)).isEqualTo(3);
            assertThat(root.get("/").toString()).contains("mode: AUTO");
            assertThat(root.head().schema().isDeepMerge()).isTrue();
        }
    }

    private static int numberOfOn(ConfigBranch branch) {
        return branch.head()
                .schema()
                .root()
                .findFieldByName("mode")
                .getEnumType()
                .findValueByName("ON")
                .getNumber();
    }
}
