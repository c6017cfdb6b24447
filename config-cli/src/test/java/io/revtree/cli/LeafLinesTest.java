package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lines of {@code diff} and {@code blame} for nested values. */
class LeafLinesTest {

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
        assertThat(Files.readString(Path.of("../docs/nested.md"))).contains(lines.get(0));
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

    private List<String> authors(String... command) {
        return revtree.run(command)
                .succeeds()
                .out()
                .lines()
                .map(line -> line.replaceAll("^(\\S+) *\t[^\t]*\t[^\t]*\t(\\w+).*", "$1 $2"))
                .toList();
    }
}
