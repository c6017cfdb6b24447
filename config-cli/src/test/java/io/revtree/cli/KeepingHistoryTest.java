package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No history goes unless somebody chose that, and its absence is told. */
class KeepingHistoryTest {

    private final CommandLineRun cli;
    private final String tokens;

    KeepingHistoryTest(@TempDir Path folder) {
        tokens = "--tokens=" + folder.resolve("tokens");
        cli = new CommandLineRun(folder).initSmall();
        cli.run("branch", "lab").succeeds();
        cli.run("set", "/devices/olt-1", "vlan=10").commit();
        cli.run("set", "/", "name=other", "--author", "ben", "-m", "unrelated").commit();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "prune | the history of lab, main is not kept",
                "prune --grace 1d | --last 1",
                "prune --keep lab:100 | the history of main is not kept",
                "prune --branch lab --last 1 | also prunes main",
                "prune --since 0m | minutes, not months"
            })
    void aDoubtfulPruneAsksOnATerminal(String command, String doubt) {
        for (String answer : List.of("", "\n", "n\n")) {
            Result refused = cli.onTerminal().runWith(answer, command.split(" "));
            assertThat(refused.code()).isOne();
            assertThat(refused.err()).contains(doubt, "this drops ", "[y/N]", "nothing was dropped");
        }
        assertThat(cli.run("log").out()).doesNotContain("pruned");
        assertThat(cli.runWith("y\n", command.split(" ")).code()).isZero();
        assertThat(cli.run("log").out()).contains("pruned");
    }

    @Test
    void aScriptIsWarnedIfCommitsGo() {
        Result pruned = cli.run("prune");
        assertThat(pruned.code()).isZero();
        assertThat(pruned.out()).startsWith("dropped 2 commits, kept 2\n");
        assertThat(pruned.err()).contains("warning: this drops 2 commits").doesNotContain("[y/N]");
        cli.run("prune").prints("dropped 0 commits, kept 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"prune --last 1", "prune --keep main:1 --keep lab:1", "prune --dry-run"})
    void aClearPruneAsksNothing(String command) {
        cli.onTerminal().run(command.split(" ")).succeeds();
    }

    @Test
    void blameNamesNoAuthorAcrossAGap() {
        cli.run("prune", "--last", "1").succeeds();

        assertThat(cli.run("blame", "/devices/olt-1").lines())
                .allMatch(line -> line.contains("\t-\t(at or before"))
                .noneMatch(line -> line.contains("ben") || line.contains("unrelated"));
        assertThat(cli.run("log", "/devices/olt-1").err()).contains("may be from a pruned commit");

        cli.run("set", "/devices/olt-1", "vlan=11", "--author", "carl").commit();
        assertThat(cli.run("blame", "/devices/olt-1", "vlan").out()).contains("\tcarl\t");
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | --strict | retention: all history; no hourly gc",
                "'' | --gc | retention: all history; hourly gc",
                "30d | --gc | retention: 30 days; hourly prune and gc",
                "30d | --retention=365d | retention: 365 days; hourly prune and gc"
            })
    void aServerFirstLogsWhatItServesAndKeeps(String variable, String option, String told) {
        try (RunningCommand server =
                cli.with("REVTREE_RETENTION", variable).start("serve", "--listen=0", tokens, "--name=prod", option)) {
            server.awaitPrinted("Ctrl-C");
            List<String> lines = server.printed().lines().toList();
            assertThat(lines.get(0)).startsWith("http://");
            assertThat(lines.get(1))
                    .contains("serves the tree prod", "rocksdb:" + cli.store(), "main is at")
                    .endsWith(told);
        }
    }

    @Test
    @Tag("ci")
    void aRetentionOfMinutesIsDoubted() {
        try (RunningCommand server = cli.start("serve", "--listen=0", tokens, "--retention=6m")) {
            server.awaitPrinted("6m means minutes, not months");
            assertThat(server.printed()).startsWith("http://");
        }
        assertThat(cli.onTerminal()
                        .runWith("n\n", "serve", "--listen=0", tokens, "--retention=6m")
                        .err())
                .contains("180d", "[y/N]", "was not started");
    }
}
