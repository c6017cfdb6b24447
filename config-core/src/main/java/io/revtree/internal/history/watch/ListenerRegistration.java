package io.revtree.internal.history.watch;

import io.revtree.Registration;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.store.BlobId;
import org.jspecify.annotations.Nullable;

/**
 * Registration of a listener, with its position in the feed. Fields that are not final are guarded by the lock of
 * {@link ListenerPositions}.
 */
final class ListenerRegistration implements Registration {

    /** Registration whose listener runs in the current thread. */
    private static final ThreadLocal<@Nullable ListenerRegistration> RUNNING = new ThreadLocal<>();

    private final BranchFeed feed;
    private final PathPattern pattern;
    private final FeedListener listener;

    /** The bound on the deliveries to the listener; null for none. */
    final @Nullable WorkMemory memory;

    /** Commit after which the listener wants to start; null once it was looked up. */
    @Nullable
    BlobId startAfter;

    /** State that the listener gets before any other event. */
    FeedEvent.@Nullable State pendingState;

    /**
     * Last commit that was delivered or did not match. While the listener is not scheduled, this lags behind by later
     * commits that do not match its pattern.
     */
    FeedPosition position;

    /** True if the listener has received its initial state, or begins after a commit that it knows. */
    boolean begun;

    /** Generation of the feed that the position belongs to. */
    long generation;

    /**
     * True if a {@link Delivery} runs for the listener, or is about to. Only this delivery then moves the position.
     */
    boolean scheduled;

    boolean closed;

    /** True if its {@link BranchWatchers} no longer counts this registration; guarded by that object. */
    boolean unregistered;

    /** Last commit that the listener was done with when the running call began; null if there was none. */
    @Nullable
    BlobId passed;

    /** Thread that is running the listener. */
    @Nullable
    Thread caller;

    /** Pattern that the commits are matched against; null before the listener is admitted. */
    @Nullable
    WatchedPattern watchedPattern;

    ListenerRegistration(
            BranchFeed feed,
            PathPattern pattern,
            FeedPosition position,
            long generation,
            @Nullable BlobId startAfter,
            FeedEvent.@Nullable State pendingState,
            FeedListener listener) {
        this.feed = feed;
        this.pattern = pattern;
        this.position = position;
        this.generation = generation;
        this.startAfter = startAfter;
        this.pendingState = pendingState;
        this.begun = startAfter == null && pendingState == null;
        this.listener = listener;
        WorkMemory current = WorkMemory.current();
        this.memory = current != null && current.isForListeners() ? current : null;
    }

    BranchFeed feed() {
        return feed;
    }

    PathPattern pattern() {
        return pattern;
    }

    FeedListener listener() {
        return listener;
    }

    /** Makes a prepared call of the listener in the current thread. */
    void call(Runnable call) {
        ListenerRegistration outer = RUNNING.get();
        RUNNING.set(this);
        try {
            call.run();
        } finally {
            if (outer == null) {
                RUNNING.remove();
            } else {
                RUNNING.set(outer);
            }
        }
    }

    /** Returns whether the current thread runs a listener of these watchers. */
    static boolean isRunningHere(BranchWatchers watchers) {
        ListenerRegistration running = RUNNING.get();
        return running != null && running.feed.watchers() == watchers;
    }

    @Override
    public void close() {
        feed.close(this);
    }
}
