package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("After its writer was killed at a random time, a store")
@Tag("ci")
class KilledWriterTest {

    private static final int KILLS = 2 * Integer.getInteger("revtree.rounds", 1);
    private static final int REPORTS_MAX = 400;
    private static final int CREATION_MILLIS_MIN = 100;
    private static final int OPENING_MILLIS_MAX = 600;
    private static final String[] BRANCHES = {"left", "right"};

    @TempDir
    Path folder;

    @TempDir
    Path scratch;

    private final Map<String, Long> reported = new HashMap<>();
    private final Map<String, Long> checked = new HashMap<>();
    private long moment;

    @ParameterizedTest
    @ValueSource(strings = {"", "?sync=false"})
    @DisplayName("has every acknowledged commit, and no incomplete one")
    void hasEveryAcknowledgedCommit(String options) throws Exception {
        long seed = Long.getLong("revtree.seed", 1);
        SplittableRandom random = new SplittableRandom(seed);
        String url = "rocksdb:" + folder.resolve("store");
        for (int kill = 1; kill <= KILLS; kill++) {
            String where = "kill " + kill + " of seed " + seed;
            boolean opened = writeUntilKilled(url + options, random, where);
            // A reader leaves the log as the kill left it, for the next writer to find.
            String checkedUrl = kill % 2 == 0 && opened ? url + "?readonly=true" : url;
            try (KvStore store = KvStores.open(checkedUrl)) {
                for (String branch : BRANCHES) {
                    check(store, branch, where);
                }
            }
        }
        checked.clear();
        try (KvStore store = KvStores.open(url)) {
            for (String branch : BRANCHES) {
                check(store, branch, "the end of seed " + seed);
            }
        }
        assertThat(reported.values()).as("seed %s", seed).isNotEmpty();
    }

    @Test
    @DisplayName("can be opened even if it was being created, and has every acknowledged commit")
    void opensAfterAKillDuringCreation() throws Exception {
        long seed = Long.getLong("revtree.seed", 1);
        SplittableRandom random = new SplittableRandom(seed);
        for (int kill = 1; kill <= KILLS; kill++) {
            String url = "rocksdb:" + folder.resolve("store" + kill);
            String where = "creation " + kill + " of seed " + seed;
            try (WriterProcess writer = WriterProcess.start(url, scratch, BRANCHES)) {
                killAfter(writer, random.nextInt(CREATION_MILLIS_MIN, OPENING_MILLIS_MAX));
                for (WriterProcess.Report report = writer.next(); report != null; report = writer.next()) {
                    record(report, where);
                }
            }
            try (KvStore store = KvStores.open(url)) {
                for (String branch : BRANCHES) {
                    check(store, branch, where);
                }
            }
            reported.clear();
            checked.clear();
            moment = 0;
        }
    }

    private boolean writeUntilKilled(String url, SplittableRandom random, String where) throws Exception {
        boolean opened = false;
        try (WriterProcess writer = WriterProcess.start(url, scratch, BRANCHES)) {
            int reports = random.nextInt(REPORTS_MAX);
            if (reports % 5 == 0) {
                killAfter(writer, random.nextInt(OPENING_MILLIS_MAX));
            }
            WriterProcess.Report report = writer.next();
            for (int i = 0; report != null; i++) {
                record(report, where);
                opened = true;
                if (i == reports) {
                    writer.kill();
                }
                report = writer.next();
            }
        }
        return opened;
    }

    private static void killAfter(WriterProcess writer, int millis) {
        Thread killer = new Thread(() -> {
            java.util.concurrent.locks.LockSupport.parkNanos(millis * 1_000_000L);
            writer.kill();
        });
        killer.setDaemon(true);
        killer.start();
    }

    private void record(WriterProcess.Report report, String where) {
        if (report.branch().equals(WriterProcess.MOMENT)) {
            assertThat(report.number()).as("moment after %s", where).isGreaterThan(moment);
            moment = report.number();
        } else {
            reported.put(report.branch(), report.number());
        }
    }

    private void check(KvStore store, String branch, String where) throws IOException {
        long last = SampleCommits.last(store, branch);
        long known = reported.getOrDefault(branch, 0L);
        assertThat(last).as("%s after %s", branch, where).isBetween(known, known + 1);
        for (long number = checked.getOrDefault(branch, 0L) + 1; number <= last; number++) {
            Map<BlobId, byte[]> blobs = SampleCommits.blobs(branch, number);
            Map<BlobId, byte[]> found = store.readBlobs(blobs.keySet());
            assertThat(found).as("%s %s after %s", branch, number, where).containsOnlyKeys(blobs.keySet());
            blobs.forEach((id, bytes) ->
                    assertThat(found.get(id)).as("%s after %s", id, where).isEqualTo(bytes));
        }
        checked.put(branch, last);
        reported.put(branch, last);
    }
}
