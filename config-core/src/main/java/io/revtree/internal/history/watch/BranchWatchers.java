package io.revtree.internal.history.watch;

import io.revtree.CommitId;
import io.revtree.Registration;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Listeners on the branches of one opened root, and the {@link BranchFollower} of the branches that have none. Thread-safe.
 */
public final class BranchWatchers {

    private static final ThreadFactory LISTENER_THREADS =
            Thread.ofVirtual().name("revtree-listener").factory();

    /** Feed of a branch, and how many listeners use it. */
    private static final class WatchedBranch {
        private final BranchFeed feed;
        private int count;

        WatchedBranch(BranchFeed feed) {
            this.feed = feed;
        }
    }

    private final Repository repository;
    private final WatchReports reports;
    private final HeadListing heads;
    private final Map<Branch, WatchedBranch> branches = new LinkedHashMap<>();
    private @Nullable BranchFollower follower;
    private boolean closed;

    public BranchWatchers(Repository repository) {
        this.repository = repository;
        this.reports = new WatchReports(repository.settings().observer());
        this.heads = new HeadListing(repository.store(), repository.settings().pollInterval());
    }

    /**
     * Registers a listener for commits after the newest one that this process knows.
     *
     * @throws IllegalStateException if the root is closed
     */
    public Registration fromNow(Branch branch, PathPattern pattern, FeedListener listener) {
        return add(branch, pattern, null, false, listener);
    }

    /**
     * Registers a listener that first gets the newest state that this process knows, and then the commits after it.
     *
     * @throws IllegalStateException if the root is closed
     */
    public Registration fromState(Branch branch, PathPattern pattern, FeedListener listener) {
        return add(branch, pattern, null, true, listener);
    }

    /**
     * Registers a listener for commits after a given one. If that commit does not exist, or the branch does not
     * descend from it along first parents, the listener first gets the newest state.
     *
     * @throws IllegalStateException if the root is closed
     */
    public Registration after(Branch branch, PathPattern pattern, CommitId commit, FeedListener listener) {
        return add(branch, pattern, commit.blob(), false, listener);
    }

    /**
     * Keeps the state of a branch up to date until {@link #unfollow} or {@link #close}, even if nobody watches it.
     *
     * @throws IllegalStateException if the root is closed
     */
    public synchronized void follow(Branch branch) {
        checkOpen();
        if (follower == null) {
            follower = new BranchFollower(repository, heads, reports, this::isWatched, branch);
        } else {
            follower.add(branch);
        }
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the root is closed; open another one");
        }
    }

    /** Returns whether a listener keeps the state of a branch up to date. */
    private synchronized boolean isWatched(Branch branch) {
        return branches.containsKey(branch);
    }

    /** Ends {@link #follow}. Does nothing if the branch is not followed; listeners stay. */
    public synchronized void unfollow(String branch) {
        if (follower != null) {
            follower.remove(branch);
        }
    }

    /**
     * Returns the last commit that a listener is done with, or that did not match; null if there is none yet.
     *
     * @throws IllegalArgumentException if the registration is not one of a listener
     */
    public @Nullable CommitId position(Registration registration) {
        if (registration instanceof ListenerRegistration watch) {
            BlobId passed = watch.feed().positions().passed(watch);
            return passed == null ? null : new CommitId(passed);
        }
        throw new IllegalArgumentException("the registration is not a watch; pass what watch returned");
    }

    private synchronized Registration add(
            Branch branch, PathPattern pattern, @Nullable BlobId after, boolean withState, FeedListener listener) {
        checkOpen();
        WatchedBranch shared = branches.get(branch);
        long generation = shared == null ? 0 : shared.feed.generation();
        BranchHead head = branch.head();
        if (shared == null) {
            shared = new WatchedBranch(new BranchFeed(this, repository, branch, head, reports));
            branches.put(branch, shared);
            shared.feed.start();
        }
        shared.count++;
        FeedEvent.State state = withState ? FeedEvent.State.of(head) : null;
        ListenerRegistration registration = new ListenerRegistration(
                shared.feed, pattern, FeedPosition.of(head.commit()), generation, after, state, listener);
        shared.feed.add(registration);
        return registration;
    }

    /** Counts out a closed listener, once. The feed ends with its last listener. */
    void unregister(BranchFeed feed, ListenerRegistration registration) {
        WatchedBranch last;
        synchronized (this) {
            WatchedBranch shared = branches.get(feed.branch());
            if (registration.unregistered || shared == null || shared.feed != feed) {
                return;
            }
            registration.unregistered = true;
            if (--shared.count > 0) {
                return;
            }
            last = branches.remove(feed.branch());
        }
        if (last != null) {
            List<ListenerRegistration> _ = last.feed.stop();
        }
    }

    /** Returns whether a poll of a branch can be left out, because many are watched and a listing shows no change. */
    boolean isUnchanged(Branch branch) {
        synchronized (this) {
            if (branches.size() < HeadListing.MANY_BRANCHES) {
                return false;
            }
        }
        return heads.confirms(branch);
    }

    /** Returns how many commits the slowest listener has yet to hear of. */
    public synchronized long commitsBehind() {
        return branches.values().stream()
                .mapToLong(watched -> watched.feed.positions().commitsBehind())
                .max()
                .orElse(0);
    }

    /** Returns how long closing waits for a running listener. */
    long closeNanos() {
        return repository.settings().hookTimeout().toNanos();
    }

    void execute(Runnable delivery) {
        Executor configured = repository.settings().executor();
        if (configured == null) {
            LISTENER_THREADS.newThread(delivery).start();
        } else {
            configured.execute(delivery);
        }
    }

    /**
     * Closes all registrations. Waits for running listeners and for the threads of the feeds, at most as long as the
     * time limit of hooks.
     */
    public void close() {
        List<BranchFeed> feeds = new ArrayList<>();
        BranchFollower following;
        synchronized (this) {
            closed = true;
            following = follower;
            branches.values().forEach(each -> feeds.add(each.feed));
            branches.clear();
        }
        long until = SystemCalls.nanoTime() + closeNanos();
        Map<BranchFeed, List<ListenerRegistration>> ending = new LinkedHashMap<>();
        feeds.forEach(feed -> ending.put(feed, feed.stop()));
        ending.forEach((feed, all) -> feed.awaitEnd(all, until));
        if (!ListenerRegistration.isRunningHere(this)) {
            feeds.forEach(feed -> feed.poller().awaitEnd(until - SystemCalls.nanoTime()));
        }
        if (following != null) {
            following.stop(until - SystemCalls.nanoTime());
        }
    }
}
