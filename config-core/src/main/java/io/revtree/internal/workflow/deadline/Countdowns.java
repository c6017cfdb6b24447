package io.revtree.internal.workflow.deadline;

import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.SystemCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The ages of waiting commits, as this process counts them. If it saw a commit arrive, only its monotonic clock counts. Otherwise the
 * recorded time does, as far as it agrees with what the process has seen. Thread-safe.
 */
final class Countdowns {
    /** Longest time between two looks in which a commit counts as seen to arrive. */
    private static final long WITNESS_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The moment at which a commit was first seen on its branch, and the most that it can have waited by then. */
    private record Sighting(long nanos, long earlierMicrosMax) {}

    private final Repository repository;
    private final Map<String, Sighting> sightings = new HashMap<>();
    private boolean hasLooked;
    private long lookedNanos;

    Countdowns(Repository repository) {
        this.repository = repository;
    }

    /** Notes that a commit of this process has just landed. */
    synchronized void landed(String transaction) {
        sightings.put(transaction, new Sighting(SystemCalls.nanoTime(), 0));
    }

    /** Notes a look of the keeper. A commit that it did not find has arrived after the look began. */
    synchronized void looked(Round round) {
        Round.transactions(round.waiting()).forEach(this::sighting);
        forgetOthers(round);
        hasLooked = true;
        lookedNanos = round.beganNanos();
    }

    /** Forgets the commits that were seen before a round, and do not wait in it. */
    synchronized void forgetOthers(Round round) {
        Set<String> waiting = Round.transactions(round.waiting());
        sightings
                .entrySet()
                .removeIf(each -> !waiting.contains(each.getKey()) && each.getValue().nanos - round.beganNanos() < 0);
    }

    /** Returns the time for which a landed commit has waited. */
    long ageMicros(Entry entry) {
        Sighting first = sighting(entry.getTransaction());
        long seen = TimeUnit.NANOSECONDS.toMicros(SystemCalls.nanoTime() - first.nanos);
        long earlier = repository.now() - entry.getTime() - seen;
        return seen + Math.max(0, Math.min(earlier, first.earlierMicrosMax));
    }

    /** Returns the time until the deadline of a landed commit; 0 if it is over. */
    long leftMicros(Entry entry) {
        return Math.max(0, entry.getWithin() - ageMicros(entry));
    }

    private synchronized Sighting sighting(String transaction) {
        long now = SystemCalls.nanoTime();
        long unseenNanos = hasLooked ? now - lookedNanos : Long.MAX_VALUE;
        return sightings.computeIfAbsent(
                transaction,
                absent -> new Sighting(
                        now, unseenNanos < WITNESS_NANOS ? 0 : TimeUnit.NANOSECONDS.toMicros(unseenNanos)));
    }
}
