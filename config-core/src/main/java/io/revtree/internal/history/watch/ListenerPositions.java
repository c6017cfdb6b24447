package io.revtree.internal.history.watch;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The newest commits of a branch and the position of each listener in them. Decides what a listener gets next.
 * Thread-safe: the lock of this class also guards the fields of {@link ListenerRegistration}.
 *
 * <p>Changes that are not kept any more are computed again for one listener alone, so a listener that is behind costs
 * no more memory than its position. A listener that is behind by more than {@value #BEHIND_MAX} commits gets all
 * changes up to the newest state in one event.
 *
 * <p>A branch can stop descending from the commits that were delivered, when it is deleted and created again. This
 * starts a new generation: each listener gets the newest state, and continues from there.
 */
final class ListenerPositions {

    /** Maximum number of commits that a listener may be behind and still get each one as an event of its own. */
    static final int BEHIND_MAX = 1_000;

    /** Maximum number of changes kept for listeners that are behind. */
    static final int CHANGES_MAX = 1 << 14;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private final FeedBacklog backlog = new FeedBacklog(BEHIND_MAX, CHANGES_MAX);
    private final Set<ListenerRegistration> registered = new LinkedHashSet<>();
    private final Deque<ListenerRegistration> toUpdate = new ArrayDeque<>();
    private FeedEvent.State newest;
    private long generation;
    private boolean stopped;

    /** Starts after a state of the branch. */
    ListenerPositions(FeedEvent.State start) {
        this.newest = start;
    }

    /** Returns the present generation. A head of the branch that is taken afterwards is not of an earlier one. */
    long generation() {
        lock.lock();
        try {
            return generation;
        } finally {
            lock.unlock();
        }
    }

    /** Adds a listener, which {@link #takeUpdates} then returns. It gets the commits after its position. */
    void add(ListenerRegistration registration) {
        lock.lock();
        try {
            registered.add(registration);
            toUpdate.add(registration);
        } finally {
            lock.unlock();
        }
    }

    /** Closes a registration, which {@link #takeUpdates} then returns. No further call of the listener starts. */
    void close(ListenerRegistration registration) {
        lock.lock();
        try {
            registration.closed = true;
            if (registered.remove(registration)) {
                toUpdate.add(registration);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Closes all registrations, for good. Returns those that were open. */
    List<ListenerRegistration> closeAll() {
        lock.lock();
        try {
            stopped = true;
            List<ListenerRegistration> all = new ArrayList<>(registered);
            all.forEach(registration -> registration.closed = true);
            registered.clear();
            return all;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the registrations that were added or closed since the last call, in this order. */
    List<ListenerRegistration> takeUpdates() {
        lock.lock();
        try {
            List<ListenerRegistration> updates = new ArrayList<>(toUpdate);
            toUpdate.clear();
            return updates;
        } finally {
            lock.unlock();
        }
    }

    /** Lets a listener take part, now that its pattern is known. Returns whether its delivery is to be run. */
    boolean admit(ListenerRegistration registration, WatchedPattern watchedPattern) {
        lock.lock();
        try {
            registration.watchedPattern = watchedPattern;
            return schedule(registration);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a delivery that failed is to be run again. */
    boolean isWanted(ListenerRegistration registration) {
        lock.lock();
        try {
            if (stopped || registration.closed) {
                registration.scheduled = false;
                return false;
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Adds the changes of one or more commits.
     *
     * @param single whether they are those of a single commit
     * @return the listeners whose deliveries are to be run
     */
    List<ListenerRegistration> append(FeedEvent.State next, boolean single, long number, MatchedChanges matches) {
        List<ListenerRegistration> due = new ArrayList<>();
        lock.lock();
        try {
            FeedEntry entry =
                    FeedEntry.matched(newest.commit().commit(), next.commit().commit(), single, number, matches);
            backlog.add(entry);
            newest = next;
            for (WatchedPattern watchedPattern : matches.patterns()) {
                for (ListenerRegistration registration : watchedPattern.registrations) {
                    if (!registration.scheduled
                            && registration.position.sequence() < entry.to().sequence()) {
                        if (registration.position.sequence() < entry.from().sequence()) {
                            registration.position = entry.from();
                        }
                        if (schedule(registration)) {
                            due.add(registration);
                        }
                    }
                }
            }
            return due;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Starts a new generation, because the branch does not descend from the newest commit here.
     *
     * @return the listeners whose deliveries are to be run
     */
    List<ListenerRegistration> startGeneration(FeedEvent.State next) {
        List<ListenerRegistration> due = new ArrayList<>();
        lock.lock();
        try {
            generation++;
            backlog.clear();
            newest = next;
            for (ListenerRegistration registration : registered) {
                if (registration.watchedPattern != null && schedule(registration)) { // the others are not admitted yet
                    due.add(registration);
                }
            }
            return due;
        } finally {
            lock.unlock();
        }
    }

    private static boolean schedule(ListenerRegistration registration) {
        if (registration.scheduled || registration.closed) {
            return false;
        }
        registration.scheduled = true;
        return true;
    }

    /**
     * Returns the next step for a listener; null if there is none, and then the listener is not scheduled any more.
     */
    @Nullable
    DeliveryStep nextStep(ListenerRegistration registration) {
        lock.lock();
        try {
            if (registration.closed || stopped) {
                registration.scheduled = false;
                return null;
            }
            if (registration.generation != generation) {
                registration.generation = generation;
                registration.startAfter = null;
                registration.pendingState = newest;
            }
            if (registration.startAfter != null) {
                return new DeliveryStep.FindStart(registration.startAfter);
            }
            FeedEvent.State state = registration.pendingState;
            if (state != null) {
                registration.pendingState = null;
                return new DeliveryStep.Call(state, FeedPosition.of(state.commit()));
            }
            return nextEntry(registration, Objects.requireNonNull(registration.watchedPattern));
        } finally {
            lock.unlock();
        }
    }

    private @Nullable DeliveryStep nextEntry(ListenerRegistration registration, WatchedPattern watchedPattern) {
        FeedEntry entry = backlog.from(registration.position);
        while (entry != null && entry.hasNoChangesFor(watchedPattern)) {
            registration.position = entry.to();
            entry = backlog.from(registration.position);
        }
        if (entry != null) {
            FeedEvent event = entry.event(watchedPattern);
            return event == null ? new DeliveryStep.Compute(entry) : new DeliveryStep.Call(event, entry.to());
        }
        long behind = newest.commit().sequence() - registration.position.sequence();
        if (behind <= 0) {
            registration.scheduled = false;
            return null;
        }
        FeedPosition oldest = oldestPosition();
        return behind <= BEHIND_MAX && oldest.sequence() > registration.position.sequence()
                ? new DeliveryStep.LoadOlder(oldest)
                : new DeliveryStep.CatchUp(newest);
    }

    /** Returns the position before the oldest commit that is kept. */
    private FeedPosition oldestPosition() {
        FeedPosition oldest = backlog.start();
        return oldest == null ? FeedPosition.of(newest.commit()) : oldest;
    }

    /** Returns how many commits the slowest listener has yet to hear of. */
    long commitsBehind() {
        lock.lock();
        try {
            long most = 0;
            for (ListenerRegistration registration : registered) {
                if (registration.scheduled) {
                    most = Math.max(most, newest.commit().sequence() - registration.position.sequence());
                }
            }
            return most;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the newest state that this feed has taken. */
    FeedEvent.State newest() {
        lock.lock();
        try {
            return newest;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Marks the listener as running and moves its position to {@code reached}. Returns false if the listener was
     * closed, and must not be called.
     */
    boolean startCall(ListenerRegistration registration, FeedPosition reached) {
        lock.lock();
        try {
            if (registration.closed) {
                return false;
            }
            registration.passed = passed(registration);
            registration.position = reached;
            registration.caller = Thread.currentThread();
            return true;
        } finally {
            lock.unlock();
        }
    }

    void endCall(ListenerRegistration registration) {
        lock.lock();
        try {
            registration.caller = null;
            registration.begun = true;
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the last commit that the listener is done with, or that did not match its pattern; null if it has not had
     * the state that it begins with.
     */
    @Nullable
    BlobId passed(ListenerRegistration registration) {
        lock.lock();
        try {
            if (registration.caller != null) {
                return registration.passed;
            }
            if (registration.startAfter != null) {
                return registration.startAfter;
            }
            if (!registration.begun) {
                return null;
            }
            // The position of a listener that is not scheduled lags behind by commits that do not match.
            boolean isUpToDate = registration.watchedPattern != null && !registration.scheduled && !registration.closed;
            return isUpToDate ? newest.commit().id() : registration.position.id();
        } finally {
            lock.unlock();
        }
    }

    /** Moves the listener's position past changes that do not match its pattern. */
    void skipTo(ListenerRegistration registration, FeedPosition reached) {
        lock.lock();
        try {
            registration.position = reached;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Sets where the listener starts.
     *
     * @param after the commit that was asked for; null if the branch does not descend from it
     * @param otherwise the state that the listener gets first if {@code after} is null
     */
    void setStart(ListenerRegistration registration, @Nullable CommitObject after, FeedEvent.State otherwise) {
        lock.lock();
        try {
            registration.startAfter = null;
            if (after == null) {
                registration.pendingState = otherwise;
            } else {
                registration.position = FeedPosition.of(after);
                registration.begun = true;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Adds entries that lead from an older position to the oldest one that is kept. */
    void addOlder(FeedPosition end, List<FeedEntry> older) {
        lock.lock();
        try {
            if (end.equals(oldestPosition())) {
                backlog.addOlder(older);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Restarts the listener from the newest state, because it cannot continue from its position. */
    void restart(ListenerRegistration registration) {
        lock.lock();
        try {
            registration.startAfter = null;
            registration.pendingState = newest;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until none of these listeners is running, or until the deadline. Those that still run then are reported.
     */
    void awaitEnd(Collection<ListenerRegistration> closing, long untilNanos, WatchReports reports) {
        lock.lock();
        try {
            for (ListenerRegistration registration : closing) {
                while (registration.caller != null) {
                    long left = untilNanos - SystemCalls.nanoTime();
                    if (left <= 0) {
                        reports.stillRunning(registration.pattern());
                        break;
                    }
                    long _ = ended.awaitNanos(left);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}
