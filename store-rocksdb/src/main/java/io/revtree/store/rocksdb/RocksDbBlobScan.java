package io.revtree.store.rocksdb;

import io.revtree.store.BlobId;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lists the ids of all blobs in byte order, page by page. Between two pages no iterator of RocksDB is open. So an
 * unfinished scan holds no native memory and no deleted files, and a scan of a closed store throws.
 */
final class RocksDbBlobScan extends Spliterators.AbstractSpliterator<BlobId> {

    private static final int PAGE_KEYS = 1 << 14;

    private final Database database;
    private List<byte[]> page;
    private int next;

    RocksDbBlobScan(Database database) {
        super(Long.MAX_VALUE, Spliterator.DISTINCT | Spliterator.NONNULL);
        this.database = database;
        page = readPageAfter(null);
    }

    @Override
    public boolean tryAdvance(Consumer<? super BlobId> action) {
        if (next == page.size() && next > 0) {
            page = readPageAfter(page.get(next - 1));
            next = 0;
        }
        database.checkOpen();
        if (page.isEmpty()) {
            return false;
        }
        action.accept(BlobId.of(page.get(next++)));
        return true;
    }

    private List<byte[]> readPageAfter(byte @Nullable [] last) {
        return database.read(handles -> handles.keysAfter(ColumnFamily.BLOBS, last, PAGE_KEYS));
    }
}
