package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** A tree with values in fields of every kind, the schemas that lack some of them, and an older branch. */
abstract class MigratedTrees {

    private static final List<String> FIELDS = List.of(
            "Root: repeated .t.Dev devs = 1",
            "Root: repeated .t.Dev spares = 2",
            "Dev: string id = 1",
            "Dev: string note = 2",
            "Dev: string legacy = 3",
            "Dev: string unused = 4",
            "Dev: repeated .t.Route routes = 5",
            "Dev: map<string,.t.Route> named = 6",
            "Dev: .google.protobuf.Any extra = 7",
            "Dev: repeated .t.Route hops = 8",
            "Dev: oneof address string ip = 9",
            "Dev: oneof line string serial = 10",
            "Dev: optional int32 mtu = 11",
            "Route: string to = 1",
            "Route: int32 metric = 2");

    static final Schema FIRST = schema();

    static final String START = """
            {devs: [{id: a, legacy: x, routes: [{to: r, metric: 5}, {to: s, metric: 6}], hops: [{to: h, metric: 1}, {to: i}]},
                    {id: b, legacy: y, note: n}, {id: c}],
             spares: [{id: s1}, {id: s2}]}""";

    final FaultyStore store = FaultyStore.over(Sample.store(), 1);
    private final List<ConfigRoot> opened = new ArrayList<>();

    /** A root without a schema of its own. */
    final ConfigRoot root = create(store);

    final ConfigBranch old = root.branch("old", "main");

    ConfigRoot create(KvStore in) {
        ConfigRoot.builder(in, FIRST)
                .follow(false)
                .create(message(FIRST.root(), START))
                .close();
        return closing(ConfigRoot.builder(in).follow(false).load());
    }

    /** Returns the first schema with changes: {@code -name} removes a field, and {@code Dev: string team = 20} adds one. */
    static Schema schema(String... changes) {
        return builder(changes).build();
    }

    static Schema.Builder builder(String... changes) {
        List<String> fields = new ArrayList<>(FIELDS);
        for (String change : changes) {
            if (change.startsWith("-")) {
                fields.removeIf(field -> field.contains(" " + change.substring(1) + " = "));
            } else {
                fields.add(change);
            }
        }
        ProtoFile file = new ProtoFile("proto3").enumeration("Mode", "MODE_UNSET", "MODE_X", "y");
        for (String type : List.of("Root", "Dev", "Route", "Bgp")) {
            file.message(
                    type,
                    fields.stream()
                            .filter(field -> field.startsWith(type + ": "))
                            .map(field -> field.substring(type.length() + 2))
                            .toArray(String[]::new));
        }
        FileDescriptorSet files = FileDescriptorSet.newBuilder()
                .addFile(AnyProto.getDescriptor().toProto())
                .addFile(file.file().addDependency("google/protobuf/any.proto"))
                .build();
        Schema.Builder schema = Schema.builder(files, "t.Root");
        Stream.of("Root.devs=id", "Root.spares=id", "Dev.hops")
                .map(child -> child.split("=", -1))
                .filter(child -> !List.of(changes).contains("-" + child[0].replaceFirst(".*\\.", "")))
                .forEach(child ->
                        schema.child("t." + child[0], Stream.of(child).skip(1).toArray(String[]::new)));
        return schema;
    }

    /** Returns the first schema with a field {@code mode}, whose enum has some values. */
    static Schema withModes(String... values) {
        FileDescriptorSet.Builder files = schema("Dev: enum.t.Mode mode = 20").files().toBuilder();
        files.getFileBuilder(1)
                .setEnumType(
                        0,
                        new ProtoFile("proto3")
                                .enumeration("Mode", values)
                                .file()
                                .getEnumType(0));
        return Schema.of(files.build(), "t.Root");
    }

    /** Returns a schema in the package {@code u}. Its children are annotations by then. */
    static Schema repackaged(Schema schema) {
        FileDescriptorSet.Builder files = schema.files().toBuilder();
        FileDescriptorProto.Builder file =
                files.getFileBuilder(files.getFileCount() - 1).setPackage("u");
        file.getMessageTypeBuilderList().forEach(MigratedTrees::repackage);
        return Schema.of(files.build(), "u.Root");
    }

    private static void repackage(DescriptorProto.Builder message) {
        message.getFieldBuilderList().stream()
                .filter(field -> field.hasTypeName())
                .forEach(field -> field.setTypeName(field.getTypeName().replaceFirst("^\\.t\\.", ".u.")));
        message.getNestedTypeBuilderList().forEach(MigratedTrees::repackage);
    }

    /** Returns the migration that drops some fields. */
    static Migration dropping(String... names) {
        Migration migration =
                Migration.to(schema(Stream.of(names).map(name -> "-" + name).toArray(String[]::new)));
        for (String name : names) {
            migration = migration.drop(name);
        }
        return migration;
    }

    /** Parses JSON whose names and simple texts need no quotes. */
    static Message message(Descriptor type, String json) {
        return new JsonCodec(type).read(JsonParser.parseString(json).toString(), type);
    }

    static Message dev(Schema schema, String json) {
        return message(schema.typesOf("/devs/*").get(0), json);
    }

    /** Returns a node with all below it as JSON without quotes and spaces. It shows unknown fields too. */
    static String text(ConfigView view, String path) {
        Message node = view.getDeep(path);
        return new JsonCodec(node.getDescriptorForType()).line(node).replaceAll("[\"\\s]", "");
    }

    /** Adds the devices d0, d1 and so on, each with a value in {@code legacy}. */
    static void addDevices(ConfigRoot tree, int count) {
        Message device = dev(FIRST, "{legacy: v}");
        tree.transactVoid(edit -> {
            for (int i = 0; i < count; i++) {
                edit.add("/devs", FIRST.with(device, FieldPath.parse("id"), "d" + i));
            }
        });
    }

    ConfigRoot program(Schema schema) {
        return closing(ConfigRoot.builder(store, schema).follow(false).load());
    }

    ConfigRoot closing(ConfigRoot other) {
        opened.add(other);
        return other;
    }

    @AfterEach
    void verifyAndClose() {
        store.heal();
        List<Verification.Fault> faults = Maintenance.verify(root).faults();
        opened.forEach(ConfigRoot::close);
        store.close();
        assertThat(faults).isEmpty();
    }
}
