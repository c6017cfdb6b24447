package io.revtree.internal.workflow.reconciler.edit;

import com.google.protobuf.ByteString;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.call.CallEnding;
import io.revtree.internal.workflow.reconciler.due.TargetListing;
import io.revtree.internal.workflow.reconciler.plan.RolloutEvent;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.AgentTable;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a {@link LedgerEdit} for calls that agents make. Every server takes these steps, also without the lease, so only the records
 * keep two calls of a target apart, and limit the concurrency. Each step may be repeated. Not thread-safe.
 */
public final class AgentEdit {

    /** The time for a call and its report to travel, so that an agent ends its program before the next call can begin. */
    private static final Duration TRANSIT = Duration.ofSeconds(5);

    private static final String FELL_BACK =
            "the agent reached no server after this call, and fell back; its log tells whether that succeeded";

    private final TargetEdits edit;
    private final CallRecorder calls;
    private final LedgerRecords records;

    private final AgentSettings settings;
    private final StatementEdit statements;
    private final long now;

    AgentEdit(TargetEdits edit, CallRecorder calls, StatementCheck check) {
        this.edit = edit;
        this.records = edit.records();
        this.calls = calls;
        this.settings = records.settings().requireAgents().settings();
        this.statements = new StatementEdit(edit, check);
        this.now = edit.now();
    }

    public StatementEdit statements() {
        return statements;
    }

    public AgentSettings settings() {
        return settings;
    }

    /**
     * Begins calls for the first targets that have none, as far as the concurrency allows.
     *
     * @param fallBacks returns the time after which the agent of a target falls back; zero for never
     */
    public List<AgentAssignment> begin(Collection<String> paths, Function<String, Duration> fallBacks) {
        List<String> free = paths.stream()
                .filter(path -> !records.state(path).isRunning())
                .limit(Math.max(
                        0,
                        settings.limits().concurrency()
                                - records.targets().counts().fetched()))
                .toList();
        // An agent that falls back needs time for that too, which it never does after a removal or a rollback.
        Duration timeout = settings.limits().timeout().plus(TRANSIT);
        var fetched = new CallState.Fetched(
                RecordIds.bytes(edit.head().commit().id()),
                edit.head().birth(),
                settings.reads(),
                settings.readsReferences(),
                settings.isSealed());
        Predicate<Assignment> isRollback = call -> edit.comparison().rollbacks().isDueOnlyForRollbacks(call.before());
        List<Assignment> begun = calls.begin(
                free,
                call -> call.isRemoved() || isRollback.test(call)
                        ? timeout
                        : timeout.plus(fallBacks.apply(call.path())),
                fetched);
        records.counter()
                .countForRate(begun.stream()
                        .filter(call -> !records.state(call.path()).isUrgent())
                        .count());
        return begun.stream()
                .map(call -> new AgentAssignment(call, settings, isRollback.test(call)))
                .toList();
    }

    /**
     * Checks that a call which has begun may go to an agent, and returns true; otherwise it fails the call. An agent writes a file, runs a
     * program, or both. If it was restarted without one of these, it would report a success although nothing on its host has changed.
     */
    public boolean handOver(Assignment call, AgentStatement agent) {
        String path = call.path();
        AgentVerdict loss = StatementCheck.lostEffect(records.agents().callFacts(path), agent);
        if (loss == null) {
            records.agents().noteFetch(path, agent.isLasting(), agent.effects());
        } else {
            end(path, call.attempt().number(), call, CallEnding.UNREPORTED, loss.storedText(), false);
        }
        return loss == null;
    }

    /**
     * Records the end of a call, and returns whether the records now have that ending.
     *
     * @param call its input, with the reads; null if it is not open, or cannot be read any more
     * @param isOfDevice false for a failure that must not engage the brake
     */
    public boolean end(
            String path, long number, @Nullable Assignment call, CallEnding ending, String error, boolean isOfDevice) {

        TargetState row = records.state(path);
        CallResult last = records.result(path);
        boolean isRunning = row.isRunning(number);
        boolean isLast = last != null && last.agentCall().number() == number;
        if (isRunning && call != null) {
            endRunning(call, ending, error, isOfDevice);
        } else if (last != null && isLast && last.agentCall().ending() == ending) {
            return true; // a repeated report
        } else if (last != null && isLast && ending == CallEnding.FELL_BACK && !runsNewerState(row, last)) {
            // The agent has undone a call whose end is recorded already.
            fellBack(path, last);
            edit.rollouts().ifPresent(sync -> sync.fellBack(path, last.firstCommit()));
        } else if (isRunning) {
            // Without its input, the call can have no result. The agent will still name it in its next request.
            records.put(calls.withoutLostCall(row));
            records.agents().noteUnrecordedCalls(path, number);
            return false;
        } else {
            // The report is for an older call, which may have overwritten a newer state.
            if (ending != CallEnding.UNREPORTED) {
                markStateUnknown(path);
            }
            return false;
        }
        noteEnded(path, number, call, ending);
        return true;
    }

    private void endRunning(Assignment call, CallEnding ending, String error, boolean isOfDevice) {
        switch (ending) {
            case APPLIED -> calls.succeeded(call);
            case REFUSED -> calls.failed(call, error, /* backoff= */ null, /* isOfDevice= */ true);
            case FELL_BACK -> {
                calls.failed(call, FELL_BACK, /* backoff= */ null, /* isOfDevice= */ true);
                fellBack(call.path(), Objects.requireNonNull(records.result(call.path())));
            }
            case FAILED, UNREPORTED ->
                calls.failed(
                        call,
                        error,
                        settings.limits().backoffAfter(call.attempt().count()),
                        isOfDevice);
        }
    }

    /** Returns whether a call is running while the head differs from the last one. Its state must not be blamed for the failure of that one. */
    private boolean runsNewerState(TargetState row, CallResult last) {
        return row.isRunning() && !edit.head().isSameFor(row.path(), last.input());
    }

    /** Keeps the number and the commit of a call that has ended, with which {@link StatementCheck} compares the agent's next request. */
    private void noteEnded(String path, long number, @Nullable Assignment call, CallEnding ending) {
        CallResult result = records.result(path);
        if (result != null) {
            ByteString commit = call == null
                    ? result.agentCall().commit()
                    : StatementCheck.shortened(call.commit().toString());
            records.results().replace(result.with(new CallResult.AgentCall(number, commit, ending)));
        } else if (records.pending(path) != null) {
            // A removal leaves no result, but its node has returned meanwhile, so the agent will ask again.
            records.agents().noteUnrecordedCalls(path, number);
        }
        // An operator's retry overrules the agent's statements until it has reported a later call.
        long retriedAfter = records.agents().callFacts(path).retriedAfter();
        if (retriedAfter != 0 && number > retriedAfter && ending != CallEnding.UNREPORTED) {
            records.agents().endRetry(path);
        }
    }

    /** Turns the recorded end of a target's last call into a permanent failure. */
    private void fellBack(String path, CallResult last) {
        if (!last.hasFailed()) {
            // The device is back at the state before this call. The ledger has no copy of that any more, so it knows no
            // applied state.
            records.results().replace(last.withoutApplied().asFailureAfter(null));
        }
        records.put(edit.state(path)
                .after(new TargetEvent.StateUnknown(last.firstCommit()))
                .after(new TargetEvent.FellBack(
                        last.hasFailed() ? null : last.applied().content(),
                        /* firstAfter= */ last.givenCommit() + 1,
                        edit.head().isSameFor(path, last.input()),
                        FELL_BACK,
                        now)));
    }

    /** Notes that the agent of a target no longer has its state. A running call brings it anyway. */
    public void lost(String path) {
        if (!records.state(path).isRunning()) {
            markStateUnknown(path);
        }
    }

    /** Notes that a device may have any state, so that it needs a call. */
    private void markStateUnknown(String path) {
        if (records.state(path).isDrifted()) {
            // A drifted target would wait for a retry, so it is treated as an applied one.
            records.put(records.state(path).after(new TargetEvent.Observed(/* drift= */ null)));
        }
        TargetState row = records.state(path);
        if (row.isApplied() && records.result(path) == null) {
            return; // not a target
        }
        if (row.isRunning() || (row.isApplied() && records.clock(now).isWindowOpen())) {
            edit.restore(path);
        } else {
            // The call still waits for the end of a backoff, a permanent failure, a hold or a closed window.
            records.put(edit.state(path).after(TargetEvent.StateUnknown.KEEPING_SINCE));
        }
    }

    /** Returns the targets at or below a place. */
    public List<String> targetsAt(String place) {
        return TargetListing.all(records, place);
    }

    /** Notes a sign of life of a target's agent, which is new if the agent has just asked for a call. */
    public void seen(String path, Instant time, boolean isNew) {
        if (records.agents().has(path) || records.result(path) != null || records.pending(path) != null) {
            records.agents().seen(path, CommitObject.micros(time), isNew);
            edit.rollouts()
                    .filter(sync -> isNew)
                    .ifPresent(sync -> sync.planner().handle(path, RolloutEvent.OfDevice.PROBE_ANSWERED));
        }
    }

    /** Marks the targets of silent agents as absent. */
    public void markSilentAbsent() {
        silent(records, now).forEach(records.agents()::markAbsent);
    }

    /** Returns the targets to be marked. An agent does not ask while its program runs, and release 0.4 has recorded no signs of life. */
    public static Stream<String> silent(LedgerRecords records, long now) {
        AgentTable agents = records.agents();
        Stream<String> unknown = agents.size() < records.results().size()
                ? records.results().all().map(CallResult::path).filter(path -> !agents.has(path))
                : Stream.empty();
        return Stream.concat(agents.silent(now), unknown)
                .filter(path -> !records.state(path).isRunning());
    }
}
