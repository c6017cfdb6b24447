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
     * Begins calls for the first targets that have none, as far as the slots go.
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
        Duration timeout = settings.limits().timeout().plus(TRANSIT);
        var state = new CallState.Fetched(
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
                state);
        records.counter()
                .countForRate(begun.stream()
                        .filter(call -> !records.state(call.path()).isUrgent())
                        .count());
        return begun.stream()
                .map(call -> new AgentAssignment(call, settings, isRollback.test(call)))
                .toList();
    }

    /**
     * Notes which kind of agent gets a call that has begun, or else fails the call and returns false. An agent that has lost its file or its
     * program would report a success of which the service knows nothing.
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
        boolean isOpen = row.isRunning(number);
        boolean isLast = last != null && last.agentCall().number() == number;
        if (isOpen && call != null) { // the usual case
            switch (ending) {
                case APPLIED -> calls.succeeded(call);
                case REFUSED -> calls.failed(call, error, null, true);
                case FELL_BACK -> {
                    calls.failed(call, FELL_BACK, null, true);
                    fellBack(path, Objects.requireNonNull(records.result(path)));
                }
                case FAILED, UNREPORTED ->
                    calls.failed(
                            call,
                            error,
                            settings.limits().backoffAfter(call.attempt().count()),
                            isOfDevice);
            }
        } else if (last != null && isLast && last.agentCall().ending() == ending) {
            return true; // a repeated report
        } else if (last != null
                && isLast
                && ending == CallEnding.FELL_BACK
                && (!row.isRunning() || edit.head().isSameFor(path, last.input()))) {
            // The agent has undone a call whose end is recorded already.
            fellBack(path, last);
            edit.rollouts().ifPresent(sync -> sync.fellBack(path, last.firstCommit()));
        } else {
            // The report cannot count: its input is gone, or it is for an older call, which may have overwritten a
            // newer state.
            if (isOpen) {
                records.put(calls.withoutLostCall(row));
                records.agents().noteUnrecordedCalls(path, number);
            } else if (ending != CallEnding.UNREPORTED) {
                markStateUnknown(path);
            }
            return false;
        }
        noteEnded(path, number, call, ending);
        return true;
    }

    /** Keeps the number and the commit of a call that has ended, by which its agent's next request is checked. */
    private void noteEnded(String path, long number, @Nullable Assignment call, CallEnding ending) {
        CallResult result = records.result(path);
        if (result != null) {
            ByteString commit = call == null
                    ? result.agentCall().commit()
                    : StatementCheck.shortened(call.commit().toString());
            records.results().replace(result.with(new CallResult.AgentCall(number, commit, ending)));
        } else if (records.pending(path) != null) { // the node has returned during its removal
            records.agents().noteUnrecordedCalls(path, number);
        }
        long retried = records.agents().callFacts(path).retriedAfter();
        if (retried != 0 && number > retried && ending != CallEnding.UNREPORTED) {
            records.agents().noteRetry(path, 0);
        }
    }

    /** Turns the recorded end of a target's last call into a permanent failure. */
    private void fellBack(String path, CallResult last) {
        if (!last.hasFailed()) {
            // The success has replaced the copy of the state to which the device has returned.
            records.results().replace(last.withoutApplied().asFailureAfter(null));
        }
        records.put(edit.state(path)
                .after(new TargetEvent.StateUnknown(last.firstCommit()))
                .after(new TargetEvent.FellBack(
                        last.hasFailed() ? null : last.applied().content(),
                        last.givenCommit() + 1,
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

    /** Notes that a device may have any state. A backoff, a permanent failure, a hold and a closed window stay in force. */
    private void markStateUnknown(String path) {
        if (records.state(path).isDrifted()) {
            records.put(records.state(path).after(new TargetEvent.Observed(null)));
        }
        TargetState row = records.pending(path);
        if (row == null && records.result(path) == null) {
            return;
        }
        // An applied target gets its state back at once, and a running call is repeated. Others wait as they do now.
        if (row == null ? records.clock(now).isWindowOpen() : row.isRunning()) {
            edit.restore(path);
        } else {
            records.put(edit.state(path).after(new TargetEvent.StateUnknown(Long.MAX_VALUE)));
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
