package io.revtree.internal.commit.repository;

import io.revtree.internal.commit.refs.CollectionEpochs;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store of an open tree, which is unavailable while that tree is missing from it. An emptied store thus stays empty for a restore,
 * and does not pass for a tree whose branches and records were deleted. Thread-safe.
 *
 * <p>The ref {@code meta} is only read on suspicion: if the opened branch is missing, and before the creation of a ref that normally
 * exists. Ordinary reads and commits cost no further call.
 */
public final class TreeStore implements KvStore {

    private final KvStore store;
    private final String storeId;
    private final String ownHead;
    private final BoundedCalls calls;
    private volatile boolean isMissing;
    private volatile @Nullable String writeProblem;

    TreeStore(KvStore store, String storeId, TreeSettings settings) {
        this.store = store;
        this.storeId = storeId;
        this.ownHead = HeadRef.PREFIX + settings.branch();
        this.calls = new BoundedCalls(store.isShared(), settings.commitTimeout());
    }

    BoundedCalls calls() {
        return calls;
    }

    /** Returns why this process's last write of a ref failed; null if it did not. A full store cannot record that itself. */
    public @Nullable String writeProblem() {
        return writeProblem;
    }

    /**
     * Checks that the store still holds the tree.
     *
     * @throws StoreUnavailableException if it holds none, or another one
     */
    public void checkTree() {
        byte[] meta = calls.<byte @Nullable []>call(false, () -> store.readRef(StoreMeta.REF));
        boolean isOwn = meta != null && StoreMeta.parse(meta).storeId().equals(storeId);
        isMissing = !isOwn;
        if (!isOwn) {
            throw new StoreUnavailableException(
                    meta == null
                            ? "the store holds no tree any more; restore a backup into it with revtree copy"
                            : "the store holds another tree than the one that was opened; restart this program");
        }
    }

    private KvStore checked(boolean isSuspect) {
        if (isSuspect || isMissing) {
            checkTree();
        }
        return store;
    }

    private KvStore checked() {
        return checked(false);
    }

    /** Makes a call that moves no ref. */
    private <R extends @Nullable Object> R call(Function<KvStore, R> call) {
        KvStore checked = checked();
        return calls.<R>call(false, () -> call.apply(checked));
    }

    @Override
    public byte @Nullable [] readRef(String name) {
        byte[] value = this.<byte @Nullable []>call(from -> from.readRef(name));
        if (value == null && name.equals(ownHead)) {
            checkTree();
        }
        return value;
    }

    @Override
    public Map<String, byte[]> listRefs(String prefix) {
        Map<String, byte[]> refs = call(from -> from.listRefs(prefix));
        if (refs.isEmpty() && ownHead.startsWith(prefix)) {
            checkTree();
        }
        return refs;
    }

    @Override
    public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
        return write(name, expected, to -> to.compareAndSetRef(name, expected, next));
    }

    @Override
    public boolean publish(Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        return write(ref, expected, to -> to.publish(blobs, ref, expected, next));
    }

    private boolean write(String ref, byte @Nullable [] expected, Predicate<KvStore> move) {
        try {
            KvStore to = checked(expected == null && isLasting(ref));
            boolean hasMoved = calls.call(true, () -> move.test(to));
            writeProblem = null;
            return hasMoved;
        } catch (StoreException e) {
            writeProblem = e.getMessage();
            throw e;
        }
    }

    private static boolean isLasting(String ref) {
        return SideRefs.isSideHead(ref)
                || ref.startsWith(SideRefs.LEASES)
                || ref.equals(CollectionEpochs.REF)
                || ref.equals(HistoryCutsRef.REF);
    }

    @Override
    public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
        return call(from -> from.readBlobs(ids));
    }

    @Override
    public void writeBlobs(Map<BlobId, byte[]> blobs) {
        boolean _ = call(to -> {
            to.writeBlobs(blobs);
            return true;
        });
    }

    @Override
    public void deleteBlobs(Collection<BlobId> ids, StoreMoment before) {
        checked().deleteBlobs(ids, before);
    }

    @Override
    public Stream<BlobId> scanBlobs() {
        return checked().scanBlobs();
    }

    @Override
    public List<BlobId> listBlobs(String prefix, int limit) {
        return call(from -> from.listBlobs(prefix, limit));
    }

    @Override
    public StoreMoment moment() {
        return store.moment();
    }

    @Override
    public RefSubscription watchRefs(String prefix, Consumer<String> hint) {
        return store.watchRefs(prefix, hint);
    }

    @Override
    public boolean isShared() {
        return store.isShared();
    }

    @Override
    public String describeMissingTree() {
        return store.describeMissingTree();
    }

    @Override
    public StoreLimits limits() {
        return store.limits();
    }

    @Override
    public void close() {
        store.close();
    }
}
