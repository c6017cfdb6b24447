package io.revtree.reconciler.internal.agent;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.call.AwaitedRequest;
import io.revtree.internal.workflow.reconciler.edit.AgentEdit;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests that agents have made at one server. It records them together once a minute, and at once only those that the records await.
 * A target that the holder of the lease has marked as absent too early is thus soon present again. Thread-safe.
 */
final class Attendance {

    private static final long RECORD_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** An agent that waits for longer counts as one that asks at this interval. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(25);

    /**
     * The last request of one caller for a target or a pattern.
     *
     * @param displaced the statement of the request before it, if another process has made that one
     */
    private record Visit(
            WaitingAgent agent, Instant time, @Nullable AgentStatement displaced) {}

    private record Sign(Instant time, boolean isNew) {}

    private final WaitingRoom room;
    private final Clock clock;
    private final Map<String, Visit> singles = new LinkedHashMap<>();
    private final Map<List<String>, Visit> patterns = new LinkedHashMap<>();
    private final NavigableSet<String> awaited = new TreeSet<>();
    private Map<String, Sign> found = new LinkedHashMap<>();
    private @Nullable LedgerSnapshot known;
    private long recordNanos = SystemCalls.nanoTime() + RECORD_NANOS;

    /** After an outage of all servers, the agents need time to find this one. */
    private long sweepNanos = SystemCalls.nanoTime() + AgentSettings.ABSENCE.toNanos();

    Attendance(WaitingRoom room, Clock clock) {
        this.room = room;
        this.clock = clock;
    }

    /**
     * Returns whether a request that is not noted yet proves two agents for its target: its process has asked before and after another
     * one. A restart looks the same until the first process asks again, since a dead host leaves its connection open.
     */
    synchronized boolean hasSecondAgent(WaitingAgent agent) {
        Visit other = ofOtherProcess(agent);
        return other != null && agent.statement.equals(other.displaced);
    }

    private @Nullable Visit ofOtherProcess(WaitingAgent agent) {
        Visit last = singles.get(agent.targets.toString());
        String process = agent.statement.process();
        String earlier = last == null ? "" : last.agent.statement.process();
        return process.isEmpty() || earlier.isEmpty() || process.equals(earlier) ? null : last;
    }

    /** Notes a request for a call, and returns whether it has to be recorded at once. */
    synchronized boolean asked(WaitingAgent agent) {
        Visit other = ofOtherProcess(agent);
        if (other != null && !hasSecondAgent(agent)) {
            room.leave(other.agent); // a living agent asks again
        }
        Visit visit = new Visit(agent, clock.instant(), other == null ? null : other.agent.statement);
        String targets = agent.targets.toString();
        if (WaitingAgent.isPattern(agent.targets)) {
            patterns.put(List.of(targets, agent.caller), visit);
        } else {
            singles.put(targets, visit);
        }
        agent.among(awaited, "").forEach(path -> found.put(path, new Sign(visit.time, true)));
        return !found.isEmpty();
    }

    /** Takes over a newer state of the records. After a failure, the next call starts anew. */
    void update(LedgerSnapshot snapshot) {
        LedgerSnapshot earlier = known;
        known = null;
        Map<String, AwaitedRequest> changes = new LinkedHashMap<>();
        snapshot.awaitedRequestsSince(earlier, changes::put);
        await(changes, earlier == null);
        known = snapshot;
    }

    private synchronized void await(Map<String, AwaitedRequest> changes, boolean isAll) {
        if (isAll) {
            awaited.clear();
        }
        changes.forEach((path, sign) -> {
            if (sign == AwaitedRequest.NOTHING) {
                awaited.remove(path);
                return;
            }
            awaited.add(path);
            Stream.concat(
                            Stream.ofNullable(singles.get(path)),
                            patterns.values().stream().filter(visit -> visit.agent.takes(path)))
                    .filter(this::isRecent)
                    .forEach(visit -> {
                        if (sign == AwaitedRequest.NEW_REQUEST) {
                            room.leave(visit.agent); // a living agent asks again
                        } else {
                            found.putIfAbsent(path, new Sign(lastSeen(visit), false));
                        }
                    });
        });
    }

    private Instant lastSeen(Visit visit) {
        Instant latest = clock.instant().minus(USUAL_WAIT);
        return visit.time.isBefore(latest) && room.has(visit.agent) ? latest : visit.time;
    }

    private boolean isRecent(Visit visit) {
        return lastSeen(visit).plus(AgentSettings.ABSENCE).isAfter(clock.instant());
    }

    /** Returns the edits for the next transaction. If that fails, the next request of each agent repeats them. */
    List<Consumer<AgentEdit>> takeEdits(boolean holdsLease) {
        List<Consumer<AgentEdit>> edits = takeSigns();
        if (holdsLease && known != null && SystemCalls.nanoTime() - sweepNanos >= 0) {
            sweepNanos = SystemCalls.nanoTime() + SWEEP_NANOS;
            if (known.hasSilentAgents(clock.instant())) {
                edits.add(AgentEdit::markSilentAbsent);
            }
        }
        return edits;
    }

    private synchronized List<Consumer<AgentEdit>> takeSigns() {
        List<Consumer<AgentEdit>> edits = new ArrayList<>();
        found.forEach((path, sign) -> edits.add(edit -> edit.seen(path, sign.time, sign.isNew)));
        found = new LinkedHashMap<>();
        if (SystemCalls.nanoTime() - recordNanos >= 0) {
            recordNanos = SystemCalls.nanoTime() + RECORD_NANOS;
            singles.values().removeIf(visit -> !isRecent(visit));
            patterns.values().removeIf(visit -> !isRecent(visit));
            singles.forEach((path, visit) -> {
                Instant time = lastSeen(visit);
                edits.add(edit -> edit.seen(path, time, false));
            });
            for (Visit visit : patterns.values()) {
                Instant time = lastSeen(visit);
                edits.add(edit -> visit.agent.targetsIn(edit).forEach(path -> edit.seen(path, time, false)));
            }
        }
        return edits;
    }

    /** Returns the time until there are edits. */
    synchronized long nanosToNext() {
        return found.isEmpty() ? recordNanos - SystemCalls.nanoTime() : 0;
    }
}
