package io.revtree.internal.commit.branch;

import io.revtree.ConfigException;
import io.revtree.Conflict;
import io.revtree.ContentionException;
import io.revtree.MergeChoice;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.RefLifecycle;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A merge that pins the merged commit until it is closed. So a concurrent prune and collection cannot delete the commit
 * that the branch is about to descend from, nor their common ancestors. If the merge takes so long that the pin
 * expires, the next head renews it.
 */
public final class PinnedMerge implements CommitAttempt, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.commit.PinnedMerge");

    private static final Duration PINNED = Duration.ofMinutes(10);

    private final Repository repository;
    private final Branch into;
    private final CommitObject from;
    private final BranchMerge merge;
    private RefLifecycle.Pin pin;
    private final AtomicReference<@Nullable Prepared> prepared = new AtomicReference<>();

    /**
     * Finished merge.
     *
     * @param head the head that was merged into
     * @param next the resulting update of the branch
     */
    private record Prepared(BranchHead head, BranchUpdate next) {}

    /**
     * Pins the commit and reads its tree. Close this afterwards.
     *
     * @param decide called for each conflict, and again if there is a newer head
     * @throws io.revtree.SchemaMismatchException if the program's schema contradicts that of the commit
     * @throws io.revtree.PrunedRevisionException if the commit was pruned
     */
    public PinnedMerge(
            Repository repository,
            Branch into,
            CommitObject from,
            CommitKeys keys,
            Function<Conflict, MergeChoice> decide) {
        this.repository = repository;
        this.into = into;
        this.from = from;
        this.pin = repository.pinKept(from, PINNED);
        try {
            this.merge = new BranchMerge(repository, into, from, keys, decide);
        } catch (Throwable e) {
            close();
            throw e;
        }
    }

    /**
     * Merges into the newest known head ahead of the commit, while no other commit has to wait. If that head is still
     * the newest when the commit is made, the work is done. If not, the objects that were read are in the cache.
     */
    public PinnedMerge prepare() {
        BranchHead head = into.head();
        try {
            prepared.set(new Prepared(head, merge.onto(head)));
        } catch (ConfigException | StoreUnavailableException e) {
            // the commit tries again: it may have a newer head, and the store may answer
        }
        return this;
    }

    @Override
    public BranchUpdate onto(BranchHead head) {
        if (!pin.holds()) {
            pin = repository.pinKept(from, PINNED);
        }
        Prepared done = prepared.getAndSet(null);
        return done != null && done.head == head ? done.next : merge.onto(head);
    }

    @Override
    public void close() {
        try {
            pin.release();
        } catch (StoreException | ContentionException e) {
            LOG.debug("the pin of commit {} stays until it expires", from.id(), e);
        }
    }
}
