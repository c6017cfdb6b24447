package io.revtree.store.rocksdb;

import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.HashLinkedListMemTableConfig;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.RocksObject;

/**
 * The options of RocksDB, chosen for blobs of 0.1 to 4 KB with random keys of 32 bytes that are nearly always found.
 * They also limit the memory and the open files of RocksDB.
 *
 * <p>Blob files are off, because they slow reads by key. Pipelined and unordered writes gain nothing here.
 */
final class DatabaseOptions implements AutoCloseable {

    private static final long BLOB_BUFFER_BYTES = 64L << 20;
    private static final long BLOB_BUFFER_BUCKETS = 1 << 14;
    private static final long SMALL_BUFFER_BYTES = 4L << 20;
    private static final long LOG_BYTES_MAX = 192L << 20;
    private static final int OPEN_FILES_MAX = 1024;
    private static final int FILTER_BITS_PER_KEY = 10;

    private final List<RocksObject> nativeObjects = new ArrayList<>();
    private final SharedCache cache;

    DatabaseOptions(long cacheBytes) {
        cache = SharedCache.open(cacheBytes);
    }

    /**
     * Returns the options of a database that this process writes.
     *
     * @param flushLog whether opening the database writes its log into tables; otherwise the data stays in the log and
     *     in memory
     */
    DBOptions forPrimary(boolean flushLog) {
        return common().setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setMaxOpenFiles(OPEN_FILES_MAX)
                .setMaxBackgroundJobs(
                        Math.max(2, Math.min(4, Runtime.getRuntime().availableProcessors())))
                .setAllowConcurrentMemtableWrite(false) // the memtable of the blobs takes one writer at a time
                // RocksDB keeps a log until all its writes are in tables. The refs are too small to be flushed often,
                // so without this limit old logs would pile up.
                .setMaxTotalWalSize(LOG_BYTES_MAX)
                .setAvoidFlushDuringRecovery(!flushLog)
                // Otherwise the sync of a commit can wait for a whole table file to reach the disk.
                .setBytesPerSync(1L << 20);
    }

    /**
     * Returns the options of a database that another process writes. All files stay open, because the writer may delete
     * them, and only open ones can still be read then.
     */
    DBOptions forSecondary() {
        return common().setMaxOpenFiles(-1)
                // By default, RocksDB starts 45 threads to open files each time that it looks for new writes.
                .setMaxFileOpeningThreads(1);
    }

    private DBOptions common() {
        return closeLater(new DBOptions())
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(4)
                .setMaxLogFileSize(4L << 20)
                .setStatsDumpPeriodSec(0);
    }

    /** Returns the descriptors of {@link ColumnFamily#values}, in that order. */
    List<ColumnFamilyDescriptor> columnFamilies() {
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        for (ColumnFamily family : ColumnFamily.values()) {
            families.add(new ColumnFamilyDescriptor(
                    family.storedName(), family == ColumnFamily.BLOBS ? blobOptions() : smallOptions()));
        }
        return families;
    }

    private ColumnFamilyOptions blobOptions() {
        // The first two levels are rewritten soon, and writers may wait for them, so compression does not pay there.
        List<CompressionType> compression = List.of(
                CompressionType.NO_COMPRESSION, CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION);
        return closeLater(new ColumnFamilyOptions())
                .setWriteBufferSize(BLOB_BUFFER_BYTES)
                // A hash table takes a blob in half the time that a skip list needs for random keys.
                .useFixedLengthPrefixExtractor(BlobId.BYTES)
                .setMemTableConfig(new HashLinkedListMemTableConfig().setBucketCount(BLOB_BUFFER_BUCKETS))
                .setCompressionPerLevel(compression)
                .setTableFormatConfig(tableOptions());
    }

    private ColumnFamilyOptions smallOptions() {
        return closeLater(new ColumnFamilyOptions())
                .setWriteBufferSize(SMALL_BUFFER_BYTES)
                .setTableFormatConfig(tableOptions());
    }

    private BlockBasedTableConfig tableOptions() {
        // Indexes and filters count towards the size of the cache. Those of the newest tables are never evicted.
        return new BlockBasedTableConfig()
                .setBlockCache(cache.cache())
                .setFilterPolicy(closeLater(new BloomFilter(FILTER_BITS_PER_KEY)))
                .setCacheIndexAndFilterBlocks(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
    }

    private <T extends RocksObject> T closeLater(T object) {
        nativeObjects.add(object);
        return object;
    }

    /** Frees the native memory. Call it after the database is closed. */
    @Override
    public void close() {
        nativeObjects.forEach(RocksObject::close);
        cache.close();
    }
}
