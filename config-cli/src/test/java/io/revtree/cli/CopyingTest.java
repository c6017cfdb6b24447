package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.cli.command.StoreUrls;
import io.revtree.internal.bridge.StoredRefs;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for copy and backup. */
class CopyingTest {

    @TempDir
    private Path folder;

    private String target() {
        return "rocksdb:" + folder.resolve("target");
    }

    private CommandLineRun.Result copy(CommandLineRun cli) {
        return cli.run("copy", "--from", "rocksdb:" + cli.store(), "--to", target());
    }

    @Test
    void aCopyHasTheSameCommitsBranchesAndTags() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        cli.run("tag", "friday").succeeds();
        cli.run("branch", "rollout").succeeds();
        cli.run("set", "/devices/olt-1", "vlan=7", "--branch", "rollout").succeeds();

        CommandLineRun.Result copied = copy(cli);
        assertThat(copied.code()).as(copied.err()).isZero();
        assertThat(copied.out()).matches("2 branches and 1 tag: \\d+ objects, \\d+ bytes\n");

        for (String command :
                List.of("log", "log --branch rollout", "export", "tag", "branch", "get /devices/olt-1 --at rollout")) {
            List<String> there =
                    cli.run((command + " --store " + target()).split(" ")).lines();
            assertThat(there)
                    .as(command)
                    .isEqualTo(cli.run(command.split(" ")).lines())
                    .isNotEmpty();
        }
        cli.run("set", "/devices/olt-1", "vlan=9", "--store", target()).commit();
    }

    @Test
    void aCopyOfAStoreInUseIsABackup() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                ConfigRoot root = ConfigRoot.load(store)) {
            root.tag("monday");
            assertThat(copy(cli).code()).isZero();
            root.tag("tuesday");
        }

        String restored = "rocksdb:" + folder.resolve("restored");
        cli.run("copy", "--from", target(), "--to", restored).succeeds();
        assertThat(cli.run("tag", "--store", restored).lines())
                .singleElement()
                .satisfies(tag -> assertThat(tag).startsWith("monday"));
        assertThat(cli.run("export", "--store", restored).lines())
                .isEqualTo(cli.run("export").lines())
                .isNotEmpty();
    }

    @Test
    void aBackupIsAFolderThatEachCommandCanRead() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        Path backup = folder.resolve("backups/100 % on monday");
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                ConfigRoot root = ConfigRoot.load(store)) {
            root.tag("monday");
            assertThat(cli.run("backup", backup.toString()).succeeds().out()).matches("1 branch and 1 tag: .*\n");
            root.tag("tuesday");
        }
        String url = "rocksdb:" + folder.resolve("backups/100%20%25%20on%20monday");
        cli.run("verify", "--store", url).succeeds();
        assertThat(cli.run("tag", "--store", url).lines()).hasSize(1);
        assertThat(cli.run("export", "--store", url).lines())
                .isEqualTo(cli.run("export").lines())
                .isNotEmpty();

        cli.run("backup", backup.toString()).fails(1, "copy to an empty one");
        cli.run("backup", "redis://localhost/backup").fails(2, "copy --to redis://localhost/backup");
    }

    @Test
    void aBackupOfAStoreWithoutATreeLeavesNoFolder() {
        Path backup = folder.resolve("backup");
        new CommandLineRun(folder)
                .run("backup", backup.toString(), "--store", "memory:")
                .fails(1, "holds no tree; check its URL");
        assertThat(backup).doesNotExist();
    }

    @Test
    void aReadOfAStoreWithoutATreeAdvisesInit() {
        new CommandLineRun(folder)
                .run("log", "--store", "memory:")
                .fails(1, "holds no tree; check its URL, or create the tree with revtree init");
    }

    @Test
    void aBackupThatHasLostFilesIsCalledDamaged() throws IOException {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        Path backup = folder.resolve("backup");
        cli.run("backup", backup.toString()).succeeds();
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(backup, "*.sst")) {
            for (Path table : tables) {
                Files.delete(table);
            }
        }

        assertNoAdviceToInit(cli, "rocksdb:" + backup, 3, "is damaged");
    }

    @Test
    void aBackupThatWasCutShortIsCalledUnfinished() {
        String url = "rocksdb:" + folder.resolve("backup");
        KvStores.open(url).close();

        assertNoAdviceToInit(new CommandLineRun(folder).initSmall(), url, 1, "damaged or unfinished copy");
    }

    private void assertNoAdviceToInit(CommandLineRun cli, String backup, int code, String error) {
        for (CommandLineRun.Result result : List.of(
                cli.run("verify", "--store", backup),
                cli.run("verify", "--repair-from", backup),
                cli.run("copy", "--from", backup, "--to", target()))) {
            result.fails(code, error);
            assertThat(result.err()).doesNotContain("revtree init");
        }
    }

    @Test
    void aNameWithAColonIsNotTakenForAUrl() {
        assertThat(List.of("backup-2026-01-31T12:00:00", "at:noon", "C:\\backup", "./redis:x", "redis"))
                .noneMatch(StoreUrls::isUrl);
        assertThat(List.of("rocksdb:x", "Redis://localhost", "memory:", "s3://bucket"))
                .allMatch(StoreUrls::isUrl);
    }

    @Test
    void aFolderInThePlaceOfAUrlIsToldItsUrl() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        String store = cli.store().toString();
        String advice = "is a folder, not the URL of a store; write rocksdb:";
        cli.run("log", "--store", store).fails(2, advice);
        cli.run("copy", "--from", store, "--to", target()).fails(2, advice);
        cli.run("copy", "--from", "rocksdb:" + store, "--to", folder.toString()).fails(2, advice);
        cli.run("verify", "--repair-from", store).fails(2, advice);
    }

    @Test
    void aTargetThatHoldsATreeIsRefused() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        assertThat(copy(cli).code()).isZero();
        copy(cli).fails(1, "copy to an empty one");
    }

    @Test
    void aSourceWithoutATreeIsRefused() {
        CommandLineRun cli = new CommandLineRun(folder);
        cli.run("copy", "--from", "memory:", "--to", target()).fails(1, "no tree");
        cli.run("copy", "--from", "nonsense:x", "--to", target()).fails(2, "nonsense", "rocksdb");
        cli.run("copy", "--to", target()).fails(2, "--from");
    }

    @Test
    void commitsDuringACopyAreNoticed() {
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        cli.run("branch", "quiet").succeeds();
        try (KvStore store = KvStores.open("rocksdb:" + cli.store());
                KvStore copy = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.load(store)) {
            Maintenance.copy(store, copy, progress -> root.setField("/devices/olt-1", "vlan", 77));

            assertThat(StoredRefs.branchesAhead(store, copy)).containsExactly("main");
        }
    }
}
