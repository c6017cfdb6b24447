package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("While another process has the store open for writing")
@Tag("ci")
class OtherProcessTest {

    @TempDir
    Path folder;

    @TempDir
    Path scratch;

    private String url;

    @BeforeEach
    void name() {
        url = "rocksdb:" + folder.resolve("store");
    }

    @Test
    @DisplayName("opening it fails and names that process, and works after a kill of that process")
    void openingNamesTheWriter() throws Exception {
        try (WriterProcess writer = WriterProcess.start(url, scratch)) {
            assertThat(writer.next()).isEqualTo(new WriterProcess.Report(WriterProcess.MOMENT, 1));
            assertThatThrownBy(() -> KvStores.open(url))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining(folder.resolve("store").toString())
                    .hasMessageContaining("process " + writer.pid())
                    .hasMessageContaining("open the store only for reading");
        }
        try (KvStore store = KvStores.open(url)) {
            assertThat(store.moment().value()).isEqualTo(2);
        }
    }

    @Test
    @DisplayName("the error does not name an earlier process that was killed")
    void errorDoesNotNameAKilledProcess() throws Exception {
        long killed;
        try (WriterProcess writer = WriterProcess.start(url, scratch)) {
            writer.next();
            killed = writer.pid();
        }
        Path ownerFile = folder.resolve("store").resolve("REVTREE.owner");
        String owner = Files.readString(ownerFile);
        assertThat(owner).startsWith(killed + " ").endsWith("\n");
        try (WriterProcess writer = WriterProcess.start(url, scratch)) {
            writer.next();
            Files.writeString(ownerFile, owner);
            assertThatThrownBy(() -> KvStores.open(url)).hasMessageContaining("held by another process;");
        }
    }

    @Test
    @DisplayName("in another container or on another machine, the error names that, and never this process")
    void errorNamesTheMachineOfTheWriter() throws Exception {
        Path ownerFile = folder.resolve("store").resolve("REVTREE.owner");
        try (WriterProcess writer = WriterProcess.start(url, scratch)) {
            writer.next();
            long self = ProcessHandle.current().pid();
            String machine = Files.readString(ownerFile).strip().replaceFirst("\\d+ ", "");
            Files.writeString(ownerFile, self + " inventory-0\n");
            assertThatThrownBy(() -> KvStores.open(url))
                    .hasMessageContaining("held by process " + self + " on inventory-0;");
            Files.writeString(ownerFile, self + " " + machine + "\n");
            assertThatThrownBy(() -> KvStores.open(url)).hasMessageContaining("held by another process;");
        }
    }

    @Test
    @DisplayName("a reader sees each commit at once, with all its blobs")
    void aReaderSeesEachCommit() throws Exception {
        try (WriterProcess writer = WriterProcess.start(url, scratch, "main")) {
            writer.next();
            writer.next();
            try (KvStore reader = KvStores.open(url + "?readonly=true")) {
                for (int i = 0; i < 200; i++) {
                    WriterProcess.Report answer = Objects.requireNonNull(writer.next());
                    long last = SampleCommits.last(reader, "main");
                    assertThat(last).isGreaterThanOrEqualTo(answer.number());
                    Set<BlobId> blobs = SampleCommits.blobs("main", last).keySet();
                    assertThat(reader.readBlobs(blobs)).containsOnlyKeys(blobs);
                }
                assertThat(reader.listRefs("")).containsOnlyKeys("heads/main");
                assertThat(reader.scanBlobs()).hasSizeGreaterThanOrEqualTo(200);
            }
        }
    }

    @Test
    @DisplayName("a reader's toString names the time of the data, which advances with each read of a ref")
    void aReaderNamesTheTimeOfItsData() throws Exception {
        try (WriterProcess writer = WriterProcess.start(url, scratch)) {
            writer.next();
            Instant before = Instant.now();
            try (KvStore reader = KvStores.open(url + "?readonly=true")) {
                Instant opened = asOf(reader);
                assertThat(opened).isBetween(before, Instant.now());
                reader.readRef("heads/main");
                assertThat(asOf(reader)).isAfter(opened);
            }
        }
    }

    private static Instant asOf(KvStore reader) {
        String text = reader.toString();
        assertThat(text).contains("read only, as of ").endsWith("Z)");
        return Instant.parse(text.substring(text.lastIndexOf(' ') + 1, text.length() - 1));
    }

    @Test
    @DisplayName("a reader continues after the writer was killed and another has replaced it")
    void aReaderFollowsTheNextWriter() throws Exception {
        try (WriterProcess first = WriterProcess.start(url, scratch, "main")) {
            first.next();
            first.next();
            try (KvStore reader = KvStores.open(url + "?readonly=true")) {
                first.killAndWait();
                long last = SampleCommits.last(reader, "main");
                assertThat(last).isPositive();
                try (KvStore next = KvStores.open(url)) {
                    assertThat(SampleCommits.publish(next, "main", last + 1)).isTrue();
                    assertThat(SampleCommits.last(reader, "main")).isEqualTo(last + 1);
                }
                assertThat(reader.readBlobs(
                                SampleCommits.blobs("main", last + 1).keySet()))
                        .hasSize(7);
            }
        }
    }

    @Test
    @DisplayName("a reader refuses every write, and says how to write")
    void aReaderRefusesWrites() {
        KvStores.open(url).close();
        try (KvStore reader = KvStores.open(url + "?readonly=true")) {
            Stream.<org.assertj.core.api.ThrowableAssert.ThrowingCallable>of(
                            () -> reader.writeBlobs(SampleCommits.blob("a")),
                            () -> reader.compareAndSetRef("heads/main", null, new byte[1]),
                            () -> reader.compareAndSetRef("heads/main", new byte[1], new byte[2]),
                            () -> reader.publish(SampleCommits.blob("a"), "heads/main", null, new byte[1]),
                            () -> reader.deleteBlobs(
                                    List.of(SampleCommits.id("a")), new io.revtree.store.StoreMoment(1)),
                            reader::moment)
                    .forEach(write -> assertThatThrownBy(write)
                            .isExactlyInstanceOf(StoreException.class)
                            .hasMessageContaining("readonly=true")
                            .hasMessageContaining("open it without this option"));
        }
    }

    @Test
    @DisplayName("a reader leaves no files behind, neither in the store's folder nor in the temporary one")
    void aReaderLeavesNoFilesBehind() throws Exception {
        KvStores.open(url).close();
        List<String> before = files(folder.resolve("store"));
        SecondaryDatabase database = new SecondaryDatabase(StoreFolder.forReading(folder.resolve("store")), 1 << 20);
        try (KvStore reader = RocksDbStore.open(database, true)) {
            reader.readRef("heads/main");
            assertThat(database.temporaryFolder.path()).isNotEmptyDirectory();
        }
        assertThat(files(folder.resolve("store"))).isEqualTo(before);
        assertThat(database.temporaryFolder.path()).doesNotExist();
    }

    private static List<String> files(Path folder) throws Exception {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
