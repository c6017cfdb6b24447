package io.revtree.internal.workflow.ledger;

import io.revtree.internal.workflow.call.AgentSettings;
import io.revtree.internal.workflow.call.CallEnding;
import io.revtree.internal.workflow.due.PendingRows;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Ending;
import io.revtree.ledger.LedgerProtos.Fetched;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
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
    private final Records records;
    private final HeadComparison comparison;
    private final AgentSettings settings;
    private final long now;

    AgentEdit(LedgerEdit edit, HeadComparison comparison, long now) {
        this.edit = edit;
        this.records = edit.records();
        this.comparison = comparison;
        this.settings = AgentSettings.of(records.header().getAgents());
        this.now = now;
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
                .filter(path -> !row(path).hasOpen())
                .limit(Math.max(
                        0, settings.limits().concurrency() - records.header().getFetched()))
                .toList();
        Duration timeout = settings.limits().timeout().plus(TRANSIT);
        Fetched state = Fetched.newBuilder()
                .setCommit(RecordIds.bytes(edit.head().commit().id()))
                .setBirth(edit.head().birth())
                .addAllRead(settings.reads())
                .setRefs(settings.readsReferences())
                .setSealed(settings.isSealed())
                .build();
        List<AgentAssignment> begun = new ArrayList<>();
        for (Assignment call : edit.begin(free, timeout)) {
            Pending old = row(call.path());
            boolean isRollback = comparison.isRollback(old);
            Duration fallBack = isRollback || call.isRemoved() ? Duration.ZERO : fallBacks.apply(call.path());
            Pending.Builder row = old.toBuilder();
            row.getOpenBuilder()
                    .setFetched(state)
                    .setTimeoutMillis(timeout.plus(fallBack).toMillis());
            records.putPending(call.path(), row);
            records.header().setRated(records.header().getRated() + (PendingRows.isUrgent(old) ? 0 : 1));
            begun.add(new AgentAssignment(call, settings, isRollback));
        }
        return begun;
    }

    /**
     * Records the end of a call, and returns whether the records have it so. The report for an older call never counts, and that call may
     * have overwritten a newer state.
     *
     * @param call its input, with the reads; null if it is not open, or cannot be read any more
     * @param isOfDevice false for a failure that must not engage the brake
     */
    public boolean end(
            String path, long number, @Nullable Assignment call, CallEnding ending, String error, boolean isOfDevice) {
        Ending stored = Ending.valueOf(ending.name());
        Pending row = row(path);
        Result last = records.result(path);
        boolean isOpen = row.hasOpen() && row.getOpen().getNumber() == number;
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
                && (!row.hasOpen() || edit.head().isSameFor(path, last))) {
            fellBack(path, last);
        } else {
            if (isOpen) {
                records.putPending(path, edit.withoutLostCall(row));
            } else if (ending != CallEnding.UNREPORTED) {
                doubt(path);
            }
            return false;
        }
        Result result = records.result(path);
        if (result != null) {
            records.replaceResult(result.toBuilder().setNumber(number).setEnding(stored));
        }
        return true;
    }

    /** Turns the recorded end of a target's last call into a permanent failure. A repetition that is open may be overtaken by the way back. */
    private void fellBack(String path, Result last) {
        Pending.Builder row = edit.uncertain(path);
        if (row.hasOpen()) {
            row.getOpenBuilder().setAgain(true);
        }
        if (!last.getFailed()) {
            // The success has replaced the copy of the state to which the device has returned.
            records.replaceResult(last.toBuilder().setFailed(true).clearApplied());
            row.setTried(last.getApplied().getState()).setCountsAsFailure(true);
        }
        records.putPending(
                path,
                row.setSince(Math.min(row.getSince(), last.getSince()))
                        .setRefusedBefore(last.getGiven() + 1)
                        .setError(FELL_BACK)
                        .setLastAttempt(now)
                        .clearNextTry()
                        .setWaits(!row.hasOpen() && edit.head().isSameFor(path, last)));
        if (records.hasWaves()) {
            edit.rollouts().failedAfterAll(path);
        }
    }

    /** Notes that the agent of a target no longer has its state. An open call brings it anyway. */
    public void lost(String path) {
        if (!row(path).hasOpen()) {
            doubt(path);
        }
    }

    /** Notes that a device may have any state. A backoff, a permanent failure and a hold stay. */
    private void doubt(String path) {
        Pending row = records.pending(path);
        if (row != null && !row.hasOpen()) {
            records.putPending(path, edit.uncertain(path));
        } else if (row != null || records.result(path) != null) {
            edit.makeDue(path);
            if (row == null && records.holds(now).windowOpens() == null) {
                edit.stages().exempt(path); // it has had this very state, which needs no further wave
            }
        }
    }

    private Pending row(String path) {
        return Objects.requireNonNullElse(records.pending(path), Pending.getDefaultInstance());
    }
}
