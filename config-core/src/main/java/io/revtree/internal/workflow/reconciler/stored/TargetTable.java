package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.MoveState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.state.TargetState.Existence;
import io.revtree.ledger.LedgerProtos.Fetched;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.OpenCall;
import io.revtree.ledger.LedgerProtos.Pending;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of the targets that are not applied. It alone knows their stored rows, and keeps their counts in the header in step. Only reads
 * are thread-safe.
 */
public final class TargetTable {

    private final SideTable<Pending> rows;
    private final Header.Builder header;

    public TargetTable(Tree tree, Header.Builder header) {
        this.rows = new SideTable<>(tree, Header.PENDING_FIELD_NUMBER, Pending.class);
        this.header = header;
    }

    public @Nullable TargetState get(String path) {
        return decodeAny(rows.get(TargetKeys.key(path)));
    }

    public @Nullable CallPermit permit(String path) {
        Pending row = rows.get(TargetKeys.key(path));
        return row == null ? null : CallPermit.valueOf(row.getPermit().name());
    }

    /** Returns the targets by path. Later edits do not show in this lazy stream. */
    public Stream<TargetState> all() {
        return rows.all().map(TargetTable::decode);
    }

    /** Returns the paths that begin with a prefix and follow a path, which may be empty. */
    public Stream<String> paths(String prefix, String after) {
        return rows.range(TargetKeys.beginning(prefix), TargetKeys.key(after))
                .map(row -> TargetKeys.path(row.getKey(), row.getPath()))
                .filter(path -> path.startsWith(prefix));
    }

    /** Passes on the targets that differ from those of an earlier table, as the old state and the new one. */
    public void changesSince(
            @Nullable TargetTable earlier, BiConsumer<@Nullable TargetState, @Nullable TargetState> changes) {
        rows.changesSince(
                earlier == null ? null : earlier.rows, (old, row) -> changes.accept(decodeAny(old), decodeAny(row)));
    }

    /** Stores a state, and returns the one that it replaces; null for an applied one. */
    public @Nullable TargetState put(TargetState state, boolean hasResult) {
        String key = TargetKeys.key(state.path());
        Pending stored = rows.get(key);
        TargetState old = decodeAny(stored);
        if (old != null) {
            count(old, -1);
        }
        if (state.isApplied()) {
            rows.putUnchecked(key, null);
            return old;
        }
        count(state, 1);
        Pending.Builder row = encode(state).setKey(key).setHasResult(hasResult);
        if (stored != null
                && header.hasStaging()
                && !header.getStagingOrBuilder().hasPlan()) {
            row.setStage(stored.getStage()); // release 0.4 still runs these waves
        }
        rows.putUnchecked(key, row.build());
        return old;
    }

    private void count(TargetState state, int sign) {
        header.setFailures(header.getFailures() + (state.countsAsFailure() ? sign : 0))
                .setRemovals(header.getRemovals() + (state.countsAsRemoval() ? sign : 0))
                .setDisputed(header.getDisputed() + (state.isDisputed() ? sign : 0))
                .setUrgent(header.getUrgent() + (state.isUrgent() ? sign : 0))
                .setFetched(header.getFetched()
                        + (state.call() instanceof CallState.Running open && open.fetched() != null ? sign : 0));
        if (state.permit().isAwaited() && header.hasStaging()) {
            var plan = header.getStagingBuilder().getPlanBuilder();
            plan.setAwaited(plan.getAwaited() + sign);
        }
    }

    /** Returns whether a roll-out of release 0.4 has a target, and has yet to call it. */
    public boolean isUncalledIn(long rollout, String path) {
        Pending row = rows.get(TargetKeys.key(path));
        return row != null
                && row.getStage().getRollout() == rollout
                && !row.getStage().getCalled();
    }

    /** Returns whether release 0.4 has freed a target from its waves. */
    public boolean isExempt(String path) {
        Pending row = rows.get(TargetKeys.key(path));
        return row != null && row.getStage().getExempt();
    }

    public boolean isEdited() {
        return rows.isEdited();
    }

    public Tree writeTo(Tree tree) {
        return rows.writeTo(tree);
    }

    private static @Nullable TargetState decodeAny(@Nullable Pending row) {
        return row == null ? null : decode(row);
    }

    private static TargetState decode(Pending row) {
        MoveState move = new MoveState.None().arriving(row.getMovedFrom());
        Existence existence = !row.getRemoved()
                ? Existence.PRESENT
                : row.getCountsAsRemoval() ? Existence.NEWLY_REMOVED : Existence.REMOVED;
        return new TargetState(
                TargetKeys.path(row.getKey(), row.getPath()),
                call(row),
                row.getVacates() ? move.leaving(row.getMovedTo()) : move,
                CallPermit.valueOf(row.getPermit().name()),
                row.getSince(),
                row.getSinceTime(),
                row.getTakeBack(),
                new TargetState.TreeNode(existence, row.getLeft(), row.getAdded()),
                new TargetState.Device(
                        row.getHasResult(), row.getUncertain(), row.getWipes(), row.getTried(), row.getStraysList()),
                new TargetState.Trouble(
                        row.getAttempts(),
                        row.getError(),
                        row.getLastAttempt(),
                        row.getRefusedBefore(),
                        row.getCountsAsFailure(),
                        row.getAbsent()));
    }

    private static CallState call(Pending row) {
        if (row.hasOpen()) {
            OpenCall open = row.getOpen();
            Fetched by = open.getFetched();
            return new CallState.Running(
                    open.getNumber(),
                    open.getLease(),
                    Duration.ofMillis(open.getTimeoutMillis()),
                    open.getCommit(),
                    open.hasFetched()
                            ? new CallState.Fetched(
                                    by.getCommit(), by.getBirth(), by.getReadList(), by.getRefs(), by.getSealed())
                            : null,
                    open.getAgain());
        } else if (row.getWaits() && row.getDrifted() && row.getDisputed()) {
            return new CallState.Disputed();
        } else if (row.getWaits()) {
            return row.getDrifted() ? new CallState.Drifted() : new CallState.Refused();
        }
        return row.getNextTry() == 0 ? new CallState.Due() : new CallState.BackingOff(row.getNextTry());
    }

    private static Pending.Builder encode(TargetState state) {
        TargetState.Device device = state.device();
        TargetState.Trouble trouble = state.trouble();
        Pending.Builder row = Pending.newBuilder()
                .setPath(TargetKeys.longPath(state.path()))
                .setWaits(state.waits())
                .setDrifted(state.isDrifted() || state.isDisputed())
                .setDisputed(state.isDisputed())
                .setNextTry(state.call() instanceof CallState.BackingOff pause ? pause.until() : 0)
                .setVacates(state.move().vacates())
                .setMovedTo(state.move().to())
                .setMovedFrom(state.move().from())
                .setPermit(Pending.Permit.valueOf(state.permit().name()))
                .setSince(state.since())
                .setSinceTime(state.sinceTime())
                .setTakeBack(state.rollback())
                .setRemoved(state.isRemoved())
                .setCountsAsRemoval(state.countsAsRemoval())
                .setLeft(state.node().left())
                .setAdded(state.node().added())
                .setUncertain(device.isUncertain())
                .setWipes(device.mayBeWiped())
                .setTried(device.tried())
                .addAllStrays(device.strays())
                .setAttempts(trouble.attempts())
                .setError(trouble.error())
                .setLastAttempt(trouble.time())
                .setRefusedBefore(trouble.refusedBefore())
                .setCountsAsFailure(trouble.countsForBrake())
                .setAbsent(trouble.isAbsence());
        return state.call() instanceof CallState.Running open ? row.setOpen(encode(open)) : row;
    }

    private static OpenCall.Builder encode(CallState.Running call) {
        OpenCall.Builder open = OpenCall.newBuilder()
                .setNumber(call.number())
                .setLease(call.lease())
                .setTimeoutMillis(call.timeout().toMillis())
                .setCommit(call.commit())
                .setAgain(call.isRepeated());
        CallState.Fetched by = call.fetched();
        return by == null
                ? open
                : open.setFetched(Fetched.newBuilder()
                        .setCommit(by.commit())
                        .setBirth(by.birth())
                        .addAllRead(by.reads())
                        .setRefs(by.readsReferences())
                        .setSealed(by.isSealed()));
    }
}
