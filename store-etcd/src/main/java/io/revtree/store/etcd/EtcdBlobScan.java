package io.revtree.store.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;

/**
 * Iterator over the ids of all blobs of a tree, in the order of their keys, page by page.
 *
 * <p>Each page is read at the current revision, not at that of the scan's beginning. Blobs that exist all the time are
 * found nevertheless, and a compaction cannot interrupt the scan.
 *
 * <p>For each page etcd counts all keys of the requested range, however short the page. If the blobs do not fit into
 * the first page, the rest is therefore read in {@link EtcdKeys#SEGMENTS} smaller ranges.
 */
final class EtcdBlobScan extends Spliterators.AbstractSpliterator<BlobId> {

    /** Blobs in one page. Up to version 3.6, etcd reads their values too, and needs memory for all of a page. */
    private static final int PAGE_MAX = 256;

    private final Cluster cluster;
    private final EtcdKeys keys;
    private final Queue<BlobId> page = new ArrayDeque<>();
    private ByteString from;
    private int segmentEnd = EtcdKeys.SEGMENTS; // the first segment after the range to read next
    private boolean done;

    EtcdBlobScan(Cluster cluster, EtcdKeys keys) {
        super(Long.MAX_VALUE, Spliterator.NONNULL);
        this.cluster = cluster;
        this.keys = keys;
        this.from = keys.segment(0);
    }

    @Override
    public boolean tryAdvance(Consumer<? super BlobId> action) {
        cluster.checkOpen();
        while (page.isEmpty() && !done) {
            read();
        }
        BlobId next = page.poll();
        if (next == null) {
            return false;
        }
        action.accept(next);
        return true;
    }

    private void read() {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(keys.segment(segmentEnd))
                .setKeysOnly(true)
                .setLimit(PAGE_MAX)
                .build();
        RangeResponse response = cluster.ask(KVGrpc.getRangeMethod(), request, Request.Kind.READ);
        BlobId last = null;
        for (KeyValue found : response.getKvsList()) {
            last = keys.parseBlob(found.getKey());
            page.add(last);
        }
        if (last != null && response.getMore()) {
            from = EtcdKeys.after(keys.blob(last));
            segmentEnd = (int) (last.word(0) >>> 56) + 1;
        } else if (segmentEnd == EtcdKeys.SEGMENTS) {
            done = true;
        } else {
            from = keys.segment(segmentEnd);
            segmentEnd++;
        }
    }
}
