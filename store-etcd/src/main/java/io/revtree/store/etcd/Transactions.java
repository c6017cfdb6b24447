package io.revtree.store.etcd;

import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.revtree.store.BlobId;
import io.revtree.store.Refs;
import io.revtree.store.StoreMoment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds etcd transactions from reads, writes and deletes, and splits them to fit the default limits of a server. */
final class Transactions {

    /** Default of a server's {@code --max-txn-ops}. */
    private static final int OPERATIONS_MAX = 128;

    /** Default of a server's {@code --max-request-bytes}, 1.5 MiB, less room for what the server adds to a request. */
    private static final int BYTES_MAX = (1536 - 16) << 10;

    /** Size of an operation's tag and length in its transaction. */
    private static final int FRAME_BYTES = 8;

    /** Blobs have up to 1 MiB, and all blobs of an answer come in one message. */
    private static final int READS_MAX = 64;

    private final EtcdKeys keys;

    Transactions(EtcdKeys keys) {
        this.keys = keys;
    }

    /**
     * Transactions of a publish.
     *
     * @param before the transactions with the blobs that do not fit into the last one, to be sent first
     * @param last the compare-and-set of the ref, with the blobs that fit beside it
     */
    record Publish(List<TxnRequest> before, TxnRequest last) {}

    Publish publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        TxnRequest.Builder last = TxnRequest.newBuilder().addCompare(holds(ref, expected));
        boolean changesRef = !Refs.matches(expected, next);
        RequestOp move = set(ref, next);
        int room = BYTES_MAX - last.getCompare(0).getSerializedSize() - move.getSerializedSize() - 2 * FRAME_BYTES;
        List<RequestOp> rest = new ArrayList<>();
        for (Map.Entry<BlobId, byte[]> blob : blobs.entrySet()) {
            RequestOp put = put(blob);
            int bytes = put.getSerializedSize() + FRAME_BYTES;
            if (bytes <= room && last.getSuccessCount() < OPERATIONS_MAX - 1) {
                last.addSuccess(put);
                room -= bytes;
            } else {
                rest.add(put);
            }
        }
        if (changesRef) {
            last.addSuccess(move);
        }
        return new Publish(split(rest, OPERATIONS_MAX), last.build());
    }

    List<TxnRequest> write(Map<BlobId, byte[]> blobs) {
        List<RequestOp> puts = new ArrayList<>(blobs.size());
        for (Map.Entry<BlobId, byte[]> blob : blobs.entrySet()) {
            puts.add(put(blob));
        }
        return split(puts, OPERATIONS_MAX);
    }

    List<TxnRequest> read(Collection<BlobId> ids) {
        List<RequestOp> gets = new ArrayList<>(ids.size());
        for (BlobId id : ids) {
            gets.add(RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(keys.blob(id)))
                    .build());
        }
        return split(gets, READS_MAX);
    }

    /**
     * Builds the transactions that delete blobs unless they were written at the moment or later.
     *
     * <p>Each blob has a nested transaction of its own, so that a blob that was written again does not prevent the
     * deletion of the others. The server counts the operations of the outer transaction in addition to those of a
     * nested one.
     */
    List<TxnRequest> delete(Collection<BlobId> ids, StoreMoment before) {
        List<RequestOp> deletes = new ArrayList<>(ids.size());
        for (BlobId id : ids) {
            deletes.add(RequestOp.newBuilder().setRequestTxn(delete(id, before)).build());
        }
        return split(deletes, OPERATIONS_MAX - 1);
    }

    private TxnRequest delete(BlobId id, StoreMoment before) {
        // An absent key has revision 0, so the comparison holds; deleting nothing is not an error.
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(keys.blob(id))
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.LESS)
                        .setModRevision(before.value()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(keys.blob(id))))
                .build();
    }

    private Compare holds(String ref, byte @Nullable [] expected) {
        Compare.Builder compare = Compare.newBuilder().setKey(keys.ref(ref)).setResult(Compare.CompareResult.EQUAL);
        return expected == null
                ? compare.setTarget(Compare.CompareTarget.CREATE)
                        .setCreateRevision(0)
                        .build()
                : compare.setTarget(Compare.CompareTarget.VALUE)
                        .setValue(UnsafeByteOperations.unsafeWrap(expected))
                        .build();
    }

    private RequestOp set(String ref, byte @Nullable [] next) {
        RequestOp.Builder op = RequestOp.newBuilder();
        return next == null
                ? op.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(keys.ref(ref)))
                        .build()
                : op.setRequestPut(PutRequest.newBuilder()
                                .setKey(keys.ref(ref))
                                .setValue(UnsafeByteOperations.unsafeWrap(next)))
                        .build();
    }

    private RequestOp put(Map.Entry<BlobId, byte[]> blob) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(keys.blob(blob.getKey()))
                        .setValue(UnsafeByteOperations.unsafeWrap(blob.getValue())))
                .build();
    }

    private static List<TxnRequest> split(List<RequestOp> operations, int operationsMax) {
        List<TxnRequest> transactions = new ArrayList<>();
        TxnRequest.Builder current = TxnRequest.newBuilder();
        int room = BYTES_MAX;
        for (RequestOp operation : operations) {
            int bytes = operation.getSerializedSize() + FRAME_BYTES;
            if (current.getSuccessCount() == operationsMax || (bytes > room && current.getSuccessCount() > 0)) {
                transactions.add(current.build());
                current = TxnRequest.newBuilder();
                room = BYTES_MAX;
            }
            current.addSuccess(operation);
            room -= bytes;
        }
        if (current.getSuccessCount() > 0) {
            transactions.add(current.build());
        }
        return transactions;
    }
}
