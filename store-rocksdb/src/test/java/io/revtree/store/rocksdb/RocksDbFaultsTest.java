package io.revtree.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

@DisplayName("An error")
class RocksDbFaultsTest {

    private static final StoreFolder FOLDER = new StoreFolder(Path.of("/stores/a"));

    private static StoreException reading(Status.Code code, String state) {
        return RocksDbFaults.reading(FOLDER, new RocksDBException(new Status(code, Status.SubCode.None, state)));
    }

    @Test
    @DisplayName("of a read is temporary if the disk or the system failed")
    void readErrorIsTemporary() {
        assertThat(reading(Status.Code.IOError, "While open a file for random read: 000012.sst: Too many open files"))
                .isInstanceOf(StoreUnavailableException.class)
                .message()
                .contains("/stores/a cannot be read", "Too many open files", "check its disk", "ulimit -n");
    }

    @Test
    @DisplayName("of a read is permanent if the database is damaged")
    void damageIsPermanent() {
        assertThat(reading(Status.Code.Corruption, "block checksum mismatch in 000012.sst"))
                .isExactlyInstanceOf(StoreException.class)
                .message()
                .contains("/stores/a is damaged", "000012.sst", "restore it from a backup");
    }

    @Test
    @DisplayName("of the native library names the package that Alpine images lack")
    void missingLibraryIsNamed() {
        assertThat(RocksDbFaults.loading(
                        new UnsatisfiedLinkError("Error loading shared library libstdc++.so.6: No such file")))
                .hasMessageContaining("apk add libstdc++");
        assertThat(RocksDbFaults.loading(new UnsatisfiedLinkError("failed to map segment from shared object")))
                .hasMessageContaining("java.io.tmpdir");
    }

    @Test
    @DisplayName("of the lock is temporary on each system: another process has the store open")
    void lockErrorIsTemporary() {
        for (String text : List.of(
                "While lock file: /stores/a/LOCK: Resource temporarily unavailable",
                "Failed to create lock file: C:\\stores\\a\\LOCK: The process cannot access the file")) {
            assertThat(RocksDbFaults.opening(FOLDER, new RocksDBException(text)))
                    .isInstanceOf(StoreUnavailableException.class)
                    .message()
                    .contains(
                            "/stores/a is held by another process", "--server URL", "open the store only for reading");
        }
    }

    @Test
    @DisplayName("of a write is told apart by whether it came before the sync")
    void isBeforeSync() {
        assertThat(RocksDbFaults.isBeforeSync(
                        new RocksDBException("While appending to file: 000004.log: No space left on device")))
                .isTrue();
        assertThat(RocksDbFaults.isBeforeSync(new RocksDBException("While fdatasync: 000004.log: Input/output error")))
                .isFalse();
    }
}
