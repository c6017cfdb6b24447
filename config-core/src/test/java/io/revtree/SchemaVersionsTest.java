package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Newer versions of a schema as commits of their own, and types that only an Any can hold. */
class SchemaVersionsTest {

    private final KvStore store = Sample.store();

    @AfterEach
    void close() {
        store.close();
    }

    private static FileDescriptorProto file(String text) {
        try {
            return TextFormat.parse(text, FileDescriptorProto.class);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static String field(String name, int number, String type) {
        return "field { name: '%s' number: %d label: LABEL_OPTIONAL type: %s }".formatted(name, number, type);
    }

    /** Returns a set with a root that has an Any, and a lamp that imports the root's file. */
    private static FileDescriptorSet files(String fieldsOfRoot) {
        return FileDescriptorSet.newBuilder()
                .addFile(Any.getDescriptor().getFile().toProto())
                .addFile(file("name: 'root.proto' package: 't' syntax: 'proto3' dependency: 'google/protobuf/any.proto'"
                        + " message_type { name: 'Root' "
                        + field("plugin", 1, "TYPE_MESSAGE type_name: '.google.protobuf.Any'") + fieldsOfRoot + "}"))
                .addFile(file("name: 'lamp.proto' package: 't' syntax: 'proto3' dependency: 'root.proto'"
                        + " message_type { name: 'Lamp' " + field("watts", 1, "TYPE_INT32")
                        + field("root", 2, "TYPE_MESSAGE type_name: '.t.Root'") + "}"))
                .build();
    }

    private static Schema withLamp(String fieldsOfRoot) {
        FileDescriptorSet files = files(fieldsOfRoot);
        return Schema.builder(files, "t.Root").anyTypes(files).build();
    }

    private static Schema withoutLamp(String fieldsOfRoot) {
        return Schema.of(files(fieldsOfRoot), "t.Root");
    }

    private void create(Schema schema) {
        ConfigRoot.builder(store, schema)
                .create(DynamicMessage.getDefaultInstance(schema.root()))
                .close();
    }

    private Schema stored() {
        try (ConfigRoot root = ConfigRoot.load(store)) {
            return root.head().schema();
        }
    }

    @Test
    void typesThatTheRootDoesNotImportAreStored() {
        create(withLamp(""));

        Descriptor lamp = Objects.requireNonNull(stored().anyTypes().get("t.Lamp"));
        try (ConfigRoot root = ConfigRoot.load(store)) {
            DynamicMessage light = DynamicMessage.newBuilder(lamp)
                    .setField(lamp.findFieldByName("watts"), 60)
                    .build();
            Descriptor type = root.get("/").getDescriptorForType();
            root.update(
                    "/",
                    DynamicMessage.newBuilder(type)
                            .setField(type.findFieldByName("plugin"), Any.pack(light))
                            .build());
            assertThat(root.diff("main~1", "main").toJsonPatch()).contains("\"watts\":60");
        }
        assertThat(stored().files().getFileList())
                .extracting(FileDescriptorProto::getName)
                .containsExactly("google/protobuf/any.proto", "root.proto", "lamp.proto");
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    /** They read the files that the root's file imports, and expect no others. */
    @Test
    void programsThatDoNotKnowSuchTypesReadTheSchemaInItsOnlyForm() throws IOException {
        ByteReader body = new ByteReader(withLamp("").tree().storedBody());
        String name = body.string();
        FileDescriptorSet files = FileDescriptorSet.parseFrom(body.bytes());

        assertThat(files.getFileList())
                .extracting(FileDescriptorProto::getName)
                .containsExactly("google/protobuf/any.proto", "root.proto");
        Schema without = Schema.of(files, name);
        assertThat(without.tree().storedBody()).isEqualTo(withLamp("").tree().storedBody());
    }

    @Test
    void aNewerProgramWithoutSuchTypesKeepsThem() {
        create(withLamp(""));
        Schema newer = withoutLamp(field("name", 2, "TYPE_STRING"));
        try (ConfigRoot root = ConfigRoot.builder(store, newer).load()) {
            for (String name : new String[] {"a", "b"}) {
                root.update(
                        "/",
                        DynamicMessage.newBuilder(newer.root())
                                .setField(newer.root().findFieldByName("name"), name)
                                .build());
            }
        }
        assertThat(stored().root().findFieldByName("name")).isNotNull();
        assertThat(stored().anyTypes()).containsKey("t.Lamp");
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void aSchemaIsReplacedByACommitOfItsOwn() {
        create(withoutLamp(field("name", 2, "TYPE_STRING")));
        Schema renamed = withoutLamp(field("title", 2, "TYPE_STRING"));
        try (ConfigRoot root = ConfigRoot.builder(store, renamed).load()) {
            Commit commit = root.upgradeSchema("rename");
            assertThat(commit.message()).isEqualTo("rename");
            assertThat(commit.sequence()).isEqualTo(1);
            assertThat(root.upgradeSchema("again")).isEqualTo(commit);
        }
        assertThat(stored().root().findFieldByName("title")).isNotNull();
        try (ConfigRoot root = ConfigRoot.load(store)) {
            assertThat(root.diff("main~1", "main").isEmpty()).isTrue();
            assertThat(root.at("main~1").schema().root().findFieldByName("name"))
                    .isNotNull();
        }
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void aSchemaThatLacksSomethingDoesNotReplaceAnother() {
        create(withoutLamp(field("name", 2, "TYPE_STRING")));
        try (ConfigRoot root = ConfigRoot.builder(store, withoutLamp("")).load()) {
            assertThatThrownBy(() -> root.upgradeSchema(""))
                    .isInstanceOf(SchemaMismatchException.class)
                    .hasMessageContaining("t.Root.name = 2");
            assertThat(root.log()).hasSize(1);
        }
    }

    @Test
    void featuresOfLanguagesNeedNoDescriptorProto() {
        FileDescriptorProto features = file("name: 'google/protobuf/go_features.proto' package: 'pb' syntax: 'proto2'"
                + " dependency: 'google/protobuf/descriptor.proto' message_type { name: 'GoFeatures' }"
                + " extension { name: 'go' extendee: '.google.protobuf.FeatureSet' number: 1002 label: LABEL_OPTIONAL"
                + " type: TYPE_MESSAGE type_name: '.pb.GoFeatures' }");
        FileDescriptorProto root = file("name: 'root.proto' syntax: 'proto3' message_type { name: 'Root' }"
                + " dependency: 'google/protobuf/go_features.proto'");
        FileDescriptorSet files = FileDescriptorSet.newBuilder()
                .addFile(DescriptorProtos.getDescriptor().toProto())
                .addFile(features)
                .addFile(root)
                .build();
        TreeSchema schema = Schema.of(files, "Root").tree();
        assertThat(schema.files().getFileList())
                .extracting(FileDescriptorProto::getName)
                .containsExactly("google/protobuf/go_features.proto", "root.proto");
    }
}
