package io.revtree.internal.workflow.reconciler.ledger;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.reconciler.due.Alarms;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.edit.InstanceContext;
import io.revtree.internal.workflow.reconciler.fleet.FleetReader;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.remedy.BranchFacts;
import io.revtree.internal.workflow.reconciler.report.Progress;
import io.revtree.internal.workflow.reconciler.report.RolloutConditions;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The registry of an open tree's reconcilers, which finds the {@link Ledger} of each by its name. {@link VisibleReconcilers} answers
 * operators from it, and {@link LedgerWorkflow} keeps it in step with the branches. Thread-safe.
 */
public final class Ledgers {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private final Repository repository;
    private final Branches branches;
    private final InstanceContext.Views views;
    private final Map<String, LedgerReader> readers = new ConcurrentHashMap<>();
    private final FleetReader fleets = new FleetReader();

    private volatile MoveHistory.Merges merges = Map::of;

    public Ledgers(Repository repository, Branches branches, InstanceContext.Views views) {
        this.repository = repository;
        this.branches = branches;
        this.views = views;
    }

    /** Returns the reconcilers for a caller to whom only some nodes exist as targets. */
    public VisibleReconcilers within(NodeSet nodes) {
        return new VisibleReconcilers(repository, branches, this, nodes, (branch, commit) -> false, Set.of());
    }

    FleetReader fleets() {
        return fleets;
    }

    /** Sets the source of {@link MoveHistory.Merges}. The deadlines supply it, and are created after this registry, since they need it too. */
    public void traceThrough(MoveHistory.Merges source) {
        merges = source;
    }

    /** Checks the description of a reconciler, and creates its records unless they exist. */
    public Ledger register(
            String name,
            String pattern,
            String branch,
            Class<? extends Message> type,
            InstanceOptions options,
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
        LedgerRegistration.check(options, targets, ledger.stateOf(head));
        ledger.start(options, agents);
        StartAdvice.logUnmatchedKey(name, targets, tree);
        return ledger;
    }

    private long agentsSince(String name) {
        LedgerRecords stored = Ledger.sideBranch(repository, name).read();
        return stored != null && stored.hasAgents() ? LedgerSubject.of(stored).agentsSince() : repository.now();
    }

    /** Returns the ledger of a reconciler that the servers run, as {@link #toEdit} does; null if there is no such reconciler. */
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
        boolean _ = reader(name).side().read(records -> {
            if (records == null || !records.hasWaves()) {
                return false;
            }
            TreeContext types = repository.storedContext(head.commit().schema());
            // The new commit does not exist yet, so its state borrows the head's commit for the schema.
            CommitStep change = new CommitStep(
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

    /**
     * Returns the state of the targets that a commit made due, by the newest records and the newest head. It never writes. A reconciler
     * that was forgotten or cannot work has neither applied nor failed anything.
     */
    public Progress progress(String name, CommitObject commit) {
        try {
            return reader(name)
                    .ask((report, holder) -> report.arrivals().progress(repository, commit, branches.deadlines()));
        } catch (ReconcilerException e) {
            return Progress.UNKNOWN;
        }
    }

    /** Returns the facts on which the remedies for the halts of a branch depend. */
    BranchFacts factsOf(String branch, CommitObject head) {
        Set<Long> unconfirmed = new HashSet<>();
        List<String> patterns = new ArrayList<>();
        try {
            branches.deadlines().rollbacks(branch, head).forEach((commit, rollback) -> {
                if (rollback == DeadlineGuard.UNDECIDED) {
                    unconfirmed.add(commit);
                }
            });
        } catch (CorruptObjectException e) {
            // Damaged deadlines roll nothing back.
        }
        for (String name : names()) {
            try {
                LedgerSubject subject = reader(name).ledger().subject();
                if (subject.branch().equals(branch)) {
                    patterns.add(subject.pattern());
                }
            } catch (ReconcilerException | CorruptObjectException e) {
                // A reconciler that is forgotten or damaged makes no calls.
            }
        }
        return new BranchFacts(unconfirmed, patterns);
    }

    /** Deletes the records of a reconciler, unless it is running. */
    void forget(String name) {
        LedgerReader reader = reader(name);
        // A reconciler for agents may be forgotten while servers run it: they notice that, and stop. Its lease stays,
        // since a server that found its lease gone would conclude that the store has lost writes.
        LeaseRef.Sighting seen = reader.hasAgents() ? null : reader.lease().read();
        // This trusts no clock: it watches the lease until that is renewed or expires.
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

    /** Raises any missing alarms of a reconciler, and returns its last ones, the oldest first. */
    public List<Alarm> alarms(String name) {
        SideBranch<LedgerRecords> side = reader(name).side();
        // Release 0.3 has stored pauses without an alarm. Every commit raises the missing alarms, so one without edits
        // is enough.
        if (side.read(stored -> stored != null && raiseInMemory(stored))) {
            LedgerRecords _ = side.commitIfExists(same -> same);
        }
        return side.read(stored -> stored == null ? List.of() : stored.alarms().all());
    }

    /** Raises the missing alarms without storing them, and returns whether that has changed the records. */
    private boolean raiseInMemory(LedgerRecords records) {
        Alarms.raise(records, repository::now);
        return records.isEdited();
    }

    public List<String> names() {
        repository.checkOpen();
        return Ledger.names(repository);
    }

    /** Drops the cached readers of the reconcilers that another process has forgotten. */
    void retainReaders(List<String> names) {
        readers.keySet().retainAll(names);
    }

    /** Returns the reader of a reconciler, or throws {@link ReconcilerException} if there is none of that name. */
    LedgerReader reader(String name) {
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

    /**
     * Returns a ledger for an operator's edit. Records without a lease come from a copy of the tree. Registering them pauses the reconciler
     * and makes all targets due, which must happen before the edit: a later registration would undo a {@code resume}.
     */
    Ledger toEdit(String name) {
        LedgerReader reader = reader(name);
        Ledger ledger = reader.ledger();
        if (reader.lease().read() == null) {
            ledger.register();
        }
        return ledger;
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
