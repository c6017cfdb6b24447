package io.revtree;

import static io.revtree.MigratedTrees.dev;
import static io.revtree.MigratedTrees.message;
import static io.revtree.MigratedTrees.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.AnyProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.StructProto;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Programs whose schemas each have something that the other lacks. */
class SchemaUnionTest {

    /** A field of {@code Dev}, and a value of it. */
    private record Kind(String field, String value) {

        String name() {
            return value.substring(0, value.indexOf(':'));
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind("uint32 mtu = 2", "mtu:9000"),
            new Kind("optional int32 vlan = 3", "vlan:0"),
            new Kind("oneof address string ip = 4", "ip:x"),
            new Kind("oneof address string host = 5", "host:y"),
            new Kind("oneof line int32 serial = 6", "serial:0"),
            new Kind("map<string,.t.Route> routes = 7", "routes:{a:{to:b}}"),
            new Kind("repeated .t.Route hops = 8", "hops:[{to:c,via:{id:d}}]"),
            new Kind("enum.t.Mode mode = 9", "mode:ON"),
            new Kind(".google.protobuf.Duration delay = 10", "delay:5s"),
            new Kind(".google.protobuf.Struct free = 11", "free:{a:[b]}"));

    private KvStore store = Sample.store();
    private final List<ConfigRoot> opened = new ArrayList<>();

    @AfterEach
    void close() {
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
        opened.forEach(ConfigRoot::close);
        opened.clear();
        store.close();
    }

    /** Returns a file with some fields of {@code Dev}, and with only the types that they need. */
    private static ProtoFile file(String... fields) {
        String all = String.join(" ", fields);
        ProtoFile file = new ProtoFile("proto3")
                .message("Root", "repeated .t.Dev devs = 1")
                .message(
                        "Dev",
                        Stream.concat(Stream.of("string id = 1"), Stream.of(fields))
                                .toArray(String[]::new));
        if (all.contains("Route")) {
            file.message("Route", "string to = 1", ".t.Dev via = 2");
        }
        return all.contains("Mode") ? file.enumeration("Mode", "OFF", "ON") : file;
    }

    private static Schema.Builder schema(ProtoFile file) {
        FileDescriptorSet.Builder files = FileDescriptorSet.newBuilder();
        Stream.of(AnyProto.getDescriptor(), DurationProto.getDescriptor(), StructProto.getDescriptor())
                .filter(known -> file.file()
                        .toString()
                        .contains(known.getMessageTypes().get(0).getFullName()))
                .forEach(known -> {
                    files.addFile(known.toProto());
                    file.file().addDependency(known.getName());
                });
        return Schema.builder(files.addFile(file.file()).build(), "t.Root").child("t.Root.devs", "id");
    }

    private ConfigRoot open(Schema schema) {
        ConfigRoot root = ConfigRoot.builder(store, schema).open(DynamicMessage.getDefaultInstance(schema.root()));
        opened.add(root);
        return root;
    }

    /** Reads a node by the stored schema, as the command line does. */
    private String stored(String path) {
        try (ConfigRoot shell = ConfigRoot.load(store)) {
            return text(shell, path);
        }
    }

    @Test
    void theValuesOfAnyReleasesAreReadableByTheStoredSchemaWhichThenStays() {
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + Rounds.of(400); seed++) {
            store.close();
            store = Sample.store();
            Random random = new Random(seed * 7_919);
            for (int release = 0; release < 4; release++) {
                List<Kind> kinds =
                        KINDS.stream().filter(kind -> random.nextInt(3) == 0).toList();
                ProtoFile file = file(kinds.stream().map(Kind::field).toArray(String[]::new));
                file.file().setName("v" + random.nextInt(2) + ".proto");
                Schema schema = schema(file).build();
                ConfigRoot program = open(schema);
                for (Kind kind : kinds) {
                    String id = "d" + release + KINDS.indexOf(kind);
                    String value = "{id:" + id + "," + kind.value() + "}";
                    program.add("/devs", dev(schema, value));
                    assertThat(stored("/devs/" + id)).as("seed %s", seed).isEqualTo(value);
                }
            }
            for (ConfigRoot program : opened) {
                program.add(
                        "/devs",
                        message(
                                program.get("/")
                                        .getDescriptorForType()
                                        .findFieldByNumber(1)
                                        .getMessageType(),
                                "{id: last}"));
                assertThat(program.diff("main~1", "main").schemaChanges())
                        .as("seed %s", seed)
                        .isEmpty();
                program.remove("/devs/last");
                program.close();
            }
            opened.clear();
        }
    }

    @Test
    void aDropAtTheStartOfAnyReleaseTakesOneFieldAndStopsNoProgram() {
        long first = Long.getLong("revtree.seed", 1);
        for (long seed = first; seed < first + Rounds.of(400); seed++) {
            opened.forEach(ConfigRoot::close);
            opened.clear();
            store.close();
            store = Sample.store();
            Random random = new Random(seed * 7_919);
            Schema all = schema(file(KINDS.stream().map(Kind::field).toArray(String[]::new)))
                    .build();
            ConfigRoot oldest = open(all);
            Function<Kind, String> value = kind -> "{id:" + kind.name() + "," + kind.value() + "}";
            KINDS.forEach(kind -> oldest.add("/devs", dev(all, value.apply(kind))));
            List<Kind> left = new ArrayList<>(KINDS);
            for (int release = 0; release < 3; release++) {
                String dropped = left.remove(random.nextInt(left.size())).name();
                Stream<String> kept =
                        left.stream().filter(kind -> random.nextInt(4) > 0).map(Kind::field);
                Stream<String> added = Stream.of("string r" + release + " = 2" + release);
                Schema schema = schema(file(Stream.concat(kept, added).toArray(String[]::new)))
                        .build();
                opened.add(ConfigRoot.builder(store, schema)
                        .migration(Migration.to(schema).drop("Dev." + dropped).named(dropped))
                        .load());

                for (ConfigRoot program : opened) {
                    program.move("/devs/" + dropped, "/devs/away");
                    program.move("/devs/away", "/devs/" + dropped);
                }
                assertThat(stored("/devs/" + dropped)).as("seed %s", seed).isEqualTo("{id:" + dropped + "}");
                assertThat(stored("/"))
                        .as("seed %s", seed)
                        .contains(left.stream().map(value).toList());
            }
        }
    }

    @Test
    void newChildrenAreNodesForOtherReaders() {
        open(schema(file("string old = 3")).build());
        Schema second = schema(file("repeated .t.Port ports = 4").message("Port", "string name = 1"))
                .child("t.Dev.ports", "name")
                .build();

        open(second).add("/devs", dev(second, "{id: a, ports: [{name: p}]}"));

        assertThat(stored("/devs/a/ports/p")).isEqualTo("{name:p}");
    }

    @Test
    void aMoveByAnOlderProgramKeepsTheChildrenThatItLacks() {
        Schema second = schema(file("repeated .t.Dev ports = 4"))
                .child("t.Dev.ports", "id")
                .build();
        open(second).add("/devs", dev(second, "{id: a, ports: [{id: p}]}"));

        open(schema(file()).build()).move("/devs/a", "/devs/b");

        assertThat(stored("/devs/b")).isEqualTo("{id:b,ports:[{id:p}]}");
    }

    @Test
    void renamedTypesGetTheirAdditionsUnderTheStoredNames() {
        open(schema(file("string old = 3", ".t.Link link = 4")
                        .message("Link", "enum.t.Speed speed = 1")
                        .enumeration("Speed", "SLOW"))
                .build());
        Schema second = schema(file(".t.Line link = 4", ".t.Line spare = 5")
                        .message("Line", "enum.t.Rate speed = 1", "string to = 2")
                        .enumeration("Rate", "SLOW", "FAST"))
                .build();

        open(second).add("/devs", dev(second, "{id: a, link: {speed: FAST}, spare: {to: b}}"));

        assertThat(stored("/devs/a")).isEqualTo("{id:a,link:{speed:FAST},spare:{to:b}}");
    }

    @Test
    void aTypeThatOnlyAnAnyHoldsGetsItsNewFields() {
        open(schema(file(".google.protobuf.Any extra = 2").message("Extra", "string old = 1"))
                .build());
        Schema second = schema(file(".google.protobuf.Any extra = 2").message("Extra", "string fresh = 2"))
                .build();

        open(second).add("/devs", dev(second, "{id: a, extra: {'@type': 'x/t.Extra', fresh: b}}"));

        assertThat(stored("/devs/a")).contains("fresh:b");
    }

    @Test
    void theMembersThatTwoReleasesAddToAOneofExcludeEachOther() {
        Schema first = schema(file("oneof address string ip = 2")).build();
        open(first).add("/devs", dev(first, "{id: a, ip: x}"));

        open(schema(file("oneof address string host = 3")).build()).setField("/devs/a", "host", "y");

        assertThat(stored("/devs/a")).isEqualTo("{id:a,host:y}");
        assertThat(text(open(first), "/devs/a")).doesNotContain("ip");
    }

    @Test
    void aValueIsRefusedIfTheNameOfItsFieldHasAnotherNumber() {
        open(schema(file("uint32 vlan = 2", "string ports = 3")).build());
        Schema second = schema(file("uint64 vlan = 4", "repeated .t.Dev ports = 5", "uint32 mtu = 6"))
                .child("t.Dev.ports", "id")
                .build();
        ConfigRoot newer = open(second);

        newer.add("/devs", dev(second, "{id: a, mtu: 1}"));

        assertThatThrownBy(() -> newer.setField("/devs/a", "vlan", 7L))
                .isInstanceOf(TypeMismatchException.class)
                .hasMessageContainingAll("/devs/a", "t.Dev.vlan", "choose a new name");
        assertThatThrownBy(() -> newer.add("/devs/a/ports", dev(second, "{id: p}")))
                .hasMessageContaining("t.Dev.ports");
        assertThat(stored("/devs/a")).isEqualTo("{id:a,mtu:1}");
    }

    @Test
    void aHookBringsNoSuchValueIntoAMerge() {
        Schema first = schema(file("uint32 vlan = 2")).build();
        ConfigRoot older = open(first);
        older.branch("side", "main").add("/devs", dev(first, "{id: a}"));
        older.add("/devs", dev(first, "{id: b}"));
        ConfigRoot newer = open(schema(file("uint64 vlan = 4")).build());
        newer.proxy("/").before(ChangeKind.ADD, added -> newer.setField("/devs/b", "vlan", 7L));

        assertThatThrownBy(() -> newer.merge("side"))
                .isInstanceOf(TypeMismatchException.class)
                .hasMessageContainingAll("/devs/b", "t.Dev.vlan");
    }

    @Test
    void aDroppedFieldStaysOutOfATreeThatNeverHadItAndAnOmittedOneComesIn() {
        ProtoFile file = file("string segment = 4");
        file.file()
                .getMessageTypeBuilder(1)
                .addReservedRangeBuilder()
                .setStart(2)
                .setEnd(4);
        Schema newer = schema(file).build();
        ConfigRoot.builder(store, newer)
                .migration(Migration.to(newer).drop("Dev.vlan").named("v2"))
                .create(message(newer.root(), "{devs: [{id: a}]}"))
                .close();
        ConfigRoot older =
                open(schema(file("uint32 vlan = 2", "string note = 3")).build());

        older.setField("/devs/a", "note", "n");

        assertThatThrownBy(() -> older.setField("/devs/a", "vlan", 7))
                .hasMessageContainingAll("t.Dev.vlan", "leave it unset");
        assertThat(stored("/devs/a")).isEqualTo("{id:a,note:n}");
        assertThat(older.head().schema().typesOf("/devs/*").get(0).isReservedNumber(2))
                .isTrue();
    }
}
