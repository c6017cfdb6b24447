package io.revtree.internal.workflow.ledger;

import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.FaultKind;
import io.revtree.InvalidNameException;
import io.revtree.ReconcilerException;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.bridge.Reach;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.log.VisibleCommits;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.call.AgentSettings;
import io.revtree.internal.workflow.due.Alarms;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Lineage;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.Step;
import io.revtree.internal.workflow.due.TargetPattern;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.internal.workflow.report.LedgerReport;
import io.revtree.internal.workflow.report.MigrationCheck;
import io.revtree.internal.workflow.report.Progress;
import io.revtree.internal.workflow.report.ReachedTargets;
import io.revtree.internal.workflow.report.RolloutConditions;
import io.revtree.internal.workflow.report.RolloutReport;
import io.revtree.internal.workflow.state.TargetEvent;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.status.Arrival;
import io.revtree.status.FreedTargets;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import io.revtree.store.BlobId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The reconcilers of an open tree, by their records in the store. Thread-safe. */
public final class Ledgers implements Reconcilers, Workflow {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ledger.Ledgers");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private final Repository repository;
    private final Branches branches;
    private final Ledger.Views views;
    private final Map<String, LedgerReader> readers;

    /** The nodes that exist as targets for the caller. */
    private final NodeSet visible;

    private volatile Lineage.Merges merges = Map::of;

    public Ledgers(Repository repository, Branches branches, Ledger.Views views) {
        this(repository, branches, views, new ConcurrentHashMap<>(), NodeSet.ALL);
    }

    private Ledgers(
            Repository repository,
            Branches branches,
            Ledger.Views views,
            Map<String, LedgerReader> readers,
            NodeSet visible) {
        this.readers = readers;
        this.visible = visible;
        this.repository = repository;
        this.branches = branches;
        this.views = views;
    }

    /** Returns the reconcilers for a caller to whom only some nodes exist as targets. */
    public Ledgers within(NodeSet nodes) {
        Ledgers part = new Ledgers(repository, branches, views, readers, nodes);
        part.traceThrough(merges);
        return part;
    }

    /** Lets moves be traced through merges with a deadline. Call it before any other method. */
    public void traceThrough(Lineage.Merges source) {
        merges = source;
    }

    private LedgerReport shown(LedgerReport report) {
        return report.within(repository, visible, () -> {
            BranchHead served = branches.open(repository.settings().branch()).head();
            return new CommitState(repository, served.commit(), served.tree(), 0);
        });
    }

    /** Checks the description of a reconciler, and creates its records unless they exist. */
    public Ledger register(
            String name,
            String pattern,
            String branch,
            Class<? extends Message> type,
            RolloutPolicy policy,
            @Nullable AgentSettings agents) {
        repository.checkOpen();
        if (!NAME.matcher(name).matches()) {
            throw new InvalidNameException(
                    "'" + RefName.shown(name) + "' cannot name a reconciler; use up to 64 letters,"
                            + " digits, dots, hyphens and underscores, beginning with a letter or a digit");
        }
        TargetPattern targets = TargetPattern.parse(pattern);
        BranchHead head = branches.open(branch).refresh();
        Tree tree = head.tree();
        targets.check(tree);
        targets.checkType(tree, type);
        if (agents != null) {
            agents.reads().forEach(read -> tree.check(ConfigPath.parse(read)));
        }
        Ledger ledger =
                ledger(name, new LedgerSubject(targets.toString(), branch, agents == null ? 0 : agentsSince(name)));
        policy.check(targets, ledger.stateOf(head));
        ledger.register(policy, agents);
        return ledger;
    }

    private long agentsSince(String name) {
        Records stored = Ledger.sideBranch(repository, name).read();
        return stored != null && stored.hasAgents() ? LedgerSubject.of(stored).agentsSince() : repository.now();
    }

    /** Returns the ledger of a reconciler that the servers run; null if there is no such reconciler. */
    public @Nullable Ledger forAgents(String name) {
        try {
            return reader(name).ledger().subject().hasAgents() ? toEdit(name) : null;
        } catch (ReconcilerException e) { // its message names the other reconcilers, which an agent may not know
            return null;
        }
    }

    /**
     * Checks that a reconciler can confirm the commits of a branch.
     *
     * @throws ReconcilerException if there is no such reconciler, or it follows another branch
     */
    public void checkWorksOn(String name, String branch) {
        String own = reader(name).ledger().branch();
        if (!own.equals(branch)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the reconciler " + name + " follows the branch " + own + ", so it never applies a commit on "
                            + branch + "; commit on " + own + ", or confirm by hand");
        }
    }

    /** Throws {@link io.revtree.DeadlineException} if the waves of a reconciler cannot confirm the commit of a tree on a head in time. */
    public void admitDeadline(String name, Duration within, Branch branch, BranchHead head, Tree tree) {
        boolean unused = reader(name).side().read(records -> {
            if (records == null || !records.hasWaves()) {
                return false;
            }
            TreeContext types = repository.storedContext(head.commit().schema());
            Step change = new Step(
                    new CommitState(repository, head.commit(), branch.treeOf(head, types), head.birth()),
                    new CommitState(
                            repository,
                            head.commit(),
                            tree.hash().in(types, branch.head().tree()),
                            head.birth()));
            long now = repository.now();
            new RolloutConditions(name, records).admitDeadline(change, within, CommitObject.instant(now));
            return true;
        });
    }

    @Override
    public void admitMove(Branch branch, ConfigPath from, List<ConfigPath> vacated) {
        for (String name : names()) {
            try {
                Records stored = reader(name).side().read();
                if (stored != null
                        && (stored.hasWaves() || stored.hasAgents())
                        && stored.header().getBranch().equals(branch.name())) {
                    LedgerReport report = reader(name).ask((newest, holder) -> newest);
                    vacated.forEach(place -> report.admitMove(from, place));
                }
            } catch (CorruptObjectException e) {
                LOG.debug("The damaged records of the reconciler {} hold no target", name, e);
            }
        }
    }

    /**
     * Returns the state of the targets that a commit made due, by the newest records and the newest head. It never writes. A reconciler
     * that was forgotten or cannot work has neither applied nor failed anything.
     */
    public Progress progress(String name, CommitObject commit) {
        try {
            return reader(name).ask((report, holder) -> report.progress(repository, commit, branches.deadlines()));
        } catch (ReconcilerException e) {
            return Progress.UNKNOWN;
        }
    }

    /** Lets the records see the commits by which moves are recognised. */
    @Override
    public void beforePrune() {
        follow(branch -> true);
    }

    @Override
    public void admitMigration(Branch branch, BranchHead head, Tree tree, BlobId schema) {
        for (String name : names()) {
            boolean unused = Ledger.sideBranch(repository, name).read(records -> {
                boolean follows =
                        records != null && records.header().getBranch().equals(branch.name());
                if (records != null && follows) {
                    if (Ledger.lease(repository, name).read() == null) {
                        records.header()
                                .setPause(
                                        Header.Pause
                                                .COPY); // as the status shows it, before any instance has stored that
                    }
                    MigrationCheck.of(repository, branch, head, tree, schema).admit(name, records);
                }
                return follows;
            });
        }
    }

    @Override
    public void schemaChanged(String branch, CommitObject head) {
        follow(branch::equals);
    }

    @Override
    public void rolledBack(String branch, CommitObject target, CommitObject rollback) {
        follow(branch::equals);
    }

    /** Brings the records to the heads of some branches, whose commits they must see before a prune. A failure is only logged. */
    private void follow(Predicate<String> isFollowed) {
        try {
            for (String name : names()) {
                follow(isFollowed, name);
            }
        } catch (RuntimeException e) {
            if (!repository.isClosed()) {
                LOG.warn(
                        "The records of reconcilers, with any old secrets, stay as they are until they run: {}",
                        e.toString());
            }
        }
    }

    private void follow(Predicate<String> isFollowed, String name) {
        try {
            Ledger ledger = reader(name).ledger();
            if (isFollowed.test(ledger.branch()) && earlierWaves(name) == null) {
                Agenda unused = ledger.edit(true, edit -> {});
            }
        } catch (ConfigException e) {
            LOG.warn("The records of the reconciler {} do not follow its branch: {}", name, e.getMessage());
        }
    }

    @Override
    public List<ReconcilerStatus> list() {
        List<ReconcilerStatus> all = new ArrayList<>();
        List<String> names = names();
        readers.keySet().retainAll(names);
        for (String name : names) {
            try {
                all.add(status(name));
            } catch (ReconcilerException e) {
                // It is being registered or forgotten.
            } catch (CorruptObjectException e) {
                String problem = "its records or its targets are damaged; run revtree verify"
                        + (visible == NodeSet.ALL ? ": " + e.getMessage() : "");
                all.add(new ReconcilerStatus(name, "", "", null, 0, 0, 0, 0, null, null, null, null, problem));
            }
        }
        return all;
    }

    @Override
    public List<String> halted() {
        return names().stream()
                .filter(name -> reader(name)
                        .side()
                        .read(stored -> stored != null
                                && (stored.header().getDisputed() > 0 || RolloutReport.mayBeHalted(stored))))
                .toList();
    }

    @Override
    public ReconcilerStatus status(String name) {
        return reader(name)
                .ask((report, holder) ->
                        shown(report).status(holder.instance(), holder.lastSeen(), repository.writeProblem()));
    }

    @Override
    public List<TargetStatus> targets(String name, TargetQuery query) {
        return reader(name).ask((report, holder) -> shown(report).targets(query, holder.instance() != null));
    }

    @Override
    public @Nullable TargetStatus target(String name, String path) {
        return reader(name)
                .ask((report, holder) -> Optional.ofNullable(shown(report).target(path, holder.instance() != null)))
                .orElse(null);
    }

    @Override
    public Unsent unsent(String name, String path) {
        return reader(name).ask((report, holder) -> shown(report).unsent(path));
    }

    @Override
    public List<Arrival> arrivals(String name, List<String> revisions) {
        LedgerReader reader = reader(name);
        // They are resolved first, so that the head of the report is not older.
        List<CommitObject> commits = revisions.stream().map(repository::find).toList();
        return reader.ask(
                (report, holder) -> shown(report).arrivals(repository, commits, this::isShown, branches.deadlines()));
    }

    /** Returns the targets that commits have made due, as far as they are known. */
    public Map<CommitId, OwnTargets> ownTargets(String name, List<CommitId> ids) {
        LedgerReader reader = reader(name);
        List<CommitObject> commits =
                ids.stream().map(id -> repository.find(id.toString())).toList();
        return reader.ask((report, holder) ->
                shown(report).ownTargets(repository, commits, reader.ownTargets(), branches.deadlines()));
    }

    /** Returns the largest groups of failures of each reconciler. */
    public List<FailureGroup> failures() {
        VisibleCommits commits = new VisibleCommits(visible);
        List<FailureGroup> all = new ArrayList<>();
        for (String name : names()) {
            try {
                all.addAll(reader(name)
                        .ask((report, holder) ->
                                shown(report).failures(repository, commit -> commits.of(repository, commit))));
            } catch (ReconcilerException | CorruptObjectException e) {
                LOG.debug("The reconciler {} is gone, or its status has a problem", name, e);
            }
        }
        return all;
    }

    /** Returns the reach of a previewed commit with some moves, for each reconciler of its branch. */
    public List<Reach> reach(Candidate commit, Map<String, String> moves) {
        CommitObject head = branches.open(commit.branch()).head().commit();
        List<Reach> all = new ArrayList<>();
        for (String name : names()) {
            try {
                reader(name)
                        .side()
                        .read(stored -> Optional.ofNullable(stored)
                                .filter(records -> records.header().getBranch().equals(commit.branch()))
                                .map(records -> ReachedTargets.of(repository, head, commit)
                                        .count(name, records, visible, moves)))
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
        return new RetryRequests(toCompare(name), visible).retry(path);
    }

    @Override
    public long retryAll(String name) {
        return new RetryRequests(toCompare(name), visible).retryAll();
    }

    @Override
    public long giveUp(String name, String path) {
        return new RetryRequests(toCompare(name), visible).giveUp(path);
    }

    @Override
    public void pause(String name, String author) {
        CommitInfo.checkAuthor(author);
        toEdit(name)
                .commit(records ->
                        records.header().setPause(Header.Pause.OPERATOR).setPausedBy(author));
    }

    @Override
    public void resume(String name) {
        toEdit(name).commit(records -> {
            Header.Pause pause = records.header().getPause();
            if (pause == Header.Pause.NONE) {
                return;
            }
            // Only the pause of their own brake has told the operator about the removals.
            records.pending()
                    .forEach(row -> records.put(row.after(new TargetEvent.Resumed(pause == Header.Pause.REMOVALS))));
            records.header().clearPause().clearPausedBy();
        });
    }

    @Override
    public void passWave(String name, long rollout, int wave) {
        new RolloutSteering(toCompare(name)).pass(rollout, wave);
    }

    @Override
    public void stopRollouts(String name, String author) {
        CommitInfo.checkAuthor(author);
        new RolloutSteering(toCompare(name)).stop(author);
    }

    @Override
    public FreedTargets free(String name, String path) {
        return new RolloutSteering(toCompare(name)).free(path);
    }

    @Override
    public void forget(String name) {
        LedgerReader reader = reader(name);
        // The servers stop by themselves. Their lease stays, or its renewals would seem to have gone back.
        LeaseRef.Sighting seen = reader.hasAgents() ? null : reader.lease().read();
        String instance = seen == null ? null : reader.lease().provenHolder(seen);
        if (instance != null) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT, "the reconciler " + name + " is running (" + instance + "); stop it first");
        }
        if (!reader.side().delete()) {
            throw unknown(name);
        }
        if (seen != null) {
            reader.lease().delete(seen);
        }
        readers.remove(name);
    }

    /** Returns the last alarms of a reconciler, the oldest first. Release 0.3 records none for its brakes, so this call does. */
    public List<Alarm> alarms(String name) {
        SideBranch<Records> side = reader(name).side();
        if (side.read(stored ->
                stored != null && Alarms.raise(stored, repository::now).isEdited())) {
            Records unused = side.commitIfExists(same -> same);
        }
        return side.read(
                stored -> stored == null ? List.of() : stored.alarms().all().toList());
    }

    public List<String> names() {
        repository.checkOpen();
        return Ledger.names(repository);
    }

    private LedgerReader reader(String name) {
        repository.checkOpen();
        LedgerReader known = readers.get(name);
        if (known != null) {
            return known;
        }
        if (!NAME.matcher(name).matches() || repository.store().readRef(Ledger.HEADS + name) == null) {
            throw unknown(name);
        }
        return readers.computeIfAbsent(name, same -> new LedgerReader(repository, name, this));
    }

    Ledger ledger(String name, LedgerSubject subject) {
        return new Ledger(repository, branches, views, merges, name, subject);
    }

    /** Returns a ledger in which a copy of the tree has been noted, so that no later note undoes an edit. */
    private Ledger toEdit(String name) {
        LedgerReader reader = reader(name);
        Ledger ledger = reader.ledger();
        if (reader.lease().read() == null) {
            ledger.register();
        }
        return ledger;
    }

    /** Does the same for an edit with a comparison, which would take the waves away from a running instance of release 0.4. */
    private Ledger toCompare(String name) {
        LeaseRef lease = reader(name).lease();
        Records earlier = earlierWaves(name);
        LeaseRef.Sighting seen = earlier == null ? null : lease.read();
        // A holder of this release takes the waves over in the transaction that records its number.
        if (earlier != null
                && seen != null
                && seen.number() == earlier.header().getLease()
                && lease.livingHolder(seen) != null) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "release 0.4 still runs the waves of the reconciler " + name
                            + ", and this request would stop it; make the request with release 0.4, or upgrade the instances first");
        }
        return toEdit(name);
    }

    /** Returns the records if their waves are still those of release 0.4; otherwise null. */
    private @Nullable Records earlierWaves(String name) {
        Records stored = reader(name).side().read();
        return stored != null && stored.hasWaves() && !stored.hasPlan() ? stored : null;
    }

    ReconcilerException unknown(String name) {
        List<String> others =
                names().stream().filter(other -> !other.equals(name)).limit(10).toList();
        return new ReconcilerException(
                FaultKind.NOT_FOUND,
                "there is no reconciler '" + RefName.shown(name) + "'; "
                        + (others.isEmpty()
                                ? "none has been started on this tree"
                                : "there are " + String.join(", ", others)));
    }
}
