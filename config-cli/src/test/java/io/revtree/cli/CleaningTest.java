package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for prune and gc. */
class CleaningTest {

    @TempDir
    private Path folder;

    private CommandLineRun tree() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        cli.run("tag", "small").succeeds();
        for (int i = 0; i < 5; i++) {
            cli.run("set", "/devices/olt-1", "vlan=" + (10 + i)).commit();
        }
        return cli;
    }

    @Test
    void anAgeThatIsNegativeOrHasNoBeginningIsRefused() {
        CommandLineRun cli = new CommandLineRun(folder); // without a tree, so that no server starts
        for (String age : List.of("-30d", "99999999999999d", "9223372036854775807d", "")) {
            cli.run("prune", "--since=" + age).fails(2, "--since", "30d");
            cli.run("serve", "--retention=" + age).fails(2, "--retention", "30d");
        }
        cli.run("prune", "--since", "2999-01-01").fails(2, "--since", "future");
        cli.run("prune", "--grace=-1s").fails(2, "--grace");
    }

    @Test
    void anAgeOfZeroKeepsTheNewestAndTheTaggedCommit() {
        assertThat(tree().run("prune", "--since", "0s", "--dry-run").lines())
                .contains("would drop 5 commits, and keep 2");
    }

    @Test
    void aMisspeltBranchToKeepPrunesNothing() {
        CommandLineRun cli = tree();

        cli.run("prune", "--last", "1", "--keep", "mian:100").fails(1, "no branch 'mian'", "main");

        assertThat(cli.run("log").lines()).hasSize(7);
    }

    @Test
    @Tag("ci")
    void logShowsWhereCommitsWerePruned() {
        CommandLineRun cli = tree();
        String old = cli.run("log", "--long").lines().get(3).split("\t", -1)[0];
        List<String[]> before = cli.run("log").lines().stream()
                .map(line -> line.split("\t", -1))
                .toList();
        String[] newest = before.get(2);
        String[] oldest = before.get(6);
        String ends = "the newest of them is %s of %s, the oldest %s of %s"
                .formatted(newest[0], newest[1], oldest[0], oldest[1]);
        assertThat(cli.run("prune", "--last", "2", "--dry-run").lines())
                .containsExactly("would drop 4 commits, and keep 3", ends);
        assertThat(cli.run("log").lines()).hasSize(7);

        List<String> pruned = cli.run("prune", "--last", "2", "--grace", "0s").lines();
        assertThat(pruned.get(0)).isEqualTo("dropped 4 commits, kept 3");
        assertThat(pruned.get(1)).isEqualTo(ends);
        assertThat(pruned.get(2)).startsWith("readable by their ids until ");

        List<String> log = cli.run("log").lines();
        assertThat(log).hasSize(5);
        assertThat(log.get(2)).isEqualTo("-- 3 commits were pruned here");
        assertThat(log.get(4)).isEqualTo("-- 1 commit was pruned here");
        assertThat(cli.run("log", "-n", "2").lines()).hasSize(2);

        String counted = cli.run("gc", "--dry-run").lines().get(0);
        assertThat(counted).matches("would delete \\d+ objects of \\d+ bytes, and keep \\d+");
        assertThat(cli.run("gc", "--rate", "100000").lines().get(0)).matches("deleted [1-9]\\d* objects, kept \\d+");
        cli.run("gc").prints("deleted 0 objects, kept " + counted.replaceAll(".* ", ""));
        cli.run("get", "/devices/olt-1", "--at", old).fails(1, "pruned");
        cli.run("get", "/devices/olt-1", "--at", old.substring(0, 8)).fails(1, old.substring(0, 8), "pruned");
        cli.run("get", "/devices/olt-1", "--at", "main~3").fails(1, "pruned");
        cli.run("get", "/devices/olt-1", "--at", "small").succeeds();
        cli.run("export").succeeds();
        cli.run("prune", "--last", "1").succeeds();
    }

    @Test
    @Tag("ci")
    void progressIsPrintedOnStderr() {
        CommandLineRun cli = tree().withConstantProgress();
        for (String[] prune : new String[][] {{"prune", "--dry-run"}, {"prune", "--grace", "0s"}}) {
            CommandLineRun.Result pruned = cli.run(prune);
            assertThat(pruned.code()).isZero();
            assertThat(pruned.err()).endsWith("revtree: 7 commits checked, 5 to be dropped\n");
            assertThat(pruned.out()).contains("5 commits").doesNotContain("checked");
        }
        for (String[] gc : new String[][] {{"gc", "--dry-run"}, {"gc"}}) {
            CommandLineRun.Result collected = cli.run(gc);
            assertThat(collected.code()).isZero();
            assertThat(collected.err().lines())
                    .anyMatch(line -> line.matches("revtree: \\d+ reachable objects found"))
                    .last()
                    .asString()
                    .matches("revtree: \\d+ objects checked, [1-9]\\d* unreachable");
            assertThat(collected.out()).doesNotContain("checked");
        }
    }

    @Test
    void wrongValuesOfOptionsAreRefused() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        cli.run("prune", "--last", "0").fails(2, "--last", "at least 1");
        cli.run("prune", "--since", "yesterday").fails(2, "--since", "30d");
        cli.run("prune", "--since", "2026-02-31").fails(2, "--since", "2026-01-31");
        cli.run("prune", "--grace", "5").fails(2, "--grace", "12h");
        cli.run("prune", "--keep", "main").fails(2, "BRANCH:N");
        cli.run("prune", "--keep", "main:x").fails(2, "number");
        cli.run("gc", "--rate", "0").fails(2, "--rate", "at least 1");
    }

    @Test
    void theMomentOfSinceIsPrinted() {
        CommandLineRun cli = tree();
        assertThat(cli.run("prune", "--since", "2026-01-31", "--dry-run").lines())
                .element(1)
                .isEqualTo("all commits since 2026-01-31T00:00:00Z are kept");
        String minutes = cli.run("prune", "--since", "6m", "--dry-run").lines().get(1);
        Instant moment = Instant.parse(minutes.replaceAll("[a-z]+ | [a-z]+", ""));
        assertThat(Duration.between(moment, Instant.now())).isBetween(Duration.ofMinutes(6), Duration.ofMinutes(11));
    }

    @Test
    void aCommitIsKeptIfAnyOptionKeepsIt() {
        CommandLineRun cli = tree();
        assertThat(cli.run("prune", "--since", "1d", "--dry-run").lines())
                .first()
                .isEqualTo("would drop 0 commits, and keep 7");
        assertThat(cli.run("prune", "--keep", "main:4", "--dry-run").lines())
                .first()
                .isEqualTo("would drop 2 commits, and keep 5");

        String now = Instant.now().toString();
        for (int i = 0; i < 2; i++) {
            cli.run("set", "/devices/olt-1", "vlan=" + (20 + i)).commit();
        }
        assertThat(cli.run("prune", "--since", now, "--dry-run").lines())
                .first()
                .isEqualTo("would drop 5 commits, and keep 4");
        assertThat(cli.run("prune", "--last", "2", "--since", now, "--dry-run").lines())
                .first()
                .isEqualTo("would drop 5 commits, and keep 4");
        assertThat(cli.run("prune", "--last", "5", "--since", now, "--dry-run").lines())
                .first()
                .isEqualTo("would drop 3 commits, and keep 6");
        assertThat(cli.run("prune", "--last", "2", "--since", "1d", "--dry-run").lines())
                .first()
                .isEqualTo("would drop 0 commits, and keep 9");
    }
}
