package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.FleetQuery;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.bridge.Reach;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.history.log.VisibleCommits;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.edit.Brakes;
import io.revtree.internal.workflow.reconciler.fleet.FleetReader;
import io.revtree.internal.workflow.reconciler.remedy.HaltReport;
import io.revtree.internal.workflow.reconciler.report.LedgerReport;
import io.revtree.internal.workflow.reconciler.report.ReachedTargets;
import io.revtree.internal.workflow.reconciler.report.RolloutReport;
import io.revtree.internal.workflow.reconciler.report.SteeringReport;
import io.revtree.status.Arrival;
import io.revtree.status.FreedTargets;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.RolloutHalt;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reconcilers of an open tree as one caller sees and steers them: the status, and the requests of an operator. Thread-safe.
 *
 * @param visible the nodes that exist as targets for the caller
 * @param isProtected whether a commit has changed nodes that only a proposal may change on a branch
 * @param steered the names of the reconcilers whose waves and halts the caller sees even if targets are hidden
 */
public record VisibleReconcilers(
        Repository repository,
        Branches branches,
        Ledgers ledgers,
        NodeSet visible,
        BiPredicate<String, CommitId> isProtected,
        Set<String> steered)
        implements Reconcilers {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ledger.Ledgers");

    @Override
    public List<ReconcilerStatus> list() {
        List<ReconcilerStatus> all = new ArrayList<>();
        List<String> names = ledgers.names();
        ledgers.retainReaders(names);
        for (String name : names) {
            try {
                all.add(status(name));
            } catch (ReconcilerException e) {
                // It is being registered or forgotten.
            } catch (CorruptObjectException e) {
                String problem = "its records or its targets are damaged; run revtree verify"
                        + (visible == NodeSet.ALL ? ": " + e.getMessage() : "");
                all.add(new ReconcilerStatus(
                        name, "", "", null, 0, 0, 0, 0, null, null, null, null, problem, null, null, 0, null));
            }
        }
        return all;
    }

    @Override
    public List<String> halted() {
        return ledgers.names().stream()
                .filter(name -> ledgers.reader(name)
                        .side()
                        .read(stored -> stored != null
                                && (stored.targets().counts().disputed() > 0 || RolloutReport.mayBeHalted(stored))))
                .toList();
    }

    @Override
    public ReconcilerStatus status(String name) {
        LedgerReader reader = ledgers.reader(name);
        return reader.ask((report, holder) -> {
            String branch = report.records().settings().branch();
            LedgerReport shown = shown(report);
            SteeringReport steering = shown != report && steered.contains(name) ? shown.steering() : null;
            List<RolloutHalt> halts = (steering == null ? reader.explain(shown) : halts(reader, report, steering))
                    .stream()
                            .map(halt -> HaltReport.proposed(halt, commit -> isProtected.test(branch, commit)))
                            .toList();
            return shown.status().of(holder.instance(), holder.lastSeen(), repository.writeProblem(), halts, steering);
        });
    }

    private List<RolloutHalt> halts(LedgerReader reader, LedgerReport whole, SteeringReport steering) {
        VisibleCommits commits = new VisibleCommits(visible);
        List<RolloutHalt> explained = reader.explain(whole);
        return IntStream.range(0, explained.size())
                .mapToObj(i -> steering.shown(
                        whole.halts().get(i).halt(),
                        explained.get(i),
                        id -> commits.of(repository, repository.find(id.toString()))))
                .toList();
    }

    /** Returns these reconcilers for the caller of a server, whose remedies are proposals where that protects nodes. */
    public VisibleReconcilers served(BiPredicate<String, CommitId> test, Set<String> names) {
        return new VisibleReconcilers(repository, branches, ledgers, visible, test, names);
    }

    @Override
    public List<TargetStatus> targets(String name, TargetQuery query) {
        return ledgers.reader(name)
                .ask((report, holder) -> shown(report).targets().page(query, holder.instance() != null));
    }

    @Override
    public @Nullable TargetStatus target(String name, String path) {
        return ledgers.reader(name)
                .ask((report, holder) ->
                        Optional.ofNullable(shown(report).targets().of(path, holder.instance() != null)))
                .orElse(null);
    }

    @Override
    public Unsent unsent(String name, String path) {
        return ledgers.reader(name)
                .ask((report, holder) -> shown(report).targets().unsent(path));
    }

    @Override
    public List<Arrival> arrivals(String name, List<? extends CharSequence> revisions) {
        LedgerReader reader = ledgers.reader(name);
        // They are resolved first, so that the head of the report is not older.
        List<CommitObject> commits = revisions.stream()
                .map(CharSequence::toString)
                .map(repository::find)
                .toList();
        return reader.ask((report, holder) ->
                shown(report).arrivals().of(repository, commits, this::isShown, branches.deadlines()));
    }

    /** Returns the targets that commits have made due, as far as they are known. */
    public Map<CommitId, OwnTargets> ownTargets(String name, List<CommitId> ids) {
        LedgerReader reader = ledgers.reader(name);
        List<CommitObject> commits =
                ids.stream().map(id -> repository.find(id.toString())).toList();
        return reader.ask((report, holder) ->
                shown(report).arrivals().ownTargets(repository, commits, reader.ownTargets(), branches.deadlines()));
    }

    /** Returns the largest groups of failures of each reconciler. */
    public List<FailureGroup> failures() {
        VisibleCommits commits = new VisibleCommits(visible);
        List<FailureGroup> all = new ArrayList<>();
        for (String name : ledgers.names()) {
            try {
                all.addAll(ledgers.reader(name)
                        .ask((report, holder) ->
                                shown(report).failures(repository, commit -> commits.of(repository, commit))));
            } catch (ReconcilerException | CorruptObjectException e) {
                LOG.debug("The reconciler {} is gone, or its status has a problem", name, e);
            }
        }
        return all;
    }

    /** Returns a page of the targets of all reconcilers of a branch. */
    public Fleet fleet(FleetQuery query) {
        List<FleetReader.Part> parts = new ArrayList<>();
        for (String name : ledgers.names()) {
            try {
                ledgers.reader(name)
                        .ask((report, holder) -> Optional.of(report)
                                .filter(whole ->
                                        whole.records().settings().branch().equals(query.branch()))
                                .map(whole -> FleetReader.Part.of(shown(whole), holder.instance() != null)))
                        .ifPresent(parts::add);
            } catch (ReconcilerException | CorruptObjectException e) {
                LOG.debug("The reconciler {} is gone, or its status has a problem", name, e);
            }
        }
        return ledgers.fleets().read(query, parts, visible);
    }

    /** Returns the reach of a previewed commit with some moves, for each reconciler of its branch. */
    public List<Reach> reach(Candidate commit, Map<String, String> moves) {
        CommitObject head = branches.open(commit.branch()).head().commit();
        return reach(commit.branch(), () -> ReachedTargets.of(repository, head, commit), moves);
    }

    /** Returns the same for a commit that has landed on a branch. */
    public List<Reach> reach(String branch, CommitId commit, Map<String, String> moves) {
        return reach(branch, () -> ReachedTargets.of(repository, repository.find(commit.toString())), moves);
    }

    private List<Reach> reach(String branch, Supplier<ReachedTargets> targets, Map<String, String> moves) {
        List<Reach> all = new ArrayList<>();
        for (String name : ledgers.names()) {
            try {
                ledgers.reader(name)
                        .side()
                        .read(stored -> Optional.ofNullable(stored)
                                .filter(records -> records.settings().branch().equals(branch))
                                .map(records -> targets.get().count(name, records, visible, moves)))
                        .ifPresent(all::add);
            } catch (ConfigException e) { // the commit does not need the records, so its dry run must not
                LOG.debug("The targets of the reconciler {} cannot be counted", name, e);
                all.add(new Reach(name, 0, 0, 0, 0, false, true));
            }
        }
        return all;
    }

    /** Returns whether the caller sees any of a commit's change. */
    private boolean isShown(CommitObject commit) {
        Commit shown = new VisibleCommits(visible).of(repository, commit);
        return !shown.equals(shown.withPlaceOnly());
    }

    @Override
    public long retry(String name, String path) {
        return new RetryRequests(ledgers.toEdit(name), visible).retry(path);
    }

    @Override
    public long retryAll(String name) {
        return new RetryRequests(ledgers.toEdit(name), visible).retryAll();
    }

    @Override
    public long giveUp(String name, String path) {
        return new RetryRequests(ledgers.toEdit(name), visible).giveUp(path);
    }

    @Override
    public void pause(String name, String author) {
        CommitInfo.checkAuthor(author);
        ledgers.toEdit(name).commit(records -> records.pause().pauseBy(author));
    }

    @Override
    public void resume(String name) {
        ledgers.toEdit(name).commit(records -> new Brakes(records).resume());
    }

    @Override
    public void passWave(String name, long rollout, int wave) {
        new RolloutSteering(ledgers.toEdit(name)).pass(rollout, wave);
    }

    @Override
    public void stopRollouts(String name, String author) {
        CommitInfo.checkAuthor(author);
        new RolloutSteering(ledgers.toEdit(name)).stop(author);
    }

    @Override
    public FreedTargets free(String name, String path) {
        return new RolloutSteering(ledgers.toEdit(name)).free(path);
    }

    @Override
    public void forget(String name) {
        ledgers.forget(name);
    }

    /** Returns a report without the targets that are hidden from the caller. */
    private LedgerReport shown(LedgerReport report) {
        return report.within(repository, visible, () -> {
            BranchHead served = branches.open(repository.settings().branch()).head();
            return new CommitState(repository, served.commit(), served.tree(), 0);
        });
    }
}
