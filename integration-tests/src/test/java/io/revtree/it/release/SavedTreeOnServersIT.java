package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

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

/**
 * Tests the saved trees on the engines that need a server. A release has saved the same bytes on each engine, and {@link SavedTreeIT}
 * tests those of every release. So its tests run here only once for each layout of keys and tables.
 */
@DisplayName("Saved tree on a server")
@Tag("ci")
class SavedTreeOnServersIT extends SavedTreeIT {

    @Override
    List<TreeBackup> engines() {
        return TreeBackup.all().stream()
                .filter(engine -> !(engine instanceof RocksDbBackup))
                .toList();
    }

    /** Returns the last release of each layout. Release 0.2 changed the keys of Redis and Consul. */
    @Override
    List<Release> releases() {
        return List.of(Release.of("0.1"), Release.latest());
    }

    Stream<Arguments> otherTrees() {
        return onEachEngine(Release.all().stream().filter(release -> !releases().contains(release)));
    }

    @ParameterizedTest(name = "{0}, {1}: it has the refs and objects that RocksDB has")
    @MethodSource("otherTrees")
    void aSavedTreeHasTheSameBytesOnEveryEngine(Release release, TreeBackup engine) {
        try (KvStore store = engine.open(release);
                KvStore tested = new RocksDbBackup().open(release)) {
            assertThat(TreeRecord.refs(store)).isEqualTo(TreeRecord.refs(tested));
            Map<BlobId, byte[]> objects = objects(store);
            Map<BlobId, byte[]> expected = objects(tested);
            // Cassandra's dumps have one or two more.
            assertThat(expected.keySet()).isNotEmpty().allMatch(id -> Arrays.equals(objects.get(id), expected.get(id)));
        }
    }

    private static Map<BlobId, byte[]> objects(KvStore store) {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return store.readBlobs(ids.distinct().toList());
        }
    }
}
