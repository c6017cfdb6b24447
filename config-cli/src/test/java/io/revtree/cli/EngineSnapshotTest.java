package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.rocksdb.RocksDbStoreProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store in the state of yesterday, when one commit was waiting and an earlier one had been rolled back. */
class EngineSnapshotTest {
    private final Path folder;
    private final CommandLineRun cli;
    private final String waiting;

    EngineSnapshotTest(@TempDir Path folder) {
        this.folder = folder;
        this.cli = new CommandLineRun(folder).initSmall();
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                ConfigRoot root = ConfigRoot.builder(store)
                        .clock(Clock.offset(Clock.systemUTC(), Duration.ofDays(-1)))
                        .load()) {
            ConfigBranch careful = root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)));
            careful.setField("/devices/olt-1", "vlan", 76);
            careful.setField("/devices/olt-1", "vlan", 77);
            waiting = root.head().commit().id().toString().substring(0, 12);
            root.confirmations().rollback("main~1");
        }
    }

    @Test
    void rocksDbsOwnBackupHasTheRefsOfTheCommandsBackup() {
        try (KvStore store = KvStores.open("rocksdb:" + cli.store())) {
            RocksDbStoreProvider.backup(store, folder.resolve("own"));
        }
        cli.run("backup", folder.resolve("copied").toString());

        assertThat(refs("own")).isEqualTo(refs("copied")).contains("tags/unconfirmed/" + waiting);
        assertThat(refs("store")).noneMatch(ref -> ref.contains("unconfirmed"));
        cli.run("verify", "--store", "rocksdb:" + folder.resolve("own")).succeeds();
    }

    private Set<String> refs(String name) {
        try (KvStore store = KvStores.open("rocksdb:" + folder.resolve(name) + "?readonly=true")) {
            return store.listRefs("").keySet();
        }
    }

    @Test
    void aReadWarnsBeforeAnyKeeperRuns() {
        assertThat(cli.run("log").err()).contains("restored from a snapshot", "revtree copy");
    }

    @Test
    void theRecipeForStagingRollsNothingBack() throws IOException {
        String staging = "rocksdb:" + folder.resolve("staging");
        String recipe = Files.readString(Path.of("../docs/operations/backups.md"))
                .split("## A copy for staging", -1)[1]
                .split("```\n", -1)[1];

        assertThat(recipe.lines())
                .isNotEmpty()
                .allSatisfy(line -> assertThat(cli.run(ShownCommand.arguments(
                                        line.replaceFirst("postgresql:\\S+", "rocksdb:" + cli.store())
                                                .replace("rocksdb:./staging", staging)))
                                .code())
                        .isZero());

        assertThat(cli.run("unconfirmed", "--store", staging).out()).isEmpty();
        assertThat(cli.run("log", "--store", staging).out())
                .isEqualTo(cli.run("log").out());
        assertThat(cli.run("get", "/devices/olt-1", "--field", "vlan").out()).isEqualTo("77\n");
    }

    @Test
    void aMergeThatBringsTheWaitingCommitSaysSoOnce() {
        cli.run("branch", "lab", "main~3");

        assertThat(cli.run("merge", "main", "--branch", "lab", "--dry-run").err())
                .contains("brings commit " + waiting);
        assertThat(cli.run("merge", "main", "--branch", "lab").err()).contains("brings commit " + waiting);
        cli.run("set", "/", "name=other");
        assertThat(cli.run("merge", "main", "--branch", "lab").err()).doesNotContain("brings");
    }
}
