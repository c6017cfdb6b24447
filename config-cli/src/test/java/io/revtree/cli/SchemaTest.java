package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema of a tree, from its beginning through newer versions. */
class SchemaTest {

    private static final String ANY = "import \"google/protobuf/any.proto\";\n";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void nothingYet() {
        revtree = new CommandLineRun(folder);
    }

    private String proto(String name, String... lines) {
        return revtree.file(name, "syntax = \"proto3\";\npackage lab;\n" + String.join("\n", lines) + "\n")
                .toString();
    }

    private void init(String... schema) {
        String[] command = {"init", "--root", "lab.Root", "--schema"};
        String[] all = Arrays.copyOf(command, command.length + schema.length);
        System.arraycopy(schema, 0, all, command.length, schema.length);
        revtree.run(all).commit();
    }

    /** A tree whose root has a name. */
    private void initSmallest() {
        init(proto("v1.proto", "message Root { string name = 1; }"));
    }

    @Test
    void messagesOfAllFilesCanStandInAnAny() {
        init(
                proto(
                        "root.proto",
                        ANY,
                        "message Root { google.protobuf.Any plugin = 1; }",
                        "message Address { string city = 1; }"),
                proto("lamp.proto", "import \"root.proto\";", "message Lamp { int32 watts = 1; Address place = 2; }"));
        revtree.run(
                        "set",
                        "/",
                        "plugin={\"@type\": \"type.googleapis.com/lab.Lamp\", \"watts\": 60, \"place\": {\"city\": \"Faro\"}}")
                .commit();
        assertThat(revtree.run("export").succeeds().out()).contains("\"watts\": 60", "\"city\": \"Faro\"");
        assertThat(revtree.run("diff", "main~1", "main", "--json-patch")
                        .succeeds()
                        .out())
                .contains("\"watts\":60");
        revtree.run(
                        "set",
                        "/",
                        "plugin={\"@type\": \"type.googleapis.com/google.protobuf.StringValue\", \"value\": \"x\"}")
                .commit();
        revtree.run("verify").succeeds();
    }

    @Test
    void aTypeForAnAnyCanBeAddedLater() {
        init(proto("root.proto", ANY, "message Root { google.protobuf.Any plugin = 1; }"));
        String lamp = "plugin={\"@type\": \"type.googleapis.com/lab.Lamp\", \"watts\": 60}";
        revtree.run("set", "/", lamp)
                .fails(1, "no type for type.googleapis.com/lab.Lamp; add the file that declares it");
        String file = proto("lamp.proto", "message Lamp { int32 watts = 1; }");
        revtree.run("schema", "--schema", file, "--dry-run").previews("+ message lab.Lamp");
        revtree.run("schema", "--schema", file).succeeds();
        revtree.run("set", "/", lamp).commit();
        String door = proto("door.proto", "message Door { bool open = 1; }");
        revtree.run("schema", "--schema", door, "--dry-run").previews("+ message lab.Door");
        revtree.run("schema", "--schema", door).succeeds();
        assertThat(revtree.run("get", "/").succeeds().out()).contains("\"watts\": 60");
    }

    @Test
    void theSchemaIsPrintedAsProtoText() {
        init(
                proto("root.proto", "import \"item.proto\";", "message Root {", "  repeated Item items = 1;", "}"),
                proto("item.proto", "message Item {", "  string id = 1;", "}"));
        revtree.run("schema")
                .prints(
                        "syntax = \"proto3\";",
                        "",
                        "package lab;",
                        "",
                        "import \"item.proto\";",
                        "",
                        "message Root {",
                        "  repeated Item items = 1;",
                        "}");
        assertThat(revtree.run("schema", "item.proto").lines()).contains("message Item {");
        assertThat(revtree.run("schema", "--all").lines()).contains("// item.proto", "// root.proto");
        revtree.run("schema", "absent.proto").fails(1, "absent.proto", "item.proto, root.proto");
    }

    @Test
    void theSchemaIsWrittenAsADescriptorSet() throws IOException {
        initSmallest();
        for (String option : List.of("--output", "--descriptor-set")) {
            Path file = folder.resolve("out.desc");
            revtree.run("schema", option, file.toString()).prints();
            assertThat(FileDescriptorSet.parseFrom(Files.readAllBytes(file)).getFileList())
                    .extracting(FileDescriptorProto::getName)
                    .containsExactly("v1.proto");
            Files.delete(file);
        }
        revtree.run("schema", "--output", folder.resolve("out.proto").toString())
                .prints();
        assertThat(folder.resolve("out.proto")).content().contains("message Root {");
    }

    @Test
    void aNewerVersionIsTakenAfterTellingWhatItChanges() {
        init(proto(
                "v1.proto",
                "import \"revtree/options.proto\";",
                "message Root { string name = 1; Mode mode = 2; Item first = 3; }",
                "enum Mode { OFF = 0; }",
                "message Item { string id = 1; }"));
        String newer = proto(
                "v2.proto",
                "import \"revtree/options.proto\";",
                "message Root { string title = 1; Mode mode = 2; Item first = 3;",
                "  repeated Part parts = 4 [(revtree.child_node) = {key: \"id\"}]; }",
                "enum Mode { OFF = 0; ON = 1; }",
                "message Item { string id = 1; int32 size = 2; }",
                "message Part { string id = 1; }");
        String[] changes = {
            "~ field lab.Root.name = 1: is now called title",
            "+ enum value lab.Mode.ON = 1",
            "+ field lab.Item.size = 2: int32",
            "+ children lab.Root.parts = 4: repeated lab.Part by key id",
            "+ message lab.Part"
        };
        revtree.run("schema", "--schema", newer, "--dry-run").previews(changes);
        assertThat(revtree.run("log").lines()).hasSize(1);

        List<String> lines = revtree.run("schema", "--schema", newer, "-m", "grow", "--author", "Ada")
                .lines();
        assertThat(lines.subList(0, lines.size() - 1)).containsExactly(changes);
        assertThat(revtree.run("log", "--long").lines().get(0))
                .startsWith(lines.get(lines.size() - 1))
                .contains("Ada", "grow");
        revtree.run("add", "/parts", "id=x").commit();
        revtree.run("set", "/", "title=t", "mode=ON").commit();
        assertThat(revtree.run("schema", "--schema", newer).err()).isEqualTo("revtree: nothing changed\n");
        revtree.run("verify").succeeds();
    }

    @Test
    void aVersionThatCannotReplaceTheOlderOneIsRefused() {
        initSmallest();
        String other = proto("v2.proto", "message Root { int32 name = 1; }");
        revtree.run("schema", "--schema", other).fails(1, "lab.Root.name (field 1): string in the tree and int32");
        String less = proto("v3.proto", "message Root { string title = 2; }");
        revtree.run("schema", "--schema", less, "--dry-run").fails(1, "lacks", "lab.Root.name = 1");
        revtree.run("schema", "--dry-run").fails(2, "--schema");
        assertThat(revtree.run("log").lines()).hasSize(1);
    }

    @Test
    void childrenThatWereNamedOnTheCommandLineStayChildren() {
        String v1 = proto("v1.proto", "message Root { repeated Item items = 1; }", "message Item { string id = 1; }");
        revtree.run("init", "--schema", v1, "--root", "lab.Root", "--child", "lab.Root.items=id")
                .commit();
        String printed = revtree.run("schema").succeeds().out();
        assertThat(printed).contains("repeated Item items = 1 [(revtree.child_node) = {key: \"id\"}];");

        String v2 = proto(
                "v2.proto",
                "message Root { repeated Item items = 1; repeated Item spares = 2; }",
                "message Item { string name = 1; }");
        revtree.run("schema", "--schema", v2, "--child", "lab.Root.spares=name").succeeds();
        revtree.run("add", "/items", "name=x").commit();
        revtree.run("add", "/spares", "name=y").commit();
        revtree.run("ls").prints("items", "spares");
    }

    @Test
    void aPrintedFileCanBeChangedAndTakenWithoutTheOthers() {
        init(
                proto("root.proto", "import \"item.proto\";", "message Root { Item item = 1; }"),
                proto("item.proto", "message Item { string id = 1; }"),
                proto("lamp.proto", "message Lamp { int32 watts = 1; }"));
        String text =
                revtree.run("schema").succeeds().out().replace("Item item = 1;", "Item item = 1; Item other = 2;");
        String file = revtree.file("edited/root.proto", text).toString();
        assertThat(revtree.run("schema", "--schema", file).lines())
                .hasSize(2)
                .startsWith("+ field lab.Root.other = 2: lab.Item");
        assertThat(revtree.run("schema", "--all").lines()).contains("message Lamp {");
    }

    @Test
    void aNewerVersionCanHaveAnotherFileName() {
        init(
                proto("root.proto", ANY, "message Root { google.protobuf.Any plugin = 1; }"),
                proto("lamp.proto", "import \"root.proto\";", "message Lamp { Root place = 1; int32 watts = 2; }"));
        String newer = proto("newer.proto", ANY, "message Root { google.protobuf.Any plugin = 1; string name = 2; }");
        assertThat(revtree.run("schema", "--schema", newer).lines())
                .hasSize(2)
                .startsWith("+ field lab.Root.name = 2: string");
        assertThat(revtree.run("schema", "--all").lines())
                .filteredOn(line -> line.startsWith("//"))
                .containsExactly("// google/protobuf/any.proto", "// newer.proto", "// lamp.proto");
        revtree.run("set", "/", "name=x", "plugin={\"@type\": \"type.googleapis.com/lab.Lamp\", \"watts\": 60}")
                .commit();
        assertThat(revtree.run("get", "/").out()).contains("\"watts\": 60");
    }

    @Test
    @Tag("ci")
    void branchesWithDifferentNewerSchemasCanBeMerged() {
        initSmallest();
        revtree.run("branch", "a").succeeds();
        String a = proto("a.proto", "message Root { string name = 1; string a = 10; }");
        String b = proto("b.proto", "message Root { string name = 1; string b = 11; }");
        revtree.run("schema", "--schema", a, "--branch", "a").succeeds();
        revtree.run("set", "/", "a=x", "--branch", "a").commit();
        revtree.run("schema", "--schema", b).succeeds();
        revtree.run("set", "/", "b=y").commit();
        revtree.run("merge", "a").fails(1, "lab.Root.a = 10", "lab.Root.b = 11", "revtree schema --schema FILE");

        String both = proto("both.proto", "message Root { string name = 1; string a = 10; string b = 11; }");
        revtree.run("schema", "--schema", both).succeeds();
        revtree.run("merge", "a").commit();
        revtree.run("get", "/").prints("{", "  \"a\": \"x\",", "  \"b\": \"y\"", "}");
    }

    @Test
    void aRenumberedEnumIsRefusedAlsoInADryRun() {
        init(proto("v1.proto", "enum Mode { UNSET = 0; ON = 1; }", "message Root { Mode mode = 1; }"));
        revtree.run("set", "/", "mode=ON").commit();
        String newer =
                proto("v1.proto", "enum Mode { UNSET = 0; AUTO = 1; ON = 2; }", "message Root { Mode mode = 1; }");

        assertThat(revtree.run("schema", "--schema", newer, "--dry-run").err())
                .contains("lab.Mode.ON is 1 in the tree and 2 in the new schema");
        assertThat(revtree.run("schema", "--schema", newer).code()).isEqualTo(1);
        assertThat(revtree.run("get", "/").out()).contains("\"ON\"");
    }

    @Test
    void aChangedOptionIsListedAndStored() {
        initSmallest();
        String newer = proto("v1.proto", "message Root { string name = 1 [deprecated = true]; }");

        assertThat(revtree.run("schema", "--schema", newer).succeeds().out())
                .contains("~ field lab.Root.name = 1: options [deprecated: true]; were []");
        assertThat(revtree.run("schema").out()).contains("[deprecated = true]");
    }

    @Test
    void everyStateIsPrintedByItsOwnSchema() {
        initSmallest();
        revtree.run("set", "/", "name=north").commit();
        revtree.run("branch", "next").succeeds();
        String newer = proto(
                "v1.proto",
                "message Root { string title = 1; repeated Site sites = 2; }",
                "message Site { string id = 1; }");
        revtree.run("schema", "--schema", newer, "--child", "lab.Root.sites=id", "--branch", "next")
                .succeeds();
        revtree.run("add", "/sites", "id=faro", "--branch", "next").commit();

        assertThat(revtree.run("get", "/", "--at", "main", "--branch", "next").out())
                .contains("\"name\": \"north\"");
        assertThat(revtree.run("export", "--at", "next").out()).contains("\"title\": \"north\"", "\"faro\"");
        assertThat(revtree.run("get", "/sites", "--at", "next").out()).contains("faro");
        assertThat(revtree.run("ls", "/sites", "--at", "next").out()).contains("faro");
        assertThat(revtree.run("find", "/sites/*", "id=faro", "--at", "next").out())
                .contains("/sites/faro");
        assertThat(revtree.run("diff", "next", "main", "/sites").out()).contains("- /sites/faro");
        assertThat(revtree.run("show", "next").out()).contains("+ /sites/faro");
        assertThat(revtree.run("merge", "next", "--dry-run").out()).contains("+ /sites/faro");
    }
}
