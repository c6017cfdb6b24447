package io.revtree.internal.history.watch;

import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Listing of all heads that the pollers of many branches share. An idle process then makes one call to the store in
 * each poll interval, instead of one for each branch. Thread-safe.
 */
final class HeadListing {

    /** Number of branches from which their polls share a listing. */
    static final int MANY_BRANCHES = 32;

    private final KvStore store;
    private final long ageNanosMax;
    private @Nullable Map<String, byte[]> heads;
    private long listedNanos;

    HeadListing(KvStore store, Duration ageMax) {
        this.store = store;
        this.ageNanosMax = ageMax.toNanos();
    }

    /** Returns whether a recent listing has the head that this process knows. If not, the caller reads the head. */
    boolean confirms(Branch branch) {
        return branch.confirm(recent().get(HeadRef.PREFIX + branch.name()));
    }

    /** Returns whether a recent listing has a branch. */
    boolean has(Branch branch) {
        return recent().containsKey(HeadRef.PREFIX + branch.name());
    }

    private synchronized Map<String, byte[]> recent() {
        if (heads == null || SystemCalls.nanoTime() - listedNanos >= ageNanosMax) {
            try {
                heads = store.listRefs(HeadRef.PREFIX);
            } catch (StoreException e) {
                heads = Map.of(); // each poller meets the fault itself, and reports it for its branch
            }
            listedNanos = SystemCalls.nanoTime();
        }
        return heads;
    }
}
