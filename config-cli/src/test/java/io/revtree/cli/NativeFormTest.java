package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --native} of the commands that read, and files that are maps. */
class NativeFormTest {
    private static final String APPS = """
    syntax = "proto3";
    import "revtree/options.proto";
    import "google/protobuf/any.proto";
    import "google/protobuf/wrappers.proto";
    message Root { repeated App apps = 1 [(revtree.child_node) = {key: "name"}]; }
    message App {
      string name = 1; bool checkout = 2; repeated string regions = 3; uint64 speed = 4; map<int64, float> weights = 5;
      optional int32 unset = 6; google.protobuf.Int64Value quota = 7; google.protobuf.Any extra = 8;
      repeated Port ports = 9 [(revtree.child_node) = {key: "id"}];
    }
    message Port { int64 id = 1; }
    """;

    private static final String FILES = """
    syntax = "proto3";
    import "revtree/options.proto";
    import "google/protobuf/struct.proto";
    import "google/protobuf/wrappers.proto";
    option (revtree.plain_spelling) = true;
    message Root {
      repeated Host hosts = 1 [(revtree.child_node) = {key: "name"}];
      repeated Zone zones = 2 [(revtree.child_node) = {key: "file_name"}];
      Free free = 3 [(revtree.child_node) = {}];
    }
    message Host {
      string name = 1 [(revtree.file_name) = true]; optional int64 max_bytes = 2 [json_name = "max-bytes"];
      map<int32, string> vlans = 3; repeated double sizes = 4; google.protobuf.Value more = 5; repeated string absent = 6;
              google.protobuf.DoubleValue ratio = 7;
    }
    message Zone {
      string file_name = 1 [(revtree.file_name) = true];
      map<string, Entry> file_content = 2 [(revtree.file_content) = true];
      optional string owner = 3;
    }
    message Entry { optional int32 ttl = 1; }
    message Free { google.protobuf.Struct file_content = 1 [(revtree.file_content) = true]; }
    """;

    private static final String HOST = """
    max-bytes: 9007199254740993
    vlans:
      10: office
    sizes:
    - 0
    - 3
    - 20000000
    - 0.0001
    - 12345678.5
    - -0.0
    - 1.0E+300
    - 1.0E-9
    more:
    - 20000000
    - 0.0001
    ratio: 20000000.0
    """;

    private static final String ZONE = "\"\":\n  ttl: 1\nwww:\n  ttl: 2\n";

    private final Path folder;
    private final CommandLineRun revtree;

    NativeFormTest(@TempDir Path folder) {
        this.folder = folder;
        this.revtree = new CommandLineRun(folder);
    }

    private CommandLineRun.Result run(String line) {
        return revtree.run(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("./", folder + "/"))
                .toArray(String[]::new));
    }

    private String out(String line) {
        CommandLineRun.Result result = run(line);
        assertThat(result.code()).as("%s", result).isZero();
        return result.out();
    }

    private String compact(String line) {
        return out(line).replaceAll("\\s", "").replace('"', '\'');
    }

    private void load(String proto, String container, String file) {
        revtree.file("s.proto", proto);
        out("init --root Root --schema ./s.proto");
        revtree.file("d/" + container + "/a.yaml", file);
        out("import ./d/" + container + " /" + container);
    }

    @Test
    void zerosAndEmptyListsAreThereButNoContainerThatWasNotRead() {
        load(APPS, "apps", "");
        String own = "{'name':'a','checkout':false,'regions':[],'speed':0,'weights':{}";

        assertThat(compact("get /apps/a")).isEqualTo("{'name':'a'}");
        assertThat(compact("get /apps/a --native")).isEqualTo(own + "}");
        assertThat(compact("find /apps/* --native")).isEqualTo("/apps/a" + own + "}");
        assertThat(compact("get / --depth 1 --native")).isEqualTo("{'apps':[" + own + "}]}");
        assertThat(compact("get /apps --depth 1 --native")).isEqualTo(own + ",'ports':[]}");
        assertThat(compact("export /apps/a --native")).isEqualTo(own + ",'ports':[]}");
        run("export --dir ./x --native").fails(2, "leave out --native");
        run("find --text a --native").fails(2, "--native");
    }

    @Test
    void theExampleOfTheManualHolds() throws IOException {
        load(APPS, "apps", "speed: 100");
        String shown =
                Files.readString(Path.of("../docs/reference/native-form.md")).split("```\n", 3)[1];

        assertThat(Stream.of(shown.split("\\$ revtree ", -1)).skip(1).map(step -> step.split("\n", 2)))
                .hasSize(2)
                .allSatisfy(step -> assertThat(out(step[0])).isEqualTo(step[1]));
    }

    @Test
    void allIntegersAreNumbers() {
        load(
                APPS,
                "apps",
                "{speed: 18446744073709551615, weights: {7: 2, 8: 0.1}, quota: 9007199254740993, extra: {'@type': x/Port}}");

        assertThat(compact("get /apps/a --native"))
                .contains(
                        "'speed':18446744073709551615,'weights':{'7':2,'8':0.1},'quota':9007199254740993,'extra':{'@type':'x/Port','id':0}");
        assertThat(compact("export /apps/a")).contains("'speed':'18446744073709551615','weights':{'7':2.0,");
        assertThat(out("get /apps/a --native --field weights --format yaml")).isEqualTo("7: 2\n8: 0.1\n");
        assertThat(out("get /apps/a --native --field speed --format json")).isEqualTo("18446744073709551615\n");
    }

    @Test
    void aSingleNodeEqualsItsFileAndOneOfSeveralKeepsItsKey() {
        load(FILES, "hosts", HOST);

        assertThat(out("export /hosts/a --native --format yaml")).isEqualTo(HOST);
        assertThat(out("export /hosts/a --format yaml")).isEqualTo("name: a\n" + HOST);
        assertThat(List.of("get /hosts", "export /hosts", "export /", "find /hosts/*"))
                .allSatisfy(read -> assertThat(compact(read + " --native")).contains("{'name':'a','max-bytes':9"));
        out("import ./d/hosts/a.yaml /hosts/b");
        assertThat(out("get /hosts/b --native --format yaml")).isEqualTo(HOST);
        assertThat(out("schema")).contains("(revtree.file_name) = true", "(revtree.file_content) = true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "yaml"})
    void theExportOfAContainerCanBeImported(String format) {
        load(FILES, "zones", ZONE);
        out("import ./d/zones/a.yaml /zones/b");
        String before = out("export");
        revtree.file("all." + format, out("export /zones --format " + format));
        out("rm --all /zones");
        assertThat(out("export /zones --format " + format)).isEqualTo("[]\n");

        out("import ./all." + format + " /zones");

        assertThat(out("export")).isEqualTo(before);
    }

    @Test
    void aFileCanBeAMap() {
        load(FILES, "zones", ZONE);
        out("import ./d/zones/a.yaml /free");
        revtree.file("fields.json", out("export /zones/a"));
        out("import ./fields.json /zones/a");

        assertThat(out("export /zones/a --native --format yaml")).isEqualTo(ZONE);
        assertThat(out("export /free --native --format yaml")).isEqualTo(ZONE);
        revtree.file("d/zones/a.yaml", ZONE.replace("2", "two"));
        assertThat(run("import ./d/zones /zones").err()).contains("a.yaml:4:");
        run("import ./d/zones/a.yaml /zones/a").fails(1, "line 4");
    }

    @Test
    void aFolderKeepsAMapAtTheTopOfItsFileUnlessThatWouldLoseAValue() {
        load(FILES, "zones", ZONE + "# the end\n");
        Path file = folder.resolve("d/zones/a.yaml");
        out("import ./d/zones/a.yaml /zones/b");
        out("set /zones/a file_content[\"www\"].ttl=3");
        out("export --dir ./d --split /zones/* --force");
        assertThat(file).hasContent(ZONE.replace("2", "3") + "# the end\n");
        assertThat(folder.resolve("d/zones/b.yaml")).hasContent(ZONE);

        revtree.file("d/zones/b.yaml", "mail: {ttl: 4}");
        out("apply ./d");
        assertThat(compact("get /zones/b --native")).isEqualTo("{'mail':{'ttl':4}}");

        out("set /zones/a owner=ann");
        out("set /zones/b file_content={\"owner\":{}}");
        String before = out("export");
        out("export --dir ./d");
        assertThat(file).content().contains("file_content:", "owner: ann");
        out("import ./d/zones /zones");
        assertThat(out("export")).isEqualTo(before);
    }
}
