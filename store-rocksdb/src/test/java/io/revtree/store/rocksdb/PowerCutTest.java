package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

@DisplayName("A power cut")
@Isolated("captures the log")
class PowerCutTest {

    @TempDir
    Path folder;

    @Test
    @DisplayName(
            "loses no commit that was acknowledged after a crash, even if it shortens the log from before the crash")
    void losesNoAcknowledgedCommit() throws Exception {
        Path crashed = folder.resolve("crashed");
        try (KvStore store = KvStores.open("rocksdb:" + folder.resolve("store"))) {
            publish(store, 1, 3);
            copy(folder.resolve("store"), crashed);
        }
        List<Path> logs = logs(crashed);
        assertThat(logs).hasSize(1);

        Path cut = folder.resolve("cut");
        try (KvStore store = KvStores.open("rocksdb:" + crashed)) {
            publish(store, 4, 5);
            copy(crashed, cut);
        }
        // The last write before the crash was in the system's cache, where the next process read it, but never on the
        // disk.
        shorten(cut.resolve(logs.get(0).getFileName()));

        try (KvStore store = KvStores.open("rocksdb:" + cut)) {
            assertThat(SampleCommits.last(store, "main")).isEqualTo(5);
            for (int number = 1; number <= 5; number++) {
                assertThat(store.readBlobs(SampleCommits.blobs("main", number).keySet()))
                        .hasSize(7);
            }
        }
    }

    @Test
    @DisplayName("that has only shortened the log is no damage, but a changed byte in it is reported and kept")
    void reportsADamagedLog() throws Exception {
        Path shortened = folder.resolve("shortened");
        Path changed = folder.resolve("changed");
        try (KvStore store = KvStores.open("rocksdb:" + folder.resolve("store"))) {
            publish(store, 1, 9);
            copy(folder.resolve("store"), shortened);
            copy(folder.resolve("store"), changed);
        }
        shorten(logs(shortened).get(0));
        Path log = logs(changed).get(0);
        byte[] bytes = Files.readAllBytes(log);
        bytes[bytes.length / 2] ^= 1;
        Files.write(log, bytes);

        assertThat(warningsOnOpening(shortened)).doesNotContain("is damaged");
        assertThat(warningsOnOpening(changed)).contains("the log of " + changed + " is damaged", "may be lost");
        assertThat(Path.of(log + ".damaged")).hasBinaryContent(bytes);
        assertThat(warningsOnOpening(changed)).doesNotContain("is damaged");
    }

    private static String warningsOnOpening(Path store) {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            KvStores.open("rocksdb:" + store).close();
        } finally {
            System.setErr(before);
        }
        return log.toString(StandardCharsets.UTF_8);
    }

    /** A killed process loses no unsynced write, so only RocksDB's own count shows a missing sync. */
    @ParameterizedTest
    @CsvSource({"'', 3", "?sync=false, 0"})
    @DisplayName("finds each commit on the disk, unless the URL switches syncing off")
    void findsEachCommitSynced(String query, int syncs) throws Exception {
        try (KvStore store = KvStores.open("rocksdb:" + folder + query)) {
            int before = syncsOfLog(store);

            publish(store, 1, 3);

            assertThat(syncsOfLog(store) - before).isEqualTo(syncs);
        }
    }

    private static int syncsOfLog(KvStore store) throws RocksDBException {
        RocksDB db =
                (RocksDB) assertThat(store).extracting("database.handles.db").actual();
        Matcher count =
                Pattern.compile("Cumulative WAL: \\d+ writes, (\\d+) syncs").matcher(db.getProperty("rocksdb.dbstats"));
        assertThat(count.find()).isTrue();
        return Integer.parseInt(count.group(1));
    }

    private static void publish(KvStore store, int from, int to) {
        for (int number = from; number <= to; number++) {
            assertThat(SampleCommits.publish(store, "main", number)).isTrue();
        }
    }

    private static List<Path> logs(Path store) throws Exception {
        try (Stream<Path> files = Files.list(store)) {
            return files.filter(file -> file.toString().endsWith(".log")).toList();
        }
    }

    private static void copy(Path from, Path to) throws Exception {
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private static void shorten(Path log) throws Exception {
        if (Files.exists(log)) {
            try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
                file.setLength(Math.max(0, file.length() - 10));
            }
        }
    }
}
