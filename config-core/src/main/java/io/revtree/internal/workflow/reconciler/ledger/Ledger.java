package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigView;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.ReconcilerException;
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
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.due.Alarms;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.report.StoredOptions;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.RolloutTables;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records of one reconciler in the store: its side branch and its lease. Thread-safe. */
public final class Ledger {

    /** Function that makes the public view of a commit, which is a class of a higher package. */
    @FunctionalInterface
    public interface Views {
        ConfigView of(CommitObject commit, Tree tree, @Nullable ReadHooks hooks);
    }

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.reconciler.Reconciler.safeguards");

    private static final int STATES_KEPT = 3;

    /** The prefix of the refs of all records. */
    static final String HEADS = HeadRef.PREFIX + SideRefs.RECONCILER;

    private final Repository repository;
    private final Branches branches;
    private final Views views;
    private final MoveHistory.Merges merges;
    private final String name;
    private final LedgerSubject subject;
    private final SideBranch<LedgerRecords> side;

    /** The roll-outs of the last transaction with the id of its result, until the next one takes it. */
    private final AtomicReference<Map.@Nullable Entry<BlobId, RolloutTables>> written = new AtomicReference<>();

    /** The options of this instance, for records that it creates again. */
    private volatile InstanceOptions policy = InstanceOptions.STORED;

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
            Views views,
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
        return new SideBranch<>(
                repository,
                SideRefs.RECONCILER + name,
                Header.getDefaultInstance(),
                LedgerRecords::new,
                (records, tree) -> Alarms.raise(records, repository::now).toTree(),
                LedgerRecords::features);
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
                LedgerRecords unused = sideBranch(repository, other).commitIfExists(records -> {
                    if (!records.hasAgents() && records.header().getPause() != Header.Pause.COPY) {
                        records.markAsCopy(repository.now());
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

    /**
     * Creates the lease and then the records, unless they exist. A copy of a tree has no leases, so records without one are those of a
     * copy: they do not tell what the devices have.
     */
    public void register() {
        register(null, null);
    }

    /** Does the same for an instance that starts, or for an admin who describes agents, and stores the options. */
    void register(@Nullable InstanceOptions given, @Nullable AgentSettings agents) {
        policy = Objects.requireNonNullElse(given, policy);
        LedgerRecords stored = side.read();
        long number = stored == null ? 0 : stored.header().getLease();
        boolean hadLease = lease().read() != null;
        if (!hadLease) {
            if (stored != null) {
                commit(records -> {
                    // The number tells whether another process has done this meanwhile.
                    if (records.isRegistered() && records.header().getLease() == number) {
                        records.markAsCopy(repository.now());
                        records.header().setLease(number + 1);
                    }
                });
            }
            lease().create(number + 1);
        }
        if (subject.hasAgents() && agents == null) {
            return; // a server must not bring back a reconciler that an admin has forgotten
        }
        AtomicReference<@Nullable String> change = new AtomicReference<>();
        AtomicBoolean isNative = new AtomicBoolean();
        commit(records -> {
            boolean isNew = !records.isRegistered();
            StoredOptions before = StoredOptions.of(records.header());
            if (isNew) {
                records.header()
                        .setPattern(subject.pattern())
                        .setBranch(branch())
                        .setHasPredecessor(agents != null && hadLease)
                        .setCollected(repository.now());
            } else {
                subject.checkIsOf(name, records);
            }
            if (agents != null) {
                // A server can begin calls before any holder of the lease has raised their numbers.
                records.header()
                        .setAgents(agents.stored().setRegistered(subject.agentsSince()))
                        .setCall(Math.max(records.header().getCall(), subject.agentsSince()));
            }
            if (isNew || given != null) {
                policy.storeIn(name, records);
            }
            isNative.set(records.header().getNativeForm());
            if (!isNew && given != null) {
                change.compareAndSet(
                        null, StoredOptions.of(records.header(), policy.reads()).changeSince(before));
            }
        });
        if (given != null) {
            // A program reads one form, so a later instance with another option must not change that of this one.
            policy = given.withNativeForm(isNative.get());
        }
        if (change.get() != null) {
            LOG.warn("Reconciler {}: {}", name, change.get());
        }
        if (given != null && given.reads() != null) {
            StartAdvice.log(this, stored, given);
        }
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
        AtomicReference<@Nullable HeadComparison> last = new AtomicReference<>();
        AtomicReference<@Nullable WaveClock> clock = new AtomicReference<>();
        AtomicReference<@Nullable RolloutTables> rolloutState = new AtomicReference<>();
        LedgerRecords committed = side.commitIfExists(
                records -> {
                    subject.checkIsOf(name, records);
                    var earlier = written.getAndSet(null);
                    if (earlier != null && earlier.getKey().equals(records.storedId())) {
                        records.storedRolloutState().takeDecoded(earlier.getValue());
                    }
                    rolloutState.set(records.storedRolloutState());
                    if (savesCursor) {
                        records.saveCursor();
                    }
                    LedgerEdit edit = compare(records, fresh);
                    edits.accept(edit);
                    clock.set(edit.settled());
                    last.set(edit.comparison());
                    return records;
                },
                () -> Objects.requireNonNull(last.get()).resealer().hasSealed());
        if (committed == null) {
            throw LedgerSubject.forgotten(name);
        }
        written.set(Map.entry(committed.storedId(), Objects.requireNonNull(rolloutState.get())));
        return new LedgerSnapshot(committed, Objects.requireNonNull(last.get()).head(), Objects.requireNonNull(clock.get()));
    }

    /** Returns whether an {@link #edit} would find and save nothing new since an agenda. It reads two refs, and never writes. */
    public boolean isSettled(LedgerSnapshot agenda, boolean savesCursor) {
        BlobId head = agenda.head().commit().id();
        boolean isSaved = agenda.records().header().getCursor().getCommit().equals(RecordIds.bytes(head));
        if ((savesCursor && !isSaved)
                || agenda.records().header().getIncomplete()
                || !agenda.clock().isValidAt(clock().instant())
                || !refresh().commit().id().equals(head)) {
            return false;
        }
        LedgerRecords stored = side.read();
        return stored != null && stored.storedId().equals(agenda.records().storedId());
    }

    /** Reads whether the stored policy has waves. */
    public boolean hasWaves() {
        return side.read(stored -> stored != null && stored.hasWaves());
    }

    /** Reads the settings for agents; returns null if the records are gone, or belong to another reconciler now. */
    public @Nullable AgentSettings readAgentSettings() {
        LedgerRecords stored = side.read();
        return stored != null && subject.equals(LedgerSubject.of(stored))
                ? AgentSettings.of(stored.header().getAgents())
                : null;
    }

    /** Compares the statement of an agent with the records of an agenda; returns null if these need no edit. */
    public StatementCheck.@Nullable Finding check(
            LedgerSnapshot agenda, String path, AgentStatement statement, boolean hasTwin) {
        return new StatementCheck(repository, agenda.records()).of(path, statement, hasTwin);
    }

    /** Returns the input of an agent's call once more, without its reads; null if the call is not open, or its commit is gone. */
    public @Nullable AgentAssignment readFetched(String path, long number) {
        return side.<@Nullable AgentAssignment>read(records -> {
            TargetState row = records == null ? TargetState.applied(path) : records.state(path);
            CallState.Fetched fetched =
                    row.call() instanceof CallState.Running open && open.number() == number ? open.fetched() : null;
            if (records == null || fetched == null) {
                return null;
            }
            CommitState state = stateOf(fetched);
            var attempt = new Assignment.Attempt(
                    number, row.trouble().attempts(), false, records.header().getCallsNative());
            CallLimits limits = AgentSettings.of(records.header().getAgents()).limits();
            return state == null
                    ? null
                    : new AgentAssignment(
                            new Assignment(this, state, records.result(path), row, attempt, true),
                            new AgentSettings(fetched.reads(), fetched.readsReferences(), fetched.isSealed(), limits),
                            false);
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
    void commit(Consumer<LedgerRecords> edits) {
        LedgerRecords unused = side.commit(records -> {
            edits.accept(records);
            return records;
        });
    }

    /** Reads the head of the branch from the store. */
    BranchHead refresh() {
        return branches.open(branch()).refresh();
    }

    /** Moves the cursor of records to a head, or to a newer one if the records are ahead of it. */
    LedgerEdit compare(LedgerRecords records, BranchHead head) {
        CommitState state = stateOf(head);
        if (records.header().hasCursor() && !state.continues(records.header().getCursor())) {
            state = stateOf(refresh());
        }
        HeadComparison comparison = new HeadComparison(repository, records, state, merges, branches.deadlines());
        comparison.run(recent::get);
        LedgerEdit edit = new LedgerEdit(this, records, comparison);
        WaveClock unused = edit.settled();
        if (records.hasAgents()) {
            NewReads.repeatCalls(edit, DeclaredReads.of(records.header()));
            edit.useForm(records.header().getNativeForm());
        }
        return edit;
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

    /** Returns the reads of this instance's driver; null if it chooses its own. */
    @Nullable
    DeclaredReads reads() {
        return policy.reads();
    }

    /** Returns whether the program of this instance reads the native form. */
    boolean isNative() {
        return policy.isNative();
    }

    LedgerSubject subject() {
        return subject;
    }

    Repository repository() {
        return repository;
    }

    Views views() {
        return views;
    }
}
