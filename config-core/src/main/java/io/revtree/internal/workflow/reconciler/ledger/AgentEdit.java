package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.call.CallEnding;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.AgentTable;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Ending;
import io.revtree.ledger.LedgerProtos.Result;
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
 * The steps of a {@link LedgerEdit} for calls that agents make. Any server takes them, so the records alone keep the calls of a target apart
 * and count the slots. Each step may be repeated. Not thread-safe.
 */
public final class AgentEdit {

    /** The time for a call and its report to travel, so that an agent ends its program before the next call can begin. */
    private static final Duration TRANSIT = Duration.ofSeconds(5);

    private static final String FELL_BACK =
            "the agent reached no server after this call, and fell back; its log tells whether that succeeded";

    private final LedgerEdit edit;
    private final LedgerRecords records;
    private final HeadComparison comparison;
    private final AgentSettings settings;
    private final StatementEdit statements;
    private final long now;

    AgentEdit(LedgerEdit edit, HeadComparison comparison, StatementCheck check, long now) {
        this.edit = edit;
        this.records = edit.records();
        this.comparison = comparison;
        this.settings = AgentSettings.of(records.header().getAgents());
        this.statements = new StatementEdit(edit, check, now);
        this.now = now;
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
                        0, settings.limits().concurrency() - records.header().getFetched()))
                .toList();
        Duration timeout = settings.limits().timeout().plus(TRANSIT);
        var state = new CallState.Fetched(
                RecordIds.bytes(edit.head().commit().id()),
                edit.head().birth(),
                settings.reads(),
                settings.readsReferences(),
                settings.isSealed());
        Predicate<Assignment> isRollback = call -> comparison.rollbacks().areAllChanges(call.before());
        List<Assignment> begun = edit.begin(
                free,
                call -> call.isRemoved() || isRollback.test(call)
                        ? timeout
                        : timeout.plus(fallBacks.apply(call.path())),
                state);
        records.header()
                .setRated(records.header().getRated()
                        + begun.stream()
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
        StatementCheck.Verdict loss =
                StatementCheck.lostEffect(records.sightings().row(path), agent);
        if (loss == null) {
            records.sightings().fetched(path, agent.isLasting(), agent.effects());
        } else {
            end(path, call.attempt().number(), call, CallEnding.UNREPORTED, loss.text, false);
        }
        return loss == null;
    }

    /**
     * LedgerRecords the end of a call, and returns whether the records have it so. The report for an older call never counts, and that call may
     * have overwritten a newer state.
     *
     * @param call its input, with the reads; null if it is not open, or cannot be read any more
     * @param isOfDevice false for a failure that must not engage the brake
     */
    public boolean end(
            String path, long number, @Nullable Assignment call, CallEnding ending, String error, boolean isOfDevice) {
        Ending stored = Ending.valueOf(ending.name());
        TargetState row = records.state(path);
        Result last = records.result(path);
        boolean isOpen = row.isRunning(number);
        boolean isLast = last != null && last.getNumber() == number;
        if (isOpen && call != null) {
            switch (ending) {
                case APPLIED -> edit.succeeded(call);
                case REFUSED -> edit.failed(call, error, null, true);
                case FELL_BACK -> {
                    edit.failed(call, FELL_BACK, null, true);
                    fellBack(path, Objects.requireNonNull(records.result(path)));
                }
                case FAILED, UNREPORTED ->
                    edit.failed(
                            call,
                            error,
                            settings.limits().backoffAfter(call.attempt().count()),
                            isOfDevice);
            }
        } else if (last != null && isLast && last.getEnding() == stored) {
            return true;
        } else if (last != null
                && isLast
                && ending == CallEnding.FELL_BACK
                && (!row.isRunning() || edit.head().isSameFor(path, last))) {
            fellBack(path, last);
            edit.carriers().ifPresent(carriers -> carriers.fellBack(path, last.getSince()));
        } else {
            if (isOpen) {
                records.put(edit.withoutLostCall(row));
                records.sightings().unrecorded(path, number);
            } else if (ending != CallEnding.UNREPORTED) {
                markStateUnknown(path);
            }
            return false;
        }
        name(path, number, call, stored);
        return true;
    }

    /** Keeps the name of a call that has ended, by which its agent's next request is checked. */
    private void name(String path, long number, @Nullable Assignment call, Ending ending) {
        Result result = records.result(path);
        if (result != null) {
            records.replaceResult(result.toBuilder()
                    .setNumber(number)
                    .setEnding(ending)
                    .setCommit(
                            call == null
                                    ? result.getCommit()
                                    : StatementCheck.shortened(call.commit().toString())));
        } else if (records.pending(path) != null) { // the node has returned during its removal
            records.sightings().unrecorded(path, number);
        }
        long retried = records.sightings().row(path).getRetried();
        if (retried != 0 && number > retried && ending != Ending.UNREPORTED) {
            records.sightings().retried(path, 0);
        }
    }

    /** Turns the recorded end of a target's last call into a permanent failure. */
    private void fellBack(String path, Result last) {
        if (!last.getFailed()) {
            // The success has replaced the copy of the state to which the device has returned.
            records.replaceResult(last.toBuilder().setFailed(true).clearApplied());
        }
        records.put(edit.state(path)
                .after(new TargetEvent.StateUnknown(last.getSince()))
                .after(new TargetEvent.FellBack(
                        last.getFailed() ? null : last.getApplied().getState(),
                        last.getGiven() + 1,
                        edit.head().isSameFor(path, last),
                        FELL_BACK,
                        now)));
    }

    /** Notes that the agent of a target no longer has its state. An open call brings it anyway. */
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
        if (row == null ? records.clock(now).windowOpens() == null : row.isRunning()) {
            edit.restore(path);
        } else {
            records.put(edit.state(path).after(new TargetEvent.StateUnknown(Long.MAX_VALUE)));
        }
    }

    /** Returns the targets at or below a place. */
    public List<String> targetsAt(String place) {
        return records.targetsAt(place, "", false, Long.MAX_VALUE);
    }

    /** Notes a sign of life of a target's agent, which is new if the agent has just asked for a call. */
    public void seen(String path, Instant time, boolean isNew) {
        if (records.sightings().has(path) || records.result(path) != null || records.pending(path) != null) {
            records.sightings().seen(path, CommitObject.micros(time), isNew);
            edit.carriers()
                    .filter(carriers -> isNew)
                    .ifPresent(carriers -> carriers.planner().answered(path));
        }
    }

    /** Marks the targets of silent agents as absent. */
    public void missSilent() {
        silent(records, now).forEach(records.sightings()::miss);
    }

    /** An agent does not ask while its program runs. Release 0.4 has recorded no sightings. */
    static Stream<String> silent(LedgerRecords records, long now) {
        AgentTable sightings = records.sightings();
        Stream<String> unknown = sightings.table().size() < records.resultCount()
                ? records.results().map(LedgerRecords::path).filter(path -> !sightings.has(path))
                : Stream.empty();
        return Stream.concat(sightings.silent(now), unknown)
                .filter(path -> !records.state(path).isRunning());
    }
}
