package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules, as {@code init} and {@code schema} declare, change and print them. */
@Tag("ci")
class RuleOptionsTest {

    private static final String RANGE = " [(buf.validate.field).uint32 = {gte: 1, lte: 4094}]";
    private static final String IMPORT = "import \"buf/validate/validate.proto\";";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void nothingYet() {
        revtree = new CommandLineRun(folder);
    }

    private String lab(String imports, String rule) {
        String proto = """
                syntax = "proto3";
                package lab;
                import "revtree/options.proto";
                %s
                message Lab {
                  repeated Port ports = 1 [(revtree.child_node) = {key: "id"}];
                  repeated Profile profiles = 2 [(revtree.child_node) = {key: "id"}];
                }
                message Port { string id = 1; uint32 vlan = 2%s; string profile = 3; string address = 4; }
                message Profile { string id = 1; }
                """.formatted(imports, rule);
        return revtree.file("lab.proto", proto).toString();
    }

    /** Runs the dry run that the manual shows, compares its output, and returns its notes. */
    private String runExample(String start) throws IOException {
        List<String> example = Files.readAllLines(Path.of("../docs/guides/rules.md")).stream()
                .dropWhile(line -> !line.startsWith("revtree " + start))
                .takeWhile(line -> !line.equals("```"))
                .toList();
        var dryRun = revtree.run(example.get(0)
                .substring("revtree ".length())
                .replace("lab.proto", folder.resolve("lab.proto").toString())
                .split(" ", -1));
        assertThat(dryRun.out().lines()).containsExactlyElementsOf(example.subList(1, example.size()));
        return dryRun.err();
    }

    @Test
    void theFirstExampleOfTheManualPrintsWhatItShows() throws IOException {
        String[] blocks = Files.readString(Path.of("../docs/guides/rules.md")).split("```(proto)?\n", -1);
        Path proto = revtree.file("net.proto", "syntax = \"proto3\";\n" + blocks[1]);
        revtree.run("init", "--root", "Network", "--schema", proto.toString()).commit();
        revtree.run("add", "/profiles", "name=office").commit();
        revtree.run("add", "/ports", "name=p1", "vlan=10", "profile=office").commit();
        List<String> shown = blocks[3].lines().toList();

        assertThat(shown).hasSize(4);
        for (int i = 0; i < shown.size(); i += 2) {
            var refused =
                    revtree.run(shown.get(i).substring("revtree ".length()).split(" ", -1));
            assertThat(refused.code()).isOne();
            assertThat((refused.out() + refused.err()).lines()).contains(shown.get(i + 1));
        }
    }

    @Test
    void rulesAreOffUntilTheOwnerSwitchesThemOnAndDataMustSatisfyThem() throws IOException {
        assertThat(revtree.run("init", "--root", "lab.Lab", "--schema", lab(IMPORT, RANGE))
                        .err())
                .contains("1 declaration has validation rules, which are off", "revtree schema --rules");
        assertThat(revtree.run("schema").err()).contains("--rules");
        revtree.run("add", "/ports", "id=a", "vlan=7").commit();
        assertThat(runExample("schema --rules")).contains("programs need config-rules to commit");
        revtree.run("set", "/ports/a", "vlan=5000").commit();

        for (var refused : List.of(revtree.run("schema", "--rules", "--dry-run"), revtree.run("schema", "--rules"))) {
            assertThat(refused.code()).isOne();
            assertThat(refused.out()).contains("! /ports/a vlan = 5000");
            assertThat(refused.err()).contains("1 violation;", "--keep-violations");
        }

        assertThat(revtree.run("schema", "--rules", "--keep-violations").code()).isZero();
        assertThat(revtree.run("set", "/ports/a", "vlan=5001").code()).isOne();
        var off = revtree.run("schema", "--no-rules");
        assertThat(off.out()).contains("rules are off; were on");
        assertThat(off.err()).contains("[weakens-schema]").doesNotContain("[no-effect]");
        revtree.run("set", "/ports/a", "vlan=5001").commit();
    }

    @Test
    void aDeletedAnnotationIsGoneAndDeclaredRulesStayUntilTheyAreRemoved() throws IOException {
        revtree.run(
                        "init",
                        "--root",
                        "lab.Lab",
                        "--schema",
                        lab(IMPORT, RANGE),
                        "--refers-to",
                        "lab.Port.profile=/profiles",
                        "--unique",
                        "lab.Port.address")
                .commit();
        String bare = lab("", "");

        assertThat(runExample("schema --schema")).contains("change ");
        assertThat(revtree.run("schema", "--schema", bare).err()).contains("of lab.Port.vlan;", "[weakens-schema]");

        revtree.run("add", "/ports", "id=a", "vlan=5000").commit();
        assertThat(revtree.run("schema").succeeds().out())
                .contains("[(revtree.refers_to) = \"/profiles\"]", "[(revtree.unique) = true]");
        assertThat(revtree.run("schema", "--refers-to", "lab.Port.profile=", "--no-unique", "lab.Port.address")
                        .out())
                .contains("refers_to is none; was /profiles", "unique is off; was on");
    }

    @Test
    void rulesArePrintedAsTheyWereWrittenAndCompileAgain() {
        revtree.file("validate/validate.proto", """
                syntax = "proto2";
                package validate;
                import "google/protobuf/descriptor.proto";
                extend google.protobuf.MessageOptions { optional bool disabled = 1071; }
                extend google.protobuf.FieldOptions { optional FieldRules rules = 1071; }
                message FieldRules { optional StringRules string = 14; }
                message StringRules { optional uint64 min_len = 2; }
                """);
        List<String> lines = List.of(
                "extend buf.validate.UInt32Rules {",
                "optional bool even = 1801 [(buf.validate.predefined).cel = {id: \"even\", expression: \"this % 2u == 0u\"}];",
                "}",
                "message Root {",
                "option (buf.validate.message).cel = {id: \"a\", message: \"grün\", expression: \"this.a != 7u\"};",
                "optional uint32 a = 1 [(buf.validate.field).uint32 = {gte: 1, lte: 4294967295, [lab.even]: true}];",
                "optional string b = 2 [(validate.rules).string = {min_len: 1}];",
                "optional bytes c = 3 [(buf.validate.field).bytes = {in: [\"\\377\", \"a\"]}];",
                "optional double d = 4 [(buf.validate.field).double = {gt: -inf}, (buf.validate.field).ignore = IGNORE_ALWAYS];",
                "}",
                "message Other {",
                "option (validate.disabled) = true;",
                "}");
        Path root = revtree.file(
                "root.proto",
                "syntax = \"proto2\"; package lab; import \"validate/validate.proto\";" + IMPORT
                        + String.join("\n", lines));
        revtree.run("init", "--root", "lab.Root", "--schema", root.toString(), "--rules")
                .commit();

        String printed = revtree.run("schema").succeeds().out();

        assertThat(printed).contains(lines);
        String again = revtree.file("out/root.proto", printed).toString();
        assertThat(revtree.run("schema", "--schema", again).succeeds().out()).doesNotContain("rule is");
        Path all = folder.resolve("all");
        revtree.run("schema", "--dir", all.toString()).succeeds();
        revtree.run(
                        "schema",
                        "--include",
                        all.toString(),
                        "--schema",
                        all.resolve("root.proto").toString())
                .isNote("nothing changed");
    }

    @Test
    void optionsThatContradictEachOtherAreRefused() {
        assertThat(revtree.run("schema", "--no-rules", "--unique", "a.B.c").err())
                .contains("--no-rules contradicts");
        assertThat(revtree.run("schema", "--unique", "a.B.c", "--no-unique", "a.B.c")
                        .err())
                .contains("the same field");
        assertThat(revtree.run("schema", "--refers-to", "a.B.c").err()).contains("form pkg.Message.field=path");
        assertThat(revtree.run("schema", "--keep-violations").code()).isEqualTo(2);
    }
}
