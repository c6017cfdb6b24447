package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.store.KvStore;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Programs with different schemas write one tree. All of them read what was acknowledged. */
class SchemaGrowthTest {

    private static final String[] MODES = {"OFF", "ON", "AUTO"};

    private final KvStore store = Sample.store();

    @AfterEach
    void close() {
        store.close();
    }

    private void create(Schema schema, String text) throws TextFormat.ParseException {
        ConfigRoot.builder(store, schema).create(message(schema, text)).close();
    }

    private static Message message(Schema schema, String text) throws TextFormat.ParseException {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(schema.root());
        TextFormat.merge(text, message);
        return message.build();
    }

    /** Reads a node, changes it and writes it back. */
    private void change(Schema schema, String path, String text) throws TextFormat.ParseException {
        try (ConfigRoot root = ConfigRoot.builder(store, schema).load()) {
            Message.Builder message = root.get(path).toBuilder();
            TextFormat.merge(text, message);
            root.update(path, message.build());
            assertThat(root.get(path)).as("the tree equals the written one").isEqualTo(message.build());
        }
    }

    private String read(Schema schema) {
        try (ConfigRoot root = ConfigRoot.builder(store, schema).load()) {
            return text(root.getDeep("/"));
        }
    }

    private static String text(Message message) {
        return TextFormat.printer()
                .emittingSingleLine(true)
                .printToString(message)
                .strip();
    }

    private void assertSound() {
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void anOlderProgramReplacesAOneofMemberThatItDoesNotKnow() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "string name = 1", "oneof addr string mac = 2", "oneof addr string ip = 3")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message(
                        "Root",
                        "string name = 1",
                        "oneof addr string mac = 2",
                        "oneof addr string ip = 3",
                        "oneof addr string host = 4")
                .schema()
                .build();
        create(newer, "host: 'h.example'");

        try (ConfigRoot root = ConfigRoot.builder(store, older).load()) {
            Message.Builder message = root.get("/").toBuilder();
            TextFormat.merge("ip: '10.0.0.1'", message);
            root.update("/", message.build());
            assertThat(root.get("/").getField(older.root().findFieldByName("ip")))
                    .isEqualTo("10.0.0.1");
        }

        assertThat(read(newer)).isEqualTo("ip: \"10.0.0.1\"");
        assertSound();
        try (ConfigRoot root = ConfigRoot.load(store)) {
            assertThat(root.diff("main~1", "main").changes())
                    .singleElement()
                    .satisfies(change -> assertThat(change.changedFieldPaths()).containsExactly("ip", "host"));
        }
    }

    @Test
    void anOlderProgramKeepsAnUnknownOneofMemberThatItDoesNotTouch() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "string name = 1", "oneof addr string mac = 2")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "string name = 1", "oneof addr string mac = 2", "oneof addr string host = 4")
                .schema()
                .build();
        create(newer, "host: 'h.example'");

        change(older, "/", "name: 'n'");

        assertThat(read(newer)).isEqualTo("name: \"n\" host: \"h.example\"");
        assertSound();
    }

    private static Schema modes(int known) {
        return new ProtoFile("proto2")
                .enumeration("Mode", Arrays.copyOf(MODES, known))
                .message(
                        "Root",
                        "string name = 1",
                        "map<string,enum.t.Mode> modes = 2",
                        "repeated enum.t.Mode list = 3",
                        "enum.t.Mode one = 4")
                .schema()
                .build();
    }

    @Test
    void unknownEnumValuesKeepTheirPlaceUntilAnOlderProgramSetsTheField() throws Exception {
        Schema older = modes(2);
        Schema newer = modes(3);
        String list = "list: AUTO list: ON";
        String maps = "modes { key: \"a\" value: AUTO } modes { key: \"b\" value: ON }";
        create(newer, maps + list + " one: AUTO");

        change(older, "/", "name: 'n'");
        assertThat(read(newer)).isEqualTo("name: \"n\" " + maps + " " + list + " one: AUTO");

        try (ConfigRoot root = ConfigRoot.builder(store, older).load()) {
            Message.Builder message = root.get("/").toBuilder();
            TextFormat.merge("one: ON list: OFF modes { key: 'a' value: ON }", message);
            root.update("/", message.build());
        }
        assertThat(read(newer))
                .isEqualTo("name: \"n\" modes { key: \"a\" value: ON } modes { key: \"b\" value: ON } " + list
                        + " list: OFF one: ON");
        assertSound();
    }

    @Test
    void aSchemaWithOtherNamesAndFewerAnnotationsDoesNotReplaceTheStoredOne() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "string name = 1", "string descr = 2", "int32 prio = 3")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "string name = 1", "string description = 2", "optional int32 prio = 3")
                .schema()
                .readOnly("t.Root.name")
                .build();
        create(newer, "description: 'd' prio: 0");

        change(older, "/", "descr: 'e'");

        try (ConfigRoot stored = ConfigRoot.load(store)) {
            assertThat(text(stored.get("/"))).isEqualTo("description: \"e\" prio: 0");
        }
        assertSound();
    }

    @Test
    void aSchemaThatSaysMoreAboutTheSameFieldsReplacesTheStoredOne() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "int32 prio = 3")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "optional int32 prio = 3")
                .schema()
                .build();
        create(older, "prio: 1");

        change(newer, "/", "prio: 0");
        assertThat(read(newer)).isEqualTo("prio: 0");
        change(older, "/", "prio: 2");
        change(newer, "/", "prio: 0");

        assertThat(read(newer)).isEqualTo("prio: 0");
        assertSound();
    }

    @Test
    void aFieldThatAnOlderProgramSetsToZeroIsZero() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "int32 prio = 3")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "optional int32 prio = 3")
                .schema()
                .build();
        create(newer, "prio: 5");

        change(older, "/", "prio: 0");

        assertThat(read(newer)).isEqualTo("prio: 0");
    }

    @Test
    void aDifferentPackingIsNeitherAChangeNorDamage() throws Exception {
        Schema plain = new ProtoFile("proto2")
                .message("Root", "string name = 1", "repeated .t.It its = 2")
                .message("It", "string id = 1", "repeated int32 vlans = 2")
                .schema()
                .child("t.Root.its", "id")
                .build();
        Schema packed = new ProtoFile("proto2")
                .message("Root", "string name = 1", "repeated .t.It its = 2", "string more = 3")
                .message("It", "string id = 1", "packed int32 vlans = 2")
                .schema()
                .child("t.Root.its", "id")
                .build();
        create(plain, "its { id: 'a' vlans: 1 vlans: 2 }");

        change(packed, "/", "name: 'n'");

        assertSound();
        try (ConfigRoot root = ConfigRoot.builder(store, packed).load()) {
            RevisionId before = root.head().revision();
            root.replaceSubtree("/", root.getDeep("/"));
            assertThat(root.head().revision()).isEqualTo(before);
        }
    }

    @Test
    void extensionsOfMessagesInAListSurviveAnUpdateWithoutThem() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "repeated .t.Stop stops = 1")
                .message("Stop", "string name = 1")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "repeated .t.Stop stops = 1")
                .message("Stop", "string name = 1", "string track = 100")
                .schema()
                .build();
        create(newer, "stops { name: 'A' track: '1' } stops { name: 'B' track: '2' }");

        try (ConfigRoot root = ConfigRoot.builder(store, older).load()) {
            root.update("/", message(older, "stops { name: 'new' } stops { name: 'B' } stops { name: 'A' }"));
        }

        assertThat(read(newer))
                .isEqualTo(
                        "stops { name: \"new\" } stops { name: \"B\" track: \"2\" } stops { name: \"A\" track: \"1\" }");
    }

    @Test
    void childrenThatAProgramSeesAsAnUnknownFieldAreRefused() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "string name = 1")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "string name = 1", "repeated .t.Port ports = 2")
                .message("Port", "string id = 1")
                .schema()
                .child("t.Root.ports", "id")
                .build();
        create(newer, "name: 'n' ports { id: 'a' }");
        ByteString passedOn = message(newer, "name: 'm' ports { id: 'b' }").toByteString();

        try (ConfigRoot root = ConfigRoot.builder(store, older).load()) {
            Message given = DynamicMessage.parseFrom(older.root(), passedOn);
            assertThatThrownBy(() -> root.replaceSubtree("/", given))
                    .isInstanceOf(TypeMismatchException.class)
                    .hasMessageContaining("field 2");
        }
        assertThat(read(newer)).isEqualTo("name: \"n\" ports { id: \"a\" }");
    }

    @Test
    void childrenThatWereStoredBeforeTheTreeKnewThemBecomeNodesWithAPut() throws Exception {
        Schema older = new ProtoFile("proto3")
                .message("Root", "string name = 1")
                .schema()
                .build();
        Schema newer = new ProtoFile("proto3")
                .message("Root", "string name = 1", "repeated .t.Port ports = 2")
                .message("Port", "string id = 1")
                .schema()
                .child("t.Root.ports", "id")
                .build();
        create(older, "name: 'n'");
        ByteString passedOn = message(newer, "name: 'm' ports { id: 'b' }").toByteString();
        try (ConfigRoot root = ConfigRoot.builder(store, older).load()) {
            root.replaceSubtree("/", DynamicMessage.parseFrom(older.root(), passedOn));
        }

        try (ConfigRoot root = ConfigRoot.builder(store, newer).load()) {
            assertThat(root.exists("/ports/b")).isFalse();
            try (CapturedLog log = new CapturedLog()) {
                root.branch("lab", "main").update("/", message(newer, "name: 'o'"));
                assertThat(log.text()).contains("this update drops the children in field");
            }
            root.replaceSubtree("/", root.getDeep("/"));
            assertThat(root.exists("/ports/b")).isTrue();
            root.update("/", message(newer, "name: 'o'"));
        }
        assertThat(read(newer)).isEqualTo("name: \"o\" ports { id: \"b\" }");
        assertSound();
    }
}
