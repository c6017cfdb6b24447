package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for --dry-run and --take of the commands that make a commit. */
@Tag("ci")
class PreviewingTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
    }

    @Test
    void aDryRunPrintsWhatDiffWouldPrintAndCommitsNothing() {
        revtree.run("set", "/devices/olt-1", "vlan=7").commit();
        String olt = revtree.run("get", "/devices/olt-1", "--deep").succeeds().out();
        String file = revtree.file("olt.json", olt.replace("\"vlan\": 7", "\"vlan\": 8"))
                .toString();
        String head = newest();
        Map<List<String>, String> changes = Map.of(
                List.of("set", "/devices/olt-1", "vlan=9"), "~ /devices/olt-1 vlan: 7 -> 9",
                List.of("add", "/devices", "id=new"), "+ /devices/new {\"id\":\"new\"}",
                List.of("rm", "/adapters/xgs"),
                        "- /adapters/xgs {\"id\":\"xgs\",\"vendor\":\"Söhne\",\"config\":{\"log_level\":\"DEBUG\",\"retries\":0}}",
                List.of("import", "--at-path", "/devices/olt-1", file), "~ /devices/olt-1 vlan: 7 -> 8",
                List.of("restore", "/devices/olt-1", "main~1"), "~ /devices/olt-1 vlan: 7 -> 5",
                List.of("revert", "main"), "~ /devices/olt-1 vlan: 7 -> 5");
        changes.forEach((command, line) -> {
            revtree.run(with(command, "--dry-run")).previews(line);
            assertThat(newest()).as("%s", command).isEqualTo(head);
        });
        CommandLineRun.Result same = revtree.run("set", "/", "name=small", "--dry-run");
        assertThat(same.err()).isEqualTo("change " + same.changeId() + "\nrevtree: nothing would change\n");
        assertThat(same.out()).isEmpty();
        assertThat(same.code()).isZero();
    }

    @Test
    void aDryRunOfAMergePrintsChangesAndConflicts() {
        branches();
        CommandLineRun.Result merge = revtree.run("merge", "rollout", "--dry-run");
        assertThat(merge.code()).isEqualTo(1);
        assertThat(merge.out().lines())
                .containsExactly(
                        "~ /devices/olt-1 vendor: unset -> \"v\"",
                        "! / name: base \"small\", ours \"mine\", theirs \"theirs\"",
                        "! /devices/olt-1 vlan: base 5, ours 6, theirs 7");
        revtree.run("merge", "rollout", "--take", "theirs", "--take", "ours:/devices", "--dry-run")
                .previews("~ / name: \"mine\" -> \"theirs\"", "~ /devices/olt-1 vendor: unset -> \"v\"");
        assertThat(revtree.run("log").lines()).hasSize(4);
    }

    @Test
    void takeDecidesConflictsAndTheLongestPathWins() {
        branches();
        revtree.run("merge", "rollout", "--take", "theirs:/devices")
                .isConflict("! / name: base \"small\", ours \"mine\", theirs \"theirs\"");
        revtree.run(
                        "merge",
                        "rollout",
                        "--take",
                        "ours",
                        "--take",
                        "theirs:/devices/olt%2D1",
                        "--take",
                        "ours:/devices",
                        "-m",
                        "both")
                .commit();
        assertThat(revtree.run("get", "/devices/olt-1").succeeds().out()).contains("\"vlan\": 7", "\"vendor\": \"v\"");
        assertThat(revtree.run("get", "/").succeeds().out()).contains("\"name\": \"mine\"");
        assertThat(revtree.run("log", "-n", "1").lines().get(0)).endsWith("\tboth");
    }

    @Test
    void takeDecidesConflictsOfRevertAndCherryPick() {
        branches();
        revtree.run("cherry-pick", "rollout~1")
                .isConflict("! / name: base \"small\", ours \"mine\", theirs \"theirs\"");
        revtree.run("cherry-pick", "rollout~1", "--take", "theirs").commit();
        revtree.run("revert", "main~1").isConflict("! / name: base \"mine\", ours \"theirs\", theirs \"small\"");
        revtree.run("revert", "main~1", "--take", "theirs").commit();
        assertThat(revtree.run("get", "/").succeeds().out()).contains("\"name\": \"small\"");
    }

    @Test
    void aTakeThatDecidesNothingIsRefused() {
        branches();
        String head = newest();
        for (String command : List.of("merge rollout", "cherry-pick rollout", "revert rollout")) {
            List<String> words = List.of((command + " --take ours --take theirs:/devices/OLT-1").split(" ", -1));
            for (String option : List.of("--dry-run", "--message=m")) {
                revtree.run(with(words, option)).fails(1, "theirs:/devices/OLT-1 decides nothing", "/devices/olt-1");
            }
        }
        assertThat(newest()).isEqualTo(head);
    }

    @Test
    void takeNeedsASideAndAPathThatCanBe() {
        revtree.run("merge", "main", "--take", "mine").fails(2, "--take mine does not name a side", "theirs:PATH");
        revtree.run("merge", "main", "--take", "ours:/devcies").fails(1, "/devcies", "devices");
    }

    /** Makes two branches that conflict in the name of the network and a VLAN. */
    private void branches() {
        revtree.run("branch", "rollout").prints();
        revtree.run("set", "/", "name=theirs", "--branch", "rollout").commit();
        revtree.run("set", "/devices/olt-1", "vlan=7", "vendor=v", "--branch", "rollout")
                .commit();
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        revtree.run("set", "/", "name=mine").commit();
    }

    private String newest() {
        return revtree.run("log", "--long", "-n", "1").lines().get(0).substring(0, 64);
    }

    private static String[] with(List<String> command, String option) {
        String[] all = command.toArray(new String[command.size() + 1]);
        all[command.size()] = option;
        return all;
    }
}
