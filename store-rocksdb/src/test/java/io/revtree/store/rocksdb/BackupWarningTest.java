package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A backup beside its store consists of hard links. */
@Isolated("captures the log")
class BackupWarningTest {
    @Test
    void aBackupOnTheFileSystemOfItsStoreIsLogged(@TempDir Path folder) {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try (KvStore store = KvStores.open("rocksdb:" + folder.resolve("store"))) {
            RocksDbStoreProvider.backup(store, folder.resolve("backup"));
        } finally {
            System.setErr(before);
        }

        assertThat(log.toString(StandardCharsets.UTF_8)).contains("copy it to another disk");
    }
}
