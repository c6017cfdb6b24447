package io.revtree;

import io.revtree.Maintenance.Collected;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hears of what happens in a root: commits, calls of the store, cleaning, and failures in the background that no caller
 * could catch. Those failures are logged as well. Override the methods that you need.
 *
 * <p>Methods are called in the thread in which it happens, possibly several at once, and should be quick. If one throws,
 * the exception is logged. A root without an observer measures nothing.
 */
public interface ConfigObserver {

    /**
     * Called when a root was opened with this observer.
     *
     * @param statistics returns figures of the root, at any time
     */
    default void opened(Supplier<RootStatistics> statistics) {}

    /**
     * Called when a commit of this root has landed. An edit that changed nothing made none.
     *
     * @param branch the name of the branch
     * @param commit the commit
     * @param time how long the caller waited for it, without after hooks
     * @param tries how often it was sent to the store: 1, and one more for each time that another writer was faster
     * @param merged whether it combines two lines of work: a transaction with what others committed since it began, or
     *     two branches
     */
    default void committed(String branch, Commit commit, Duration time, int tries, boolean merged) {}

    /**
     * Called when a commit of this root failed, because the tree, a hook, a check or the store refused it. The caller
     * gets the exception, unless {@link ConfigBranch#transact} tries again.
     *
     * @param branch the name of the branch
     * @param fault the exception: a {@link MergeConflictException} has the conflicts, a {@link RuleViolationException}
     *     the violations, and {@link FaultKind#of} tells the kinds apart
     * @param time how long the caller waited
     * @param tries how often it was tried, as for {@link #committed}
     */
    default void commitFailed(String branch, Throwable fault, Duration time, int tries) {}

    /**
     * Called once when a commit with a deadline is confirmed or rolled back, if this root has done that or keeps the deadline. Several
     * processes can be told of one commit.
     *
     * @param branch the name of the branch
     * @param commit the commit that had the deadline
     * @param isConfirmed true if the commit stays, false if it was rolled back
     */
    default void deadlineEnded(String branch, CommitId commit, boolean isConfirmed) {}

    /**
     * Called after each call of the store.
     *
     * @param operation the operation
     * @param time how long it took
     * @param fault the exception that it threw, or null
     */
    default void storeCalled(StoreOperation operation, Duration time, @Nullable Throwable fault) {}

    /**
     * Called when this root notices that the store has lost acknowledged writes, as after a failover or the restore of a snapshot. The
     * root goes on from the older state. One loss can cause several calls.
     *
     * @param evidence the sign of the loss, such as the earlier and the present commit of a branch
     */
    default void storeWentBack(String evidence) {}

    /**
     * Called when this root has pruned old commits.
     *
     * @param result how many commits were kept and dropped
     */
    default void pruned(Pruned result) {}

    /**
     * Called when this root has collected garbage, or counted it in a dry run.
     *
     * @param result how many objects were kept and deleted
     */
    default void collected(Collected result) {}

    /**
     * Called when a run of {@link ScheduledPruning} has failed. The next run tries again.
     *
     * @param fault the failure of the prune or of the garbage collection
     */
    default void cleaningFailed(Throwable fault) {}

    /**
     * Called when an after hook failed, or took longer than the root's {@code hookTimeout}. The commit stands, and
     * other hooks are called.
     *
     * @param path the path of the change for which the hook was called
     * @param kind the kind of the change
     * @param commit the commit that made the change
     * @param fault the hook's exception, or a {@link java.util.concurrent.TimeoutException} if it took too long and may
     *     still be running
     */
    default void hookFailed(String path, ChangeKind kind, Commit commit, Throwable fault) {}

    /**
     * Called when the after hooks of a commit were skipped, because its changes could not be read.
     *
     * @param commit the commit
     * @param fault why its changes could not be read
     */
    default void hooksSkipped(Commit commit, Throwable fault) {}

    /**
     * Called when a listener threw an exception. The event counts as delivered, and the listener gets those that
     * follow.
     *
     * @param pattern the listener's pattern
     * @param upTo the newest commit of the event
     * @param fault the listener's exception
     */
    default void listenerFailed(String pattern, Commit upTo, Throwable fault) {}

    /**
     * Called when a watched branch cannot be read for the moment, because the store does not answer or the branch was
     * deleted. Reading is retried until it succeeds, and listeners miss nothing. There is one call for each such
     * period.
     *
     * <p>A {@link SchemaMismatchException} has a call of its own, and lasts: the program's schema no longer fits the branch.
     *
     * @param branch the name of the branch
     * @param fault why it cannot be read
     */
    default void watchDelayed(String branch, Throwable fault) {}

    /**
     * Called when the changes of commits on a watched branch cannot be read, because objects are damaged or gone. The
     * listeners concerned get a {@link Resync} instead.
     *
     * @param branch the name of the branch
     * @param fault why the changes cannot be read
     */
    default void changesUnreadable(String branch, Throwable fault) {}

    /** An operation of a {@link io.revtree.store.KvStore}, as an observer hears of it. There may be more in later releases. */
    enum StoreOperation {

        /** Reading blobs. */
        READ_BLOBS,

        /** Writing blobs. */
        WRITE_BLOBS,

        /** Deleting blobs. */
        DELETE_BLOBS,

        /** Opening a scan of all blobs; the time of reading it is not included. */
        SCAN_BLOBS,

        /** Taking a moment, for a collection of garbage. */
        MOMENT,

        /** Reading one ref. */
        READ_REF,

        /** Reading the refs with a prefix. */
        LIST_REFS,

        /** Moving a ref by compare-and-set. */
        COMPARE_AND_SET_REF,

        /** Writing blobs and moving a ref, which is how commits land. */
        PUBLISH,

        /** Registering for hints about moved refs. */
        WATCH_REFS
    }
}
