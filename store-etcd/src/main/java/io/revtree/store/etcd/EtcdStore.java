package io.revtree.store.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Status;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefHints;
import io.revtree.store.RefSubscription;
import io.revtree.store.Refs;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Store that keeps the blobs and refs of one tree as keys in etcd. All reads are linearizable.
 *
 * <p>A {@link StoreMoment} is an etcd revision. Each key records the revision of its last change, so a delete can leave
 * out blobs that were written since.
 */
final class EtcdStore implements KvStore {

    /**
     * A blob of the largest size fits into one transaction with a compare-and-set. Larger batches are split into
     * transactions.
     */
    private static final StoreLimits LIMITS = new StoreLimits(1 << 20, 1 << 13, 16 << 20);

    /** Refs in one page: at most 16 MiB, if all values have the maximum length. */
    private static final int REFS_PAGE_MAX = 256;

    private final Cluster cluster;
    private final EtcdKeys keys;
    private final QuotaWarning quota;
    private final Transactions transactions;
    private final RefHints hints = new RefHints();
    private final Object watchLock = new Object();
    private @Nullable EtcdRefWatch watch; // guarded by watchLock

    private EtcdStore(Cluster cluster, EtcdKeys keys, QuotaWarning quota) {
        this.cluster = cluster;
        this.keys = keys;
        this.quota = quota;
        this.transactions = new Transactions(keys);
    }

    /**
     * Opens the store after a first request to the servers. The store owns the cluster's connections and closes them.
     */
    static EtcdStore open(Cluster cluster, EtcdKeys keys, QuotaWarning quota) {
        EtcdStore store = new EtcdStore(cluster, keys, quota);
        try {
            store.revision();
            VersionWarning.log(cluster);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        return store;
    }

    @Override
    public void close() {
        hints.close();
        cluster.close();
        synchronized (watchLock) {
            if (watch != null) {
                watch.close();
                watch = null;
            }
        }
    }

    @Override
    public StoreLimits limits() {
        return LIMITS;
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        cluster.checkOpen();
        Map<BlobId, byte[]> found = new HashMap<>(ids.size() * 2);
        List<TxnRequest> reads = transactions.read(new LinkedHashSet<>(ids));
        cluster.askAll(KVGrpc.getTxnMethod(), reads, Request.Kind.READ, answer -> {
            for (ResponseOp operation : answer.getResponsesList()) {
                for (KeyValue blob : operation.getResponseRange().getKvsList()) {
                    found.put(keys.parseBlob(blob.getKey()), blob.getValue().toByteArray());
                }
            }
        });
        return found;
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        cluster.checkOpen();
        LIMITS.check(blobs);
        write(transactions.write(blobs));
    }

    private void write(List<TxnRequest> writes) {
        cluster.askAll(KVGrpc.getTxnMethod(), writes, Request.Kind.WRITE, answer -> {});
    }

    @Override
    public StoreMoment moment() {
        // The next revision, so that no write from now on is before the moment.
        return new StoreMoment(revision() + 1);
    }

    private long revision() {
        return get(keys.refs()).getHeader().getRevision();
    }

    private RangeResponse get(ByteString key) {
        return cluster.ask(
                KVGrpc.getRangeMethod(), RangeRequest.newBuilder().setKey(key).build(), Request.Kind.READ);
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        cluster.checkOpen();
        write(transactions.delete(new LinkedHashSet<>(ids), before));
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        cluster.checkOpen();
        return StreamSupport.stream(new EtcdBlobScan(cluster, keys), false);
    }

    @Override
    public List<BlobId> listBlobs(String prefix, int limit) {
        ByteString from = keys.blobs(prefix);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(EtcdKeys.endOfPrefix(from))
                .setKeysOnly(true)
                .setLimit(limit)
                .build();
        return cluster.ask(KVGrpc.getRangeMethod(), request, Request.Kind.READ).getKvsList().stream()
                .map(found -> keys.parseBlob(found.getKey()))
                .toList();
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        RangeResponse found = get(keys.ref(Refs.checkName(name)));
        return found.getKvsCount() == 0 ? null : found.getKvs(0).getValue().toByteArray();
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        ByteString from = keys.ref(Refs.checkPrefix(prefix));
        ByteString end = EtcdKeys.endOfPrefix(from);
        Map<String, byte[]> refs = new HashMap<>();
        RangeResponse page;
        do {
            // Pages are read at different revisions. A ref that exists all the time is still in one of them.
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(from)
                    .setRangeEnd(end)
                    .setLimit(REFS_PAGE_MAX)
                    .build();
            page = cluster.ask(KVGrpc.getRangeMethod(), request, Request.Kind.READ);
            for (KeyValue ref : page.getKvsList()) {
                refs.put(keys.parseRef(ref.getKey()), ref.getValue().toByteArray());
                from = EtcdKeys.after(ref.getKey());
            }
        } while (page.getMore());
        return refs;
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return publish(Map.of(), name, expected, next);
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        cluster.checkOpen();
        LIMITS.check(blobs);
        Refs.checkName(ref);
        Refs.checkValue(expected);
        Refs.checkValue(next);
        if (blobs.isEmpty() && Refs.matches(expected, next)) {
            // A transaction that only compares is not linearizable: the member answers from its own, possibly old,
            // state.
            return Refs.matches(readRef(ref), expected);
        }
        Transactions.Publish publish = transactions.publish(blobs, ref, expected, next);
        try {
            write(publish.before());
        } catch (UnknownOutcomeException e) {
            if (EtcdFaults.isFull(Status.fromThrowable(e))) {
                throw EtcdFaults.full(cluster.toString(), e);
            }
            throw new StoreUnavailableException(
                    "ref " + ref + " was not moved, because it is unknown whether its blobs were written: "
                            + e.getMessage(),
                    e);
        }
        quota.checkIfDue();
        try {
            return cluster.ask(KVGrpc.getTxnMethod(), publish.last(), Request.Kind.WRITE)
                    .getSucceeded();
        } catch (UnknownOutcomeException e) {
            // A full etcd has answered, so the write cannot land later, and a read tells whether it has.
            throw EtcdFaults.isFull(Status.fromThrowable(e)) && isKnownToHold(ref, expected)
                    ? EtcdFaults.full(cluster.toString(), e)
                    : e;
        }
    }

    private boolean isKnownToHold(String ref, byte @Nullable [] value) {
        try {
            return Refs.matches(readRef(ref), value);
        } catch (StoreException e) {
            return false;
        }
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        cluster.checkOpen();
        RefSubscription registration = hints.add(prefix, hint);
        try {
            startWatch();
        } catch (RuntimeException e) {
            registration.close();
            throw e;
        }
        return registration;
    }

    private void startWatch() {
        synchronized (watchLock) {
            if (watch == null) {
                long from = revision() + 1;
                cluster.checkOpen();
                watch = new EtcdRefWatch(cluster, keys, hints, from);
            }
        }
    }

    @Override
    public String toString() {
        return "etcd at " + cluster + ", keys below " + keys.root();
    }
}
