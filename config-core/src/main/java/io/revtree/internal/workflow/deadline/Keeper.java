package io.revtree.internal.workflow.deadline;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.Registration;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.lease.LeaseKeeper;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that keeps deadlines: those of this root's commits, and on request all. It only exists while it has some to keep. All
 * keepers of a tree work at once; the lease only shows others that there is one. Thread-safe.
 */
final class Keeper {
    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.deadline.Keeper");
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RECONCILER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long RELEASE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Repository repository;
    private final DeadlineRecords records;
    private final Countdowns countdowns;
    private final Settler settler;
    private final Endings endings;
    private final LeaseRef leaseRef;

    // Guarded by this:
    /** The transactions of this root's open records, with the moment after which each can be read. */
    private final Map<String, Long> own = new HashMap<>();

    private int registrations;
    private @Nullable LeaseKeeper lease;
    private @Nullable Thread thread;

    /** Whether the present thread was ever asked to keep all deadlines. */
    private volatile boolean hasKeptAll;

    Keeper(Repository repository, DeadlineRecords records, Countdowns countdowns, Settler settler, Endings endings) {
        this.repository = repository;
        this.records = records;
        this.countdowns = countdowns;
        this.settler = settler;
        this.endings = endings;
        this.leaseRef = new LeaseRef(
                repository.store(), "deadlines", repository.settings().clock());
        Registration _ = repository.onClose(this::stop);
    }

    /** Keeps the deadline of a record that this root has just written. */
    synchronized void adopt(String transaction) {
        own.put(transaction, SystemCalls.nanoTime());
        wake();
    }

    /** Keeps all deadlines until the registration is closed. */
    synchronized Registration keepAll() {
        hasKeptAll = true;
        if (registrations++ == 0) {
            lease = new LeaseKeeper(leaseRef, "", this::createLease, () -> {});
            lease.onSetback(repository::wentBack);
            lease.start();
        }
        wake();
        AtomicBoolean isClosed = new AtomicBoolean();
        return () -> {
            if (!isClosed.getAndSet(true)) {
                leave(false);
            }
        };
    }

    /** Returns the process that holds the lease; null if none does. */
    @Nullable
    String holder() {
        LeaseRef.Sighting seen = leaseRef.read();
        return seen == null ? null : leaseRef.provenHolder(seen);
    }

    /**
     * Does what the records of a round call for, and returns those that have ended by it. The fault of one does not stop the others.
     *
     * @param isKept selects the records to work on
     */
    List<Entry> settle(Round round, Predicate<Entry> isKept, List<RuntimeException> faults) {
        round.lapsed().forEach(records::lapse);
        round.unreadable().stream()
                .filter(isKept)
                .forEach(entry -> faults.add(new DeadlineException(
                        FaultKind.DAMAGED, "commit " + RecordIds.id(entry.getCommit()) + ": " + entry.getProblem())));
        List<Entry> ended = new ArrayList<>();
        for (Entry entry : round.landed()) {
            try {
                Entry judged = isKept.test(entry) ? settler.judge(entry) : null;
                Entry after = judged == null ? null : settler.carryOut(judged);
                if (after != null && DeadlineRecords.hasEnded(after)) {
                    ended.add(after);
                }
            } catch (RuntimeException e) {
                faults.add(e);
            }
        }
        return ended;
    }

    private void createLease() {
        if (repository.reloadFormatVersion() != StoreMeta.VERSION_FIRST) {
            leaseRef.create(0);
        }
    }

    private void wake() {
        if (thread != null) {
            SystemCalls.unpark(thread);
        } else if (!repository.isClosed()) {
            hasKeptAll = registrations > 0;
            Thread started = SystemCalls.daemon(new Loop(), "revtree-deadlines");
            started.start();
            thread = started;
        }
    }

    private void stop() {
        leave(true);
    }

    /** Ends one registration or all work, and waits for the threads that end by that. */
    private void leave(boolean isClosing) {
        LeaseKeeper released;
        Thread ending;
        synchronized (this) {
            registrations = isClosing ? 0 : Math.max(0, registrations - 1);
            if (registrations > 0) {
                return;
            }
            released = lease;
            lease = null;
            ending = isClosing || own.isEmpty() ? thread : null;
        }
        if (released != null) {
            released.stop();
        }
        if (ending != null && ending != Thread.currentThread()) {
            SystemCalls.unpark(ending);
            SystemCalls.await(ending, STOP_NANOS);
        }
    }

    private synchronized boolean goesOn() {
        if (repository.isClosed()) {
            return false; // the thread stays known, so that closing waits for its warnings
        }
        if (registrations == 0 && own.isEmpty()) {
            thread = null;
        }
        return thread != null;
    }

    private synchronized boolean keeps(Entry entry) {
        return !repository.isClosed() && (registrations > 0 || own.containsKey(entry.getTransaction()));
    }

    private synchronized Set<String> adopted() {
        return Set.copyOf(own.keySet());
    }

    private synchronized void forgetEnded(Round round) {
        Set<String> open = Round.transactions(round.open());
        own.entrySet().removeIf(each -> !open.contains(each.getKey()) && each.getValue() - round.beganNanos() < 0);
    }

    /** The work of one thread. */
    private final class Loop implements Runnable {
        private @Nullable List<Entry> releasedFor;
        private long releasedNanos;
        private long retriedNanos = SystemCalls.nanoTime() - RETRY_NANOS;
        private boolean hasWarned;

        /** The records of the last round; null before the first one. */
        private @Nullable List<Entry> seen;

        @Override
        public void run() {
            while (goesOn()) {
                long restNanos = POLL_NANOS;
                try {
                    restNanos = round();
                } catch (Throwable e) { // also what a hook throws; the other deadlines must not end with it
                    log(e);
                }
                Thread.interrupted(); // a hook may have left the flag set
                SystemCalls.parkNanos(this, restNanos);
            }
            warnOfWaiting();
        }

        /** Names the commits that this thread leaves behind. It cannot know whether another keeper stands by. */
        private void warnOfWaiting() {
            Set<String> adopted = adopted();
            List<Entry> last = Objects.requireNonNullElse(seen, List.of());
            try {
                last = hasKeptAll || !adopted.isEmpty() ? records.read() : List.of();
            } catch (RuntimeException e) {
                LOG.debug("The deadlines cannot be read at the end", e);
            }
            last.stream()
                    .filter(entry -> DeadlineRecords.isUndecided(entry)
                            && (hasKeptAll || adopted.contains(entry.getTransaction())))
                    .forEach(entry -> LOG.warn(
                            "This process stops while commit {} on branch {} waits for a confirmation;"
                                    + " only a running server or reconciler, or revtree unconfirmed, rolls it back",
                            RecordIds.id(entry.getCommit()),
                            entry.getBranch()));
        }

        /** Reports the kept deadlines that have ended since the last round, whichever process has ended them. */
        private void reportEnded(Round round) {
            List<Entry> before = seen;
            Set<String> adopted = adopted();
            Set<String> old = Round.transactions((before == null ? round.all() : before)
                    .stream().filter(DeadlineRecords::hasEnded).toList());
            seen = round.all();
            round.all().stream()
                    .filter(entry -> DeadlineRecords.hasEnded(entry) && keeps(entry))
                    .filter(entry -> !old.contains(entry.getTransaction()) || adopted.contains(entry.getTransaction()))
                    .forEach(endings::report);
        }

        /** Returns the time until the next round. */
        private long round() {
            Round round = Round.read(repository, records);
            long now = round.beganNanos();
            countdowns.looked(round);
            reportEnded(round);

            boolean retries = now - retriedNanos >= RETRY_NANOS;
            retriedNanos = retries ? now : retriedNanos;
            List<RuntimeException> faults = new ArrayList<>();
            List<Entry> ended = settle(
                    round,
                    entry -> keeps(entry) && (retries || entry.getProblem().isEmpty()),
                    faults);
            faults.stream().findFirst().ifPresent(this::log);

            boolean hasChanged = !round.all().equals(releasedFor)
                    || !ended.isEmpty()
                    || !round.lapsed().isEmpty();
            if (hasChanged || now - releasedNanos >= RELEASE_NANOS) {
                records.releaseTags();
                releasedFor = round.all();
                releasedNanos = now;
            }
            forgetEnded(round);
            hasWarned &= !faults.isEmpty()
                    || round.waiting().stream()
                            .anyMatch(entry -> !entry.getProblem().isEmpty());
            return round.landed().stream()
                    .filter(entry -> entry.getState() == Entry.State.WAITING && keeps(entry) && faults.isEmpty())
                    .mapToLong(entry -> Math.min(
                            entry.getReconciler().isEmpty() ? POLL_NANOS : RECONCILER_POLL_NANOS,
                            TimeUnit.MICROSECONDS.toNanos(countdowns.leftMicros(entry) + 1_000)))
                    .min()
                    .orElse(POLL_NANOS);
        }

        /** Logs the first fault of a row. */
        private void log(Throwable fault) {
            if (!repository.isClosed() && !hasWarned) {
                hasWarned = true;
                LOG.warn("Cannot keep the deadlines of commits; trying again: {}", fault.toString());
            }
        }
    }
}
