package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.tree.diff.DetachedNode;
import io.revtree.internal.workflow.reconciler.device.PendingMoves;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.DeviceClaims;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.status.Unsent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The status of single targets, and the changes that they have yet to get. Thread-safe. */
public final class TargetReport {

    private final LedgerView view;
    private final LedgerRecords records;
    private final VisibleTargets visible;
    private final Redaction redaction;
    private final Map<Boolean, Map<String, Fleet.State>> pending = new ConcurrentHashMap<>();

    TargetReport(LedgerView view) {
        this.view = view;
        this.records = view.records();
        this.visible = view.visible();
        this.redaction = view.redaction();
    }

    /** Returns the targets of a query, given whether an instance is alive. Without one, no call counts as running. */
    public List<TargetStatus> page(TargetQuery query, boolean hasInstance) {
        String after = Objects.requireNonNullElse(query.after(), "");
        String place = view.spelled(query.below());
        return Stream.concat(
                        visible.targetsAt(records, place, after, query.isPendingOnly(), query.limit()).stream(),
                        view.sharingDevice()
                                .filter(path -> TargetKeys.compare(path, after) > 0
                                        && ConfigPath.parse(path).startsWith(ConfigPath.parse(place))))
                .distinct()
                .sorted(TargetKeys::compare)
                .limit(query.limit())
                .map(path -> Objects.requireNonNull(status(path, hasInstance)))
                .toList();
    }

    /** Returns one target in the same way; null if the path is not a target. */
    public @Nullable TargetStatus of(String path, boolean hasInstance) {
        return status(view.spelled(path), hasInstance);
    }

    /** Returns the states of all targets that are not applied, given whether an instance is alive. */
    public Map<String, Fleet.State> pending(boolean hasInstance) {
        return pending.computeIfAbsent(hasInstance, _ -> {
            Map<String, Fleet.State> states = new LinkedHashMap<>();
            records.targets()
                    .all()
                    .filter(row -> visible.isAll() || visible.has(row.path()))
                    .forEach(row -> states.put(row.path(), fleetState(row, hasInstance)));
            view.sharingDevice().forEach(path -> states.put(path, Fleet.State.DRIFTED));
            return states;
        });
    }

    /** A target is failing also while it is called again, as in the numbers of the status. */
    private Fleet.State fleetState(TargetState row, boolean hasInstance) {
        if (row.isDrifted() || row.isDisputed()) {
            return Fleet.State.DRIFTED;
        } else if (row.hasError()) {
            return Fleet.State.FAILING;
        } else if (view.gate().isHeld(row)) {
            return Fleet.State.HELD;
        }
        return row.isRunning() && hasInstance ? Fleet.State.RUNNING : Fleet.State.DUE;
    }

    private @Nullable TargetStatus status(String path, boolean hasInstance) {
        CallResult last = records.result(path);
        TargetState row = records.state(path);
        if ((last == null && row.isApplied()) || !visible.has(path)) {
            return null;
        }
        CallResult.AppliedState applied = last != null && last.hasApplied() ? last.applied() : null;
        String held = whyHeld(row);
        String shared = row.isApplied() ? whySharingDevice(path) : null;
        // Without a head, no target is known to be applied.
        boolean showsAsDue = row.isApplied() ? !view.hasHead() : held != null;
        return new TargetStatus(
                path,
                shared != null ? State.DRIFTED : showsAsDue ? State.DUE : state(row, hasInstance),
                row.isRemoved(),
                applied == null ? null : new CommitId(RecordIds.id(applied.commit())),
                applied == null ? null : CommitObject.instant(applied.time()),
                row.isApplied() ? null : CommitObject.instant(row.sinceTime()),
                row.trouble().attempts(),
                shared == null ? redaction.error(row) : shared,
                held == null && row.call() instanceof CallState.BackingOff pause
                        ? CommitObject.instant(pause.until())
                        : null,
                row.trouble().time() == 0
                        ? null
                        : CommitObject.instant(row.trouble().time()),
                held,
                records.hasAgents() ? view.awaitsAgent(row) : null,
                TargetPresence.isAbsent(records, row),
                records.agents().lastSeen(path));
    }

    static State state(TargetState row, boolean hasInstance) {
        if (row.isApplied()) {
            return State.APPLIED;
        } else if (row.isRunning()) {
            return hasInstance ? State.RUNNING : State.DUE;
        } else if (row.isStuck()) {
            return row.isDrifted() || row.isDisputed() ? State.DRIFTED : State.FAILED;
        }
        return row.call() instanceof CallState.BackingOff && !row.trouble().isAbsence() ? State.RETRYING : State.DUE;
    }

    private @Nullable String whySharingDevice(String path) {
        return records.claims()
                .atDeviceOf(path, DeviceClaims.Role.CONFIGURES)
                .filter(other -> !other.equals(path))
                .findFirst()
                .map(other -> (visible.hasWhole(other) ? other : "another target") + " has the same "
                        + records.settings().identity()
                        + ", and the device keeps the state of only one; remove one of them, or correct that field")
                .orElse(null);
    }

    private @Nullable String whyHeld(TargetState row) {
        String absentSource = PendingMoves.sources(records, row)
                .filter(source -> source.trouble().isAbsence())
                .map(TargetState::path)
                .findFirst()
                .orElse(null);
        if (absentSource == null || !PendingMoves.waitsForRemoval(records, row)) {
            return view.gate().isHeld(row) ? view.rollouts().whyHeld(row, visible.isAll()) : null;
        }
        return visible.has(absentSource)
                ? "waits for the removal of " + absentSource + "; to go on without it: revtree retry " + view.name()
                        + " " + absentSource + " --give-up"
                : "waits for the removal of its old path";
    }

    /** Returns the differences between the applied state of a target and the head, and the reads whose results have changed. */
    public Unsent unsent(String given) {
        CommitState head = view.head();
        String path = view.spelled(given);
        boolean isPending = records.pending(path) != null;
        if (!visible.has(path) || (!isPending && records.result(path) == null)) {
            throw notATarget(view.name(), records, path);
        } else if (!isPending) {
            return new Unsent(List.of(), List.of());
        }
        CallResult last = Objects.requireNonNullElse(records.result(path), CallResult.NONE);
        ConfigPath at = ConfigPath.parse(path);
        DetachedNode applied = new DetachedNode(
                head.tree(), at, last.hasApplied() ? last.applied().content() : null);
        return new Unsent(
                applied.changes().stream()
                        .filter(change -> visible.has(change.path()) && redaction.showsLayers(path, change.path()))
                        .toList(),
                last.appliedReads().stream()
                        .filter(read -> !head.isSame(read))
                        .map(read -> read.read().path())
                        .filter(read -> !read.startsWith(at))
                        .map(ConfigPath::toString)
                        .filter(read -> redaction.showsWhole(path, read))
                        .distinct()
                        .toList());
    }

    public static ReconcilerException notATarget(String name, LedgerRecords records, String path) {
        return new ReconcilerException(
                FaultKind.NOT_FOUND,
                path + " is not a target of the reconciler " + name + "; give an existing node of "
                        + records.settings().pattern());
    }
}
