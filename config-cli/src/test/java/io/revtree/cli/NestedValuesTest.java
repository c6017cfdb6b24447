package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Differences, blame and edits of nested values in the shell. */
class NestedValuesTest {

    private static final String WEB = "/listeners/web";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void changeOneRoute() {
        revtree = new CommandLineRun(folder);
        Path proto = revtree.file("gateway.proto", """
                syntax = "proto3";
                message Gateway { repeated Listener listeners = 1; }
                message Listener { string name = 1; repeated Route routes = 2; repeated string zones = 3; }
                message Route { Match match = 1; string cluster = 2; }
                message Match { string prefix = 1; }
                """);
        revtree.run("init", "--schema", proto.toString(), "--root", "Gateway", "--child", "Gateway.listeners=name")
                .commit();
        commit("Anna", "/a", "[east, west]");
        commit("Ben", "/b", "[east]");
    }

    private void commit(String author, String prefix, String zones) {
        Path file = revtree.file("tree.yaml", """
                listeners:
                - name: web
                  zones: %s
                  routes:
                  - {match: {prefix: /}, cluster: home}
                  - {match: {prefix: %s}, cluster: shop}
                """.formatted(zones, prefix));
        revtree.run("import", file.toString(), "--author", author).commit();
    }

    @Test
    void aChangedRouteIsTheLineOfTheManualUnlessWholeFieldsAreAskedFor() throws IOException {
        List<String> lines =
                revtree.run("diff", "main~1").succeeds().out().lines().toList();

        assertThat(lines)
                .containsExactly(
                        "~ /listeners/web routes[1].match.prefix: \"/a\" -> \"/b\"",
                        "~ /listeners/web zones[1]: removed \"west\"");
        assertThat(Files.readString(Path.of("../docs/reference/nested.md"))).contains(lines.get(0));
        assertThat(revtree.run("show", "--whole").succeeds().out())
                .contains("~ /listeners/web zones: [\"east\",\"west\"] -> [\"east\"]");
    }

    @Test
    void aBlameDividesAListAsFarAsItsCommitsDiffer() {
        assertThat(authors("blame", WEB))
                .containsExactly(
                        "name Anna",
                        "routes[0] Anna",
                        "routes[1].match.prefix Ben",
                        "routes[1].cluster Anna",
                        "zones Ben");
        assertThat(authors("blame", WEB, "--whole")).containsExactly("name Anna", "routes Ben", "zones Ben");
        assertThat(authors("blame", WEB, "routes[cluster=home]"))
                .containsExactly("routes[0].match.prefix Anna", "routes[0].cluster Anna");
    }

    @Test
    @Tag("ci")
    void anUndoThatWasCherryPickedIsTakenBackLikeAnyChange() {
        String field = "routes[0].cluster";
        revtree.run("branch", "lab").succeeds();
        String set = revtree.run("set", WEB, field + "=lab", "--branch", "lab").commit();
        String undo = revtree.run("undo", WEB, field, "--branch", "lab").out().strip();
        revtree.run("cherry-pick", set).commit();
        revtree.run("cherry-pick", undo).commit();

        assertThat(revtree.run("undo", WEB, field).err()).contains("undid 1 change");

        revtree.run("get", WEB, "--field", field).prints("lab");
    }

    @Test
    void aPathLeadsIntoANodeThatIsItselfAStruct() {
        CommandLineRun free = new CommandLineRun(folder.resolve("free"));
        Path proto = free.file("free.proto", """
                syntax = "proto3";
                import "google/protobuf/struct.proto";
                message Chart { google.protobuf.Struct values = 1; }
                """);
        free.run("init", "--schema", proto.toString(), "--root", "Chart", "--child", "Chart.values")
                .commit();
        free.runWith("{\"values\": {\"replicas\": 2}}", "import", "-").commit();

        free.run("set", "/values", "image.tag=v1").commit();

        free.run("diff", "main~1").prints("~ /values image: unset -> {\"tag\":\"v1\"}");
    }

    @Test
    void pathsIntoListsAreBounded() {
        Stream<String> appends = Stream.generate(() -> "zones[+]=x").limit(1001);

        revtree.run(Stream.concat(Stream.of("set", WEB), appends).toArray(String[]::new))
                .fails(1, "at most 1000 paths into lists");
    }

    private List<String> authors(String... command) {
        return revtree.run(command)
                .succeeds()
                .out()
                .lines()
                .map(line -> line.replaceAll("^(\\S+) *\t[^\t]*\t[^\t]*\t(\\w+).*", "$1 $2"))
                .toList();
    }
}
