package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.Registration;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchListener;
import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.due.Alarms;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.IgnoredFields;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.edit.AgentAssignment;
import io.revtree.internal.workflow.reconciler.edit.CopiedLedger;
import io.revtree.internal.workflow.reconciler.edit.InstanceContext;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.edit.StatementCheck;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.internal.workflow.reconciler.settings.StoredSettings;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import io.revtree.internal.workflow.reconciler.stored.RolloutTables;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The handle on one reconciler in the store: its side branch, which has its {@link LedgerRecords}, and its lease. All its transactions go
 * through {@link #edit}. Thread-safe.
 */
public final class Ledger {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");

    private static final int STATES_KEPT = 3;

    /** The prefix of the refs of all records. */
    static final String HEADS = HeadRef.PREFIX + SideRefs.RECONCILER;

    /** The run of a transaction that has been committed, and the times as it saw them at its end. */
    private record LastRun(LedgerEdit edit, WaveClock clock) {}

    private final Repository repository;
    private final Branches branches;
    private final InstanceContext.Views views;
    private final MoveHistory.Merges merges;
    private final String name;
    private final LedgerSubject subject;
    private final SideBranch<LedgerRecords> side;

    /** The decoded roll-outs of the last transaction, by the id of the state that it wrote. The next transaction takes them over. */
    private final AtomicReference<Map.@Nullable Entry<BlobId, RolloutTables>> written = new AtomicReference<>();

    /** The options of the instance in this process, if there is one. */
    private volatile InstanceOptions options = InstanceOptions.STORED;

    /** The states that were used last, which are those of the cursor and the head; kept for their digests. */
    private final Map<BlobId, CommitState> recent = Collections.synchronizedMap(new LinkedHashMap<>(8, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<BlobId, CommitState> eldest) {
            return size() > STATES_KEPT;
        }
    });

    Ledger(
            Repository repository,
            Branches branches,
            InstanceContext.Views views,
            MoveHistory.Merges merges,
            String name,
            LedgerSubject subject) {
        this.repository = repository;
        this.branches = branches;
        this.views = views;
        this.merges = merges;
        this.name = name;
        this.subject = subject;
        this.side = sideBranch(repository, name);
    }

    static SideBranch<LedgerRecords> sideBranch(Repository repository, String name) {
        return LedgerRecords.sideBranch(repository, name, records -> Alarms.raise(records, repository::now));
    }

    static List<String> names(Repository repository) {
        return repository.store().listRefs(HEADS).keySet().stream()
                .map(ref -> ref.substring(HEADS.length()))
                .sorted()
                .toList();
    }

    static LeaseRef lease(Repository repository, String name) {
        return new LeaseRef(
                repository.store(), "reconciler/" + name, repository.settings().clock());
    }

    public String name() {
        return name;
    }

    /** Returns a new watcher of the lease. */
    public LeaseRef lease() {
        return lease(repository, name);
    }

    public Clock clock() {
        return repository.settings().clock();
    }

    public Duration pollInterval() {
        return repository.settings().pollInterval();
    }

    /** Logs and counts a sign that the store has lost acknowledged writes. */
    public void wentBack(String evidence) {
        repository.wentBack(evidence);
    }

    /** Treats the records of all reconcilers with drivers as those of a copy, since their devices cannot object as agents do. This never fails. */
    public void markDriverRecordsAsCopies() {
        try {
            for (String other : names(repository)) {
                LedgerRecords _ = sideBranch(repository, other).commitIfExists(records -> {
                    if (!records.hasAgents() && records.pause().reason() != PauseState.Reason.COPY) {
                        CopiedLedger.mark(records, repository.now());
                    }
                    return records;
                });
            }
        } catch (ConfigException | StoreException e) {
            LOG.warn(
                    "The reconcilers with drivers cannot be paused, and may be wrong about their devices; run revtree retry NAME / for each: {}",
                    e.getMessage());
        }
    }

    public boolean isClosed() {
        return repository.isClosed();
    }

    /** Registers an action that runs when the root is closed. */
    public Registration onClose(Runnable action) {
        return repository.onClose(action);
    }

    /** Creates the lease and the records again if they are gone. */
    public void register() {
        new LedgerRegistration(this).restore(options);
    }

    /** Registers an instance that starts, or the agents that an admin describes. */
    void start(InstanceOptions given, @Nullable AgentSettings agents) {
        StoredSettings stored = new LedgerRegistration(this).start(given, agents);
        // A program reads one form, so a later instance with another option must not change that of this one.
        options = given.withNativeForm(stored.isNativeForm());
    }

    /** Registers a callback for signs that the branch or the records have changed. It must be quick. */
    public Registration onChange(Runnable callback) {
        Branch branch = branches.open(branch());
        var ofRecords = repository.store().watchRefs(HEADS + name, hint -> callback.run());
        Registration ofOthers;
        try {
            ofOthers = branch.onHinted(callback);
        } catch (RuntimeException e) {
            ofRecords.close();
            throw e;
        }
        Registration own = branch.onMoved(new BranchListener() {
            @Override
            public void landed(BranchHead head) {}

            @Override
            public void moved() {
                callback.run();
            }
        });
        return () -> {
            own.close();
            ofOthers.close();
            ofRecords.close();
        };
    }

    /**
     * Compares the records with the head of the branch in the store, and edits them, in one transaction.
     *
     * @param savesCursor whether to commit even if only the cursor moves
     * @param edits may run several times; the last run is the one that counts
     * @return the due targets after the transaction
     * @throws ReconcilerException if the records are gone, or belong to another reconciler now
     */
    public LedgerSnapshot edit(boolean savesCursor, Consumer<LedgerEdit> edits) {
        repository.checkOpen();
        BranchHead fresh = refresh();
        AtomicReference<@Nullable LastRun> last = new AtomicReference<>();
        LedgerRecords committed = side.commitIfExists(
                records -> {
                    subject.checkIsOf(name, records);
                    var earlier = written.getAndSet(null);
                    if (earlier != null && earlier.getKey().equals(records.storedId())) {
                        records.rolloutTables().takeDecoded(earlier.getValue());
                    }
                    if (savesCursor) {
                        records.position().saveCursor();
                    }
                    LedgerEdit edit = compare(records, fresh);
                    edits.accept(edit);
                    last.set(new LastRun(edit, edit.targets().gate().clock()));
                    return records;
                },
                () -> Objects.requireNonNull(last.get()).edit.hasResealed());
        if (committed == null) {
            throw LedgerSubject.forgotten(name);
        }
        LastRun run = Objects.requireNonNull(last.get());
        written.set(Map.entry(committed.storedId(), run.edit.targets().records().rolloutTables()));
        return new LedgerSnapshot(committed, run.edit.targets().head(), run.clock);
    }

    /** Returns whether an {@link #edit} would find and save nothing new since a snapshot. It reads two refs, and never writes. */
    public boolean isSettled(LedgerSnapshot snapshot, boolean savesCursor) {
        BlobId head = snapshot.head().commit().id();
        boolean isSaved = snapshot.records().position().cursor().commit().equals(RecordIds.bytes(head));
        if ((savesCursor && !isSaved)
                || snapshot.records().position().isIncomplete()
                || !snapshot.clock().isValidAt(clock().instant())
                || !refresh().commit().id().equals(head)) {
            return false;
        }
        LedgerRecords stored = side.read();
        return stored != null && stored.storedId().equals(snapshot.records().storedId());
    }

    /** Reads whether the stored policy has waves. */
    public boolean hasWaves() {
        return side.read(stored -> stored != null && stored.hasWaves());
    }

    /** Reads the settings for agents; returns null if there are none, or if the records are gone or belong to another reconciler now. */
    public @Nullable AgentSettings readAgentSettings() {
        LedgerRecords stored = side.read();
        return stored != null && stored.hasAgents() && subject.equals(LedgerSubject.of(stored))
                ? stored.settings().requireAgents().settings()
                : null;
    }

    /** Compares the statement of an agent with the records of a snapshot; returns null if these need no edit. */
    public StatementCheck.@Nullable Finding check(
            LedgerSnapshot snapshot, String path, AgentStatement statement, boolean hasSecondAgent) {
        return new StatementCheck(repository, snapshot.records()).of(path, statement, hasSecondAgent);
    }

    /** Returns the input of an agent's call once more, without its reads; null if the call is not open, or its commit is gone. */
    public @Nullable AgentAssignment readFetched(String path, long number) {
        return side.<@Nullable AgentAssignment>read(records -> {
            TargetState row = records == null ? TargetState.applied(path) : records.state(path);
            if (records == null || !(row.call() instanceof CallState.Running call) || call.number() != number) {
                return null;
            }
            CallState.Fetched fetched = call.fetched();
            CommitState state = fetched == null ? null : stateOf(fetched);
            return state == null
                    ? null
                    : AgentAssignment.ofFetched(
                            context(), records, row, call, state.ignoring(IgnoredFields.of(records.settings())));
        });
    }

    private @Nullable CommitState stateOf(CallState.Fetched fetched) {
        BlobId id = RecordIds.id(fetched.commit());
        CommitState known = recent.get(id);
        if (known != null && known.birth() == fetched.birth()) {
            return known;
        }
        try {
            CommitObject commit = repository.commits().read(id);
            return new CommitState(
                    repository, commit, repository.withStoredNames(commit, repository.tree(commit)), fetched.birth());
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return null;
        }
    }

    /**
     * Returns a target, or a pattern of targets, in the spelling of the records. No such node need exist.
     *
     * @throws io.revtree.ConfigException if it cannot match a target
     */
    public ConfigPath spelled(String targets) {
        return TargetPattern.parse(subject.pattern())
                .narrowed(targets, stateOf(branches.open(branch()).head()).tree());
    }

    /** Edits the records without a look at the branch, which may be gone. */
    LedgerRecords commit(Consumer<LedgerRecords> edits) {
        return side.commit(records -> {
            edits.accept(records);
            return records;
        });
    }

    /** Reads the records; returns null if there are none. */
    @Nullable
    LedgerRecords read() {
        return side.read();
    }

    /** Reads the head of the branch from the store. */
    BranchHead refresh() {
        return branches.open(branch()).refresh();
    }

    /** Moves the cursor of records to a head, or to a newer one if the records are ahead of it. */
    LedgerEdit compare(LedgerRecords records, BranchHead head) {
        CommitState state = stateOf(head);
        if (records.position().cursor().exists()
                && !state.continues(records.position().cursor())) {
            state = stateOf(refresh());
        }
        state = state.ignoring(IgnoredFields.of(records.settings()));
        recent.put(state.commit().id(), state);
        return LedgerEdit.begin(context(), records, state, merges, branches.deadlines(), recent::get);
    }

    private InstanceContext context() {
        return new InstanceContext(repository, views, options);
    }

    CommitState stateOf(BranchHead head) {
        CommitState state = recent.get(head.commit().id());
        if (state == null || state.birth() != head.birth()) {
            state = new CommitState(
                    repository, head.commit(), repository.withStoredNames(head.commit(), head.tree()), head.birth());
            recent.put(head.commit().id(), state);
        }
        return state;
    }

    public String branch() {
        return subject.branch();
    }

    LedgerSubject subject() {
        return subject;
    }

    Repository repository() {
        return repository;
    }
}
