package io.revtree.internal.workflow.reconciler.report;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The answers for one caller from the records of one reconciler, after these were compared with a head in memory. It hands out the reports by
 * topic, which keep what they have computed. Thread-safe.
 */
public final class LedgerReport {

    /** The limit on the reports that are kept for callers who see a part of the tree. */
    private static final int PARTS_MAX = 100;

    private final LedgerView view;
    private final StatusReport status;
    private final TargetReport targets;
    private final ArrivalReport arrivals;
    private final Map<SetState, LedgerReport> parts = new ConcurrentHashMap<>();
    private volatile @Nullable List<FailureGroup> failures;
    private volatile @Nullable List<HaltedTargets> halts;
    private volatile @Nullable SteeringReport steering;

    /** Takes records that are not edited any more, and either their head or the reason why there is none. The caller may read everything. */
    public LedgerReport(
            String name, LedgerRecords records, WaveClock clock, @Nullable CommitState head, @Nullable String problem) {
        this(new LedgerView(name, new CallGate(records, clock), head, problem, Redaction.none(records)));
    }

    private LedgerReport(LedgerView view) {
        this.view = view;
        this.status = new StatusReport(view);
        this.targets = new TargetReport(view);
        this.arrivals = new ArrivalReport(view);
    }

    /**
     * Returns the report for a caller who sees some nodes.
     *
     * @param fallback returns the state by which paths and layers are read if the reconciler has no head
     */
    public LedgerReport within(Repository repository, NodeSet nodes, Supplier<CommitState> fallback) {
        if (nodes == NodeSet.ALL) {
            return this;
        }
        CommitState state = view.hasHead() ? view.head() : fallback.get();
        SetState root = state.tree().rootIn(nodes);
        if (root.isAll()) {
            return this;
        }
        if (parts.size() >= PARTS_MAX) {
            parts.clear();
        }
        return parts.computeIfAbsent(
                root,
                _ -> new LedgerReport(view.restrictedBy(new Redaction(
                        view.records(), new VisibleTargets(root), new VisibleLayers(repository, state, nodes)))));
    }

    public StatusReport status() {
        return status;
    }

    /** Returns the waves and halts for a caller who sees a part of the tree, and may steer the reconciler. */
    public SteeringReport steering() {
        SteeringReport known = steering;
        if (known == null) {
            known = new SteeringReport(view);
            steering = known;
        }
        return known;
    }

    public TargetReport targets() {
        return targets;
    }

    public ArrivalReport arrivals() {
        return arrivals;
    }

    /** Returns the largest groups of failures. The function shows a commit as this report's caller may see it. */
    public List<FailureGroup> failures(Repository repository, Function<CommitObject, Commit> shown) {
        List<FailureGroup> known = failures;
        if (known == null) {
            known = new FailureReport(view, new Timeline(repository, view.head())).groups(shown);
            failures = known;
        }
        return known;
    }

    /** Returns the halts that this report's caller may see. A reconciler that cannot work has none to explain. */
    public List<HaltedTargets> halts() {
        List<HaltedTargets> known = halts;
        if (known == null) {
            boolean isShown =
                    view.hasHead() && view.visible().isAll() && view.records().hasWaves();
            known = isShown ? view.rollouts().halts() : List.of();
            halts = known;
        }
        return known;
    }

    public VisibleTargets visible() {
        return view.visible();
    }

    public LedgerRecords records() {
        return view.records();
    }

    /** Returns the head with which the records were compared; throws if the reconciler cannot work. */
    public CommitState head() {
        return view.head();
    }

    /** Returns whether this report can be used again at a later time, if the records and the head are the same. Damage may have been repaired. */
    public boolean isValidAt(Instant now) {
        return !view.records().position().isIncomplete() && view.gate().clock().isValidAt(now);
    }

    /** Refuses the move of a node that leaves a place with a held target, or with an agent's target. */
    public void admitMove(ConfigPath from, ConfigPath vacated) {
        new RolloutConditions(view.name(), view.records())
                .admitMove(from, view.spelled(vacated.toString()), view.gate());
    }
}
