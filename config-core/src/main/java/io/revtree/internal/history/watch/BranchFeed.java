package io.revtree.internal.history.watch;

import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Brings the new commits of one branch to its listeners. Thread-safe.
 *
 * <p>The thread of the {@link BranchPoller} looks for new commits. {@link CommitMatcher} finds the listeners that they
 * concern. For each of these a {@link Delivery} runs, which calls the listener for one event after the other, from its
 * position in {@link ListenerPositions} to the newest commit.
 */
final class BranchFeed {

    private final BranchWatchers watchers;
    private final Repository repository;
    private final Branch branch;
    private final WatchReports reports;
    private final ListenerPositions positions;
    private final CommitMatcher matcher;
    private final BranchPoller poller;
    private final Queue<ListenerRegistration> toRetry = new ConcurrentLinkedQueue<>();

    /** Creates a feed that starts after {@code start}. */
    BranchFeed(BranchWatchers watchers, Repository repository, Branch branch, BranchHead start, WatchReports reports) {
        this.watchers = watchers;
        this.repository = repository;
        this.branch = branch;
        this.reports = reports;
        this.positions = new ListenerPositions(FeedEvent.State.of(start));
        this.matcher = new CommitMatcher(repository, branch.name(), reports, positions, this::run);
        this.poller =
                new BranchPoller(this, branch, reports, repository.settings().pollInterval());
    }

    BranchWatchers watchers() {
        return watchers;
    }

    Branch branch() {
        return branch;
    }

    Repository repository() {
        return repository;
    }

    WatchReports reports() {
        return reports;
    }

    ListenerPositions positions() {
        return positions;
    }

    BranchPoller poller() {
        return poller;
    }

    void start() {
        poller.start();
    }

    /** Adds a listener. It gets the commits after its position. */
    void add(ListenerRegistration registration) {
        positions.add(registration);
        poller.wake();
    }

    /** Returns the generation for a new listener's position, which must be taken afterwards. */
    long generation() {
        return positions.generation();
    }

    /** Closes a registration. No further call starts, and a running one is awaited as {@link #awaitEnd} says. */
    void close(ListenerRegistration registration) {
        positions.close(registration);
        watchers.unregister(this, registration);
        poller.wake();
        awaitEnd(List.of(registration), SystemCalls.nanoTime() + watchers.closeNanos());
    }

    /** Closes all registrations and ends the poller. Returns the closed registrations. */
    List<ListenerRegistration> stop() {
        List<ListenerRegistration> all = positions.closeAll();
        poller.stop();
        return all;
    }

    /**
     * Waits until none of these listeners is running, or until the deadline. Returns at once in a thread that runs a
     * listener itself.
     */
    void awaitEnd(Collection<ListenerRegistration> closing, long untilNanos) {
        if (!ListenerRegistration.isRunningHere(watchers)) {
            positions.awaitEnd(closing, untilNanos, reports);
        }
    }

    /** Lets new listeners take part, and forgets closed ones. For the poller's thread. */
    void updateListeners() {
        matcher.updatePatterns();
    }

    /**
     * Takes the commits up to this head of the branch. For the poller's thread.
     *
     * @param ownHeads heads that this process committed, by the commit's id; they need not be read
     * @return whether there were any new commits
     */
    boolean advance(BranchHead head, Map<BlobId, BranchHead> ownHeads) {
        return matcher.advance(head, ownHeads);
    }

    /** Runs the deliveries again that failed, for example because the store could not be read. */
    void retry() {
        for (int i = toRetry.size(); i > 0; i--) {
            ListenerRegistration registration = toRetry.poll();
            if (registration != null) {
                run(List.of(registration));
            }
        }
    }

    /** Retries the delivery after the poller has next read the store. */
    void retryLater(ListenerRegistration registration, Throwable fault) {
        if (positions.isWanted(registration)) {
            toRetry.add(registration);
            poller.noteFault(fault);
        }
    }

    /** Queues another delivery for the listener, so that others have their turn. */
    void continueLater(ListenerRegistration registration) {
        run(List.of(registration));
    }

    private void run(List<ListenerRegistration> due) {
        for (ListenerRegistration registration : due) {
            try {
                watchers.execute(new Delivery(this, registration));
            } catch (RuntimeException e) {
                retryLater(registration, e);
            }
        }
    }
}
