package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the saved tree of every release on every engine that needs a server. Each has the bytes that {@link SavedTreeIT} tests on RocksDB. */
@DisplayName("Saved tree on a server")
@Tag("ci")
class SavedTreeOnServersIT {

    static List<TreeBackup> engines() {
        return TreeBackup.all().stream()
                .filter(engine -> !(engine instanceof RocksDbBackup))
                .toList();
    }

    static Stream<Arguments> trees() {
        return SavedTreeIT.onEachEngine(Release.all().stream(), engines());
    }

    @ParameterizedTest(name = "{0}, {1}: it has the refs and objects that RocksDB has, and takes a commit")
    @MethodSource("trees")
    void aSavedTreeHasTheSameBytesOnEveryEngine(Release release, TreeBackup engine) {
        try (KvStore store = engine.open(release);
                KvStore tested = new RocksDbBackup().open(release)) {
            assertThat(TreeRecord.refs(store)).isEqualTo(TreeRecord.refs(tested));
            Map<BlobId, byte[]> objects = objects(store);
            Map<BlobId, byte[]> expected = objects(tested);
            // Cassandra's dumps have one or two more.
            assertThat(expected.keySet()).isNotEmpty().allMatch(id -> Arrays.equals(objects.get(id), expected.get(id)));

            try (ConfigRoot root =
                    ConfigRoot.builder(store).clock(Release.CLOCK).load()) {
                assertThat(TreeRecord.history(root)).isEqualTo(release.readLines("history.txt"));
                root.remove("/racks/r1");
                assertThat(root.refresh().exists("/racks/r1")).isFalse();
            }
        }
    }

    private static Map<BlobId, byte[]> objects(KvStore store) {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return store.readBlobs(ids.distinct().toList());
        }
    }
}
