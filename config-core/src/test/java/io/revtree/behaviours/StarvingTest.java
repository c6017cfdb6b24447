package io.revtree.behaviours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Rounds;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process that runs out of disk space or heap. It gets clear errors, continues once there is room, and loses nothing.
 */
@Tag("ci")
class StarvingTest {

    /**
     * Limits the size of files, which makes writes fail halfway like a full disk. Shells count in blocks of 512 or
     * 1,024 bytes.
     */
    private static final int FILE_BLOCKS_MAX = 3_000;

    private static final int ROUNDS = Math.max(8, Rounds.of(30));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    void aFullDiskRefusesNewCommitsAndLosesNoOldOne() throws Exception {
        assumeThat(Path.of("/bin/sh"))
                .as("a shell that can limit the size of files")
                .exists();
        List<String> lines = run("ulimit -f " + FILE_BLOCKS_MAX + " && exec \"$@\"", "disk");
        assertThat(lines.stream().filter(line -> line.startsWith("fault ")))
                .as("two commits, a prune and a collection")
                .hasSize(4)
                .allSatisfy(line -> assertThat(line)
                        .containsAnyOf("StoreUnavailableException", "UnknownCommitException")
                        .contains(folder.toString(), "File too large"));
        check(lines);
        try (KvStore store = KvStores.open(url());
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            assertThat(root.branch("other").log()).hasSize(6);
            root.prune(StarvingProgram.rule());
            assertThat(root.collectGarbage().dead()).isPositive();
            assertThat(root.branch("other").log())
                    .as("the newest commit and the first one")
                    .hasSize(2);
        }
        check(lines);
    }

    @Test
    void anOutOfMemoryErrorEndsOnlyTheCommitThatThrowsIt() throws Exception {
        List<String> lines = run("exec \"$@\"", "heap");
        assertThat(lines.stream().filter(line -> line.startsWith("starved"))).hasSizeGreaterThan(ROUNDS / 3);
        check(lines);
    }

    private String url() {
        return "rocksdb:" + folder.resolve("store");
    }

    private List<String> run(String shell, String what) throws Exception {
        long seed = Long.getLong("revtree.seed", 1);
        Path errors = folder.resolve("errors");
        Process process = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        shell,
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx24m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-Djava.io.tmpdir=" + folder,
                        RocksDbLibrary.unpackedInto(folder),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        StarvingProgram.class.getName(),
                        url(),
                        what,
                        Long.toString(seed),
                        Integer.toString(ROUNDS))
                .redirectError(errors.toFile())
                .start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader says = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = says.readLine(); line != null; line = says.readLine()) {
                lines.add(line);
            }
        } finally {
            process.toHandle().destroyForcibly();
        }
        assertThat(process.waitFor())
                .as("exit code with seed %s; output %s", seed, Files.readString(errors))
                .isZero();
        return lines;
    }

    private void check(List<String> lines) {
        try (KvStore store = KvStores.open(url());
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            lines.stream().filter(line -> line.startsWith("added ")).forEach(line -> {
                String[] words = line.split(" ", -1);
                assertThat(root.at(words[2]).exists("/adapters/" + words[1])).isTrue();
                assertThat(root.exists("/adapters/" + words[1])).as(words[1]).isTrue();
            });
            assertThat(Maintenance.verify(root).faults()).isEmpty();
            root.put(
                    "/adapters/afterwards",
                    Adapter.newBuilder().setId("afterwards").build());
        }
    }
}
