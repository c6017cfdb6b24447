package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingTableTest {

    @Test
    void aReaderNamesAnyMissingTableInsteadOfShowingAnOlderState(@TempDir Path folder, @TempDir Path aside)
            throws IOException {
        for (int number = 1; number <= 2; number++) {
            try (KvStore store = KvStores.open("rocksdb:" + folder)) {
                assertThat(SampleCommits.publish(store, "main", number)).isTrue();
            }
        }
        List<Path> tables;
        try (Stream<Path> files = Files.list(folder)) {
            tables = files.filter(file -> file.toString().endsWith(".sst")).toList();
        }
        String reader = "rocksdb:" + folder + "?readonly=true";

        assertThat(tables).hasSizeGreaterThan(2);
        for (Path table : tables) {
            Path moved = Files.move(table, aside.resolve("table"));
            assertThatThrownBy(() -> KvStores.open(reader).close())
                    .isExactlyInstanceOf(StoreException.class)
                    .hasMessageContainingAll("is damaged", table.toString(), "restore it from a backup");
            Files.move(moved, table);
        }
        try (KvStore store = KvStores.open(reader)) {
            assertThat(store.readRef(SampleCommits.ref("main"))).isNotNull();
        }
    }
}
