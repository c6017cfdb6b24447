package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lines that tell a reviewer what a change does. */
class ReviewingTest {

    private static final String RULES_OFF = "~ message Net: rules are off; were on [may weaken a rule or a secret]";
    private static final String SCHEMA = """
            syntax = "proto3";
            import "revtree/options.proto";
            message Net {
              repeated Dev devs = 1 [(revtree.child_node) = {key: "name"}];
              repeated Prof profs = 2 [(revtree.child_node) = {key: "name"}];
            }
            message Prof { string name = 1; uint32 mtu = 2; }
            message Dev { string name = 1; uint32 vlan = 2; string prof = 3; }
            """;

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private final CommandLineRun revtree;

    ReviewingTest(@TempDir Path folder) throws IOException {
        revtree = new CommandLineRun(folder).with("REVTREE_AUTHOR", "anna").with("REVTREE_STORE", url);
        Path schema = Files.writeString(folder.resolve("net.proto"), SCHEMA);
        revtree.run("init", "--schema", schema.toString(), "--root", "Net", "--refers-to", "Dev.prof=/profs")
                .succeeds();
        run("add /profs name=p");
        List.of("a prof=p", "b", "c", "d").forEach(device -> run("add /devs name=" + device));
        run("branch b");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private List<String> run(String command) {
        Result result = revtree.run(command.split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err()).doesNotContain("nothing");
        return result.out().lines().toList();
    }

    @Test
    void aChangeOfTheSchemaAloneIsAChange() {
        assertThat(run("schema --no-rules --branch b")).contains(RULES_OFF);
        run("propose b -m tidy");

        for (String command :
                List.of("diff main b", "diff main b --unified", "show b", "merge b --dry-run", "proposals 1")) {
            assertThat(run(command)).as(command).contains(RULES_OFF).doesNotContain("(no changes)");
        }
        run("land 1");
        assertThat(run("proposals 1")).contains(RULES_OFF);
    }

    @Test
    void aReviewHasItsCommitsAndThenItsGroups() {
        for (String edit : List.of(
                "add /devs name=0 vlan=1 -m Tidy\n\nFriday",
                "mv /profs/p /profs/q",
                "set /devs/b vlan=7",
                "set /devs/c vlan=7",
                "rm /devs/d")) {
            run(edit + " --branch b");
        }
        run("propose b -m tidy");

        assertThat(run("proposals 1"))
                .anyMatch(line -> line.matches("commit \\w+ by anna .*"))
                .containsSequence(
                        "  | Tidy",
                        "  |",
                        "  | Friday",
                        "",
                        "nodes: 1 removed, 1 renamed, 2 changed, 1 added",
                        "- /devs/d {\"name\":\"d\"}",
                        "> /profs/p renamed to /profs/q, 1 reference follows",
                        "the same edit in 2 nodes:",
                        "~ /devs/b vlan: unset -> 7",
                        "~ /devs/c vlan: unset -> 7",
                        "+ /devs/0 {\"name\":\"0\",\"vlan\":1}");
        assertThat(run("proposals"))
                .singleElement()
                .asString()
                .startsWith("1\topen\t")
                .endsWith("\ttidy\tready");
    }
}
