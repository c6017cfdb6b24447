package io.revtree.reconciler.internal.agent;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.reconciler.internal.agent.WaitingRoom.Priority;
import io.revtree.reconciler.internal.engine.Ranking;
import io.revtree.reconciler.internal.engine.RateLimit;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mirror of the records at one server: it offers the due targets to its agents, and knows the open calls of all servers. It times a call
 * from its own first sight, so no two clocks are compared. Not thread-safe.
 */
final class AgentSchedule {

    private final WaitingRoom room;
    private final Clock clock;
    private final long beganNanos = SystemCalls.nanoTime();

    /** The targets with an open call. */
    private final Map<String, LedgerSnapshot.Entry> open = new HashMap<>();

    /** The targets in a backoff. */
    private final Map<String, Priority> resting = new HashMap<>();

    /** The targets of both kinds, by the end of their time. */
    private final Ranking ends = new Ranking();

    private @Nullable LedgerSnapshot known;
    private CallLimits limits;
    private RateLimit rate;
    private boolean retriesGoFirst;

    AgentSchedule(WaitingRoom room, Clock clock, CallLimits limits) {
        this.room = room;
        this.clock = clock;
        this.limits = limits;
        this.rate = new RateLimit(limits.callsPerSecond());
    }

    /** Takes over a newer state of the records. After a failure, the next call starts anew. */
    void update(LedgerSnapshot snapshot) {
        LedgerSnapshot earlier = known;
        known = null;
        if (earlier == null) {
            room.withdrawAll();
            ends.ascending().toList().forEach(each -> set(each.path(), null));
        }
        rate.take(earlier == null ? 0 : snapshot.ratedSince(earlier));
        if (!snapshot.agentSettings().limits().equals(limits)) {
            limits = snapshot.agentSettings().limits();
            rate = new RateLimit(limits.callsPerSecond());
        }

        snapshot.changesSince(earlier, this::set);
        known = snapshot;
    }

    private void set(String path, LedgerSnapshot.@Nullable Entry entry) {
        LedgerSnapshot.Entry call = open.get(path);
        if (call != null && entry != null && call.openNumber() == entry.openNumber()) {
            return;
        }
        open.remove(path);
        resting.remove(path);
        ends.remove(path);
        room.withdraw(path);
        if (entry == null) {
            return;
        }
        Instant nextTry = entry.nextTry();
        if (entry.openNumber() != 0) {
            open.put(path, entry);
            ends.add(path, elapsed() + entry.openTimeout().toNanos());

        } else if (nextTry != null) {
            resting.put(path, priority(entry));
            ends.add(
                    path,
                    elapsed() + limits.backoffLeft(clock.instant(), nextTry).toNanos());
        } else {
            room.offer(path, priority(entry));
        }
    }

    private static Priority priority(LedgerSnapshot.Entry entry) {
        if (entry.isUrgent()) {
            return Priority.URGENT;
        }
        return entry.hasFailed() ? Priority.RETRY : entry.isFree() ? Priority.FREE : Priority.FRESH;
    }

    /** Offers the targets whose backoff is over, and returns the calls whose time is. */
    Map<String, LedgerSnapshot.Entry> passTime() {
        long now = elapsed();
        Map<String, LedgerSnapshot.Entry> overdue = new LinkedHashMap<>();
        for (Ranking.Ranked end :
                ends.ascending().takeWhile(each -> each.rank() <= now).toList()) {
            Priority priority = resting.remove(end.path());
            if (priority == null) {
                overdue.put(end.path(), Objects.requireNonNull(open.get(end.path())));
            } else {
                ends.remove(end.path());
                room.offer(end.path(), priority);
            }
        }
        return overdue;
    }

    /**
     * Takes agents for the free slots. Retries and fresh targets take turns at choosing first, so that neither starves.
     *
     * @param ending the number of calls that the same transaction may end
     */
    Map<String, WaitingAgent> select(int ending) {
        int free = limits.concurrency() - open.size() + ending;
        Map<String, WaitingAgent> pairs = room.pair(Priority.URGENT, Math.min(free, share(Priority.URGENT)));
        int total = pairs.size() + Math.min(free - pairs.size(), rate.available());
        for (Priority priority : retriesGoFirst
                ? List.of(Priority.FREE, Priority.RETRY, Priority.FRESH)
                : List.of(Priority.FREE, Priority.FRESH, Priority.RETRY)) {
            pairs.putAll(room.pair(priority, Math.min(total - pairs.size(), share(priority))));
        }
        retriesGoFirst ^= !pairs.isEmpty();
        return pairs;
    }

    /** Returns the most slots that further calls of a priority may take. */
    private int share(Priority priority) {
        if (known == null || (priority == Priority.URGENT ? !known.passesUrgent() : known.isPaused())) {
            return 0;
        }
        return priority == Priority.RETRY
                ? limits.concurrentRetriesMax()
                        - (int) open.values().stream()
                                .filter(LedgerSnapshot.Entry::hasFailed)
                                .count()
                : limits.concurrency();
    }

    /** Returns the time until a call can begin, or a time is over. */
    long nanosToNext() {
        return Stream.of(Priority.values())
                .filter(priority ->
                        open.size() < limits.concurrency() && room.mayHavePair(priority) && share(priority) > 0)
                .mapToLong(priority -> priority == Priority.URGENT ? 0 : rate.nanosToNext())
                .reduce(ends.lowest() - elapsed(), Math::min);
    }

    int openCalls() {
        return open.size();
    }

    private long elapsed() {
        return SystemCalls.nanoTime() - beganNanos;
    }
}
