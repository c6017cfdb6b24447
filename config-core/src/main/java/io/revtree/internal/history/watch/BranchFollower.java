package io.revtree.internal.history.watch;

import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreException;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread that keeps the heads of a root's branches current: it reads a head when the store hints at a change, and otherwise once in each
 * poll interval. A watched branch is left to its {@link BranchPoller}. Thread-safe.
 *
 * <p>Neither the thread nor the store holds on to this object, so a root that a program drops without closing it takes its thread along.
 */
final class BranchFollower {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.watch.BranchFollower");

    /** The rest after a round. A busy branch hints at each commit, also at those of this process. */
    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A branch, and the fault of its last read. */
    private static final class Followed {
        final Branch branch;

        @Nullable
        RuntimeException fault;

        Followed(Branch branch) {
            this.branch = branch;
        }
    }

    private final Repository repository;
    private final HeadListing listing;
    private final WatchReports reports;
    private final Predicate<Branch> isWatched;
    private final Map<String, Followed> byRef = new ConcurrentSkipListMap<>();
    private final String firstRef;
    private final Loop loop;

    /** Begins to follow a first branch. */
    BranchFollower(
            Repository repository,
            HeadListing listing,
            WatchReports reports,
            Predicate<Branch> isWatched,
            Branch first) {
        this.repository = repository;
        this.listing = listing;
        this.reports = reports;
        this.isWatched = isWatched;
        this.firstRef = HeadRef.PREFIX + first.name();
        this.loop = new Loop(this, repository.settings().pollInterval().toNanos());
        add(first);
        loop.thread.start();
    }

    void add(Branch branch) {
        String ref = HeadRef.PREFIX + branch.name();
        Followed known = byRef.get(ref);
        if (known == null || known.branch != branch) {
            byRef.put(ref, new Followed(branch));
            loop.refs.add(ref);
            loop.accept(ref);
        }
    }

    void remove(String branch) {
        byRef.remove(HeadRef.PREFIX + branch);
        loop.refs.remove(HeadRef.PREFIX + branch);
    }

    /** Ends the thread, and waits for that for a limited time. */
    void stop(long waitNanos) {
        loop.isStopping = true;
        SystemCalls.unpark(loop.thread);
        if (Thread.currentThread() != loop.thread) {
            SystemCalls.await(loop.thread, waitNanos);
        }
    }

    /** Reads the heads that the store has hinted at, and in a poll all others. An outage ends the round. */
    private void round(boolean isPoll) {
        subscribe();
        boolean sharesListing = byRef.size() >= HeadListing.MANY_BRANCHES;
        for (String ref : isPoll ? byRef.keySet() : Set.copyOf(loop.hinted)) {
            boolean isHinted = loop.hinted.remove(ref);
            Followed each = byRef.get(ref);
            if (each != null && !isPoll && each.branch.isBusy(REST_NANOS)) { // the next commit shows the head anyway
                loop.hinted.add(ref);
            } else if (each != null
                    && !loop.isStopping
                    && !isWatched.test(each.branch)
                    && (isHinted || !sharesListing || !isUnchanged(each))) {
                read(ref, each);
                if (each.fault instanceof StoreException) {
                    loop.hinted.clear();
                    return;
                }
            }
        }
    }

    private boolean isUnchanged(Followed each) {
        return switch (each.fault) {
            case null -> listing.confirms(each.branch);
            case RevisionNotFoundException _ -> !listing.has(each.branch);
            default -> false;
        };
    }

    /** Reads a head, and reports the beginning and the end of a time of trouble. A deleted branch is no trouble, and may be created again. */
    private void read(String ref, Followed each) {
        RuntimeException earlier = each.fault;
        boolean wasReported = earlier != null && !(earlier instanceof RevisionNotFoundException);
        try {
            if (!each.branch.follow()) {
                loop.hinted.add(ref);
                return;
            }
            each.fault = null;
            if (wasReported) {
                reports.resumed(each.branch.name());
            }
        } catch (RevisionNotFoundException e) {
            each.fault = e;
        } catch (IllegalStateException closed) { // the store
            loop.isStopping = true;
        } catch (RuntimeException e) {
            each.fault = e;
            boolean becameOutdated =
                    e instanceof SchemaMismatchException && !(earlier instanceof SchemaMismatchException);
            if (!loop.isStopping && (!wasReported || becameOutdated)) {
                reports.delayed(each.branch.name(), e);
            }
        }
    }

    /** Asks for the hints of the first branch, and for those of all once there are more. If that fails, the next round asks again. */
    private void subscribe() {
        String prefix = byRef.size() > 1 ? HeadRef.PREFIX : firstRef;
        try {
            if (loop.prefix == null || !prefix.startsWith(loop.prefix)) {
                RefSubscription narrower = loop.subscription;
                loop.subscription = repository.store().watchRefs(prefix, loop);
                loop.prefix = prefix;
                narrower.close();
            }
        } catch (RuntimeException e) {
            LOG.debug("the store gives no hints, and is polled", e);
        }
    }

    /** The thread, and the receiver of the store's hints. */
    private static final class Loop implements Consumer<String> {

        final Thread thread = SystemCalls.daemon(this::run, "revtree-follow");
        final Set<String> refs = ConcurrentHashMap.newKeySet();
        final Set<String> hinted = ConcurrentHashMap.newKeySet();
        volatile boolean isStopping;
        private final WeakReference<BranchFollower> follower;
        private final long pollNanos;

        // Used by the thread alone:
        RefSubscription subscription = () -> {};

        @Nullable
        String prefix;

        Loop(BranchFollower follower, long pollNanos) {
            this.follower = new WeakReference<>(follower);
            this.pollNanos = pollNanos;
        }

        @Override
        public void accept(String hint) {
            boolean isNew = hint.equals(HeadRef.PREFIX)
                    ? hinted.addAll(refs)
                    : !hinted.contains(hint) && refs.contains(hint) && hinted.add(hint);
            if (isNew) {
                SystemCalls.unpark(thread);
            }
        }

        private void run() {
            try {
                long nextPoll = SystemCalls.nanoTime() + pollNanos;
                while (!isStopping) {
                    boolean _ = Thread.interrupted(); // left by an observer, if one did
                    long untilPoll = nextPoll - SystemCalls.nanoTime();
                    if (untilPoll > 0 && hinted.isEmpty()) {
                        SystemCalls.parkNanos(this, untilPoll);
                        continue;
                    }
                    round(untilPoll <= 0);
                    long now = SystemCalls.nanoTime();
                    nextPoll = untilPoll <= 0 ? now + pollNanos : nextPoll;
                    Retries.rest(Math.min(REST_NANOS, pollNanos), () -> isStopping);
                }
            } finally {
                subscription.close();
            }
        }

        private void round(boolean isPoll) {
            BranchFollower present = follower.get();
            try {
                if (present == null) {
                    isStopping = true;
                } else {
                    present.round(isPoll);
                }
            } catch (RuntimeException | Error e) { // whatever fails, reads rely on this thread
                LOG.warn("cannot follow other processes; will try again", e);
            }
        }
    }
}
