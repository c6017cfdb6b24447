package io.revtree.internal.history.watch;

import io.revtree.CommitId;
import io.revtree.NodeNotFoundException;
import io.revtree.Registration;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listeners on the branches of one opened root. Without a listener there is no thread, and the store is not read.
 * Thread-safe.
 */
public final class BranchWatchers {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.watch.BranchWatchers");

    private static final int THREADS_MAX = 16;
    private static final long IDLE_SECONDS = 5;

    /** Number of watched branches from which their polls share a listing. */
    private static final int MANY_BRANCHES = 32;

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
    private final Map<String, Registration> followed = new HashMap<>();
    private @Nullable ThreadPoolExecutor pool;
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
    public Registration fromNow(Branch branch, PathPattern pattern, Consumer<FeedEvent> listener) {
        return add(branch, pattern, null, false, listener);
    }

    /**
     * Registers a listener that first gets the newest state that this process knows, and then the commits after it.
     *
     * @throws IllegalStateException if the root is closed
     */
    public Registration fromState(Branch branch, PathPattern pattern, Consumer<FeedEvent> listener) {
        return add(branch, pattern, null, true, listener);
    }

    /**
     * Registers a listener for commits after a given one. If that commit does not exist, or the branch does not
     * descend from it along first parents, the listener first gets the newest state.
     *
     * @throws IllegalStateException if the root is closed
     */
    public Registration after(Branch branch, PathPattern pattern, CommitId commit, Consumer<FeedEvent> listener) {
        return add(branch, pattern, commit.blob(), false, listener);
    }

    /**
     * Keeps the state of a branch up to date until {@link #unfollow} or {@link #close}, even if nobody watches it.
     *
     * @throws IllegalStateException if the root is closed
     */
    public synchronized void follow(Branch branch) {
        followed.computeIfAbsent(branch.name(), name -> fromNow(branch, PathPattern.parse("/"), event -> {}));
    }

    /** Returns whether a listener keeps the state of a branch up to date. */
    public synchronized boolean isWatched(Branch branch) {
        return branches.containsKey(branch);
    }

    /** Ends {@link #follow}. Does nothing if the branch is not followed; listeners stay. */
    public void unfollow(String branch) {
        Registration following;
        synchronized (this) {
            following = followed.remove(branch);
        }
        if (following != null) {
            following.close();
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
            Branch branch,
            PathPattern pattern,
            @Nullable BlobId after,
            boolean withState,
            Consumer<FeedEvent> listener) {
        if (closed) {
            throw new IllegalStateException("the root is closed; open another one");
        }
        WatchedBranch shared = branches.get(branch);
        long generation = shared == null ? 0 : shared.feed.generation();
        BranchHead head = branch.head();
        warnIfUnmatchable(pattern, head);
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

    /** Such a pattern is probably mistyped. It is accepted, since a later schema may have nodes that match. */
    private static void warnIfUnmatchable(PathPattern pattern, BranchHead head) {
        try {
            head.tree().check(pattern);
        } catch (NodeNotFoundException e) {
            LOG.warn(
                    "a listener gets no changes, because nothing in the schema matches its pattern {}", e.getMessage());
        }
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
            if (branches.size() < MANY_BRANCHES) {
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
        Executor executor = configured == null ? pool() : configured;
        executor.execute(delivery);
    }

    private synchronized Executor pool() {
        ThreadPoolExecutor current = pool;
        if (current == null) {
            AtomicInteger number = new AtomicInteger();
            current = new ThreadPoolExecutor(
                    THREADS_MAX, THREADS_MAX, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                        Thread thread = new Thread(work, "revtree-listener-" + number.incrementAndGet());
                        thread.setDaemon(true);
                        return thread;
                    });
            current.allowCoreThreadTimeOut(true);
            if (closed) {
                current.shutdown();
            }
            pool = current;
        }
        return current;
    }

    /**
     * Closes all registrations. Waits for running listeners and for the threads of the feeds, at most as long as the
     * time limit of hooks.
     */
    public void close() {
        List<BranchFeed> feeds = new ArrayList<>();
        synchronized (this) {
            closed = true;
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
        synchronized (this) {
            if (pool != null) {
                pool.shutdown();
            }
        }
    }
}
