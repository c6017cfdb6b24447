package io.revtree.internal.workflow.ledger;

import io.revtree.ConfigView;
import io.revtree.FaultKind;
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
import io.revtree.internal.proto.schema.SchemaBody;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.store.BlobId;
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

/** The records of one reconciler in the store: its side branch and its lease. Thread-safe. */
public final class Ledger {

    /** Function that makes the public view of a commit, which is a class of a higher package. */
    @FunctionalInterface
    public interface Views {
        ConfigView of(CommitObject commit, Tree tree, @Nullable ReadHooks hooks);
    }

    /** Source of the second parents that merges with a deadline lack, which a higher package records. */
    @FunctionalInterface
    public interface Merges {
        /** Returns the merged commits by the commits that have brought them. */
        Map<BlobId, BlobId> read();
    }

    private static final int STATES_KEPT = 3;

    private final Repository repository;
    private final Branches branches;
    private final Views views;
    private final Merges merges;
    private final String name;
    private final String pattern;
    private final String branchName;
    private final SideBranch<Records> side;

    /** The options of this instance, for records that it creates again. */
    private volatile RolloutPolicy policy = RolloutPolicy.STORED;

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
            Merges merges,
            String name,
            String pattern,
            String branch) {
        this.repository = repository;
        this.branches = branches;
        this.views = views;
        this.merges = merges;
        this.name = name;
        this.pattern = pattern;
        this.branchName = branch;
        this.side = sideBranch(repository, name);
    }

    static SideBranch<Records> sideBranch(Repository repository, String name) {
        return new SideBranch<>(
                repository,
                SideRefs.RECONCILER + name,
                Header.getDefaultInstance(),
                Records::new,
                (records, tree) -> records.toTree(),
                records -> records.hasWaves() ? List.of(SchemaBody.ROLLOUTS) : List.of());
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
        register(null);
    }

    /** Does the same for an instance that starts, and stores its options. */
    void register(@Nullable RolloutPolicy given) {
        policy = Objects.requireNonNullElse(given, policy);
        Records stored = side.read();
        long number = stored == null ? 0 : stored.header().getLease();
        if (lease().read() == null) {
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
        commit(records -> {
            boolean isNew = !records.isRegistered();
            if (isNew) {
                records.header().setPattern(pattern).setBranch(branchName).setCollected(repository.now());
            }
            checkIsOwn(records);
            if (isNew || given != null) {
                policy.storeIn(name, records);
            }
        });
    }

    private void checkIsOwn(Records records) {
        Header.Builder header = records.header();
        if (!records.isRegistered()) {
            throw forgotten();
        }
        if (!isFor(records)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    "the reconciler " + name + " has the pattern " + header.getPattern() + " on the branch "
                            + header.getBranch() + ", not " + pattern + " on " + branchName
                            + "; choose another name, or delete its records with revtree reconcile --forget " + name);
        }
    }

    private ReconcilerException forgotten() {
        return new ReconcilerException(FaultKind.NOT_FOUND, "the reconciler " + name + " was forgotten");
    }

    /** Registers a callback for signs that the branch or the records have changed. It must be quick. */
    public Registration onChange(Runnable callback) {
        Branch branch = branches.open(branchName);
        var ofRecords =
                repository.store().watchRefs(HeadRef.PREFIX + SideRefs.RECONCILER + name, hint -> callback.run());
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
    public Agenda edit(boolean savesCursor, Consumer<LedgerEdit> edits) {
        repository.checkOpen();
        BranchHead fresh = refresh();
        AtomicReference<@Nullable HeadComparison> last = new AtomicReference<>();
        AtomicReference<@Nullable Holds> holds = new AtomicReference<>();
        Records committed = side.commitIfExists(
                records -> {
                    checkIsOwn(records);
                    if (savesCursor) {
                        records.saveCursor();
                    }
                    HeadComparison comparison = compare(records, fresh);
                    LedgerEdit edit = new LedgerEdit(this, records, comparison);
                    edits.accept(edit);
                    holds.set(edit.holds());
                    last.set(comparison);
                    return records;
                },
                () -> Objects.requireNonNull(last.get()).resealer().hasSealed());
        if (committed == null) {
            throw forgotten();
        }
        return new Agenda(committed, Objects.requireNonNull(last.get()).head(), Objects.requireNonNull(holds.get()));
    }

    /** Returns whether an {@link #edit} would find and save nothing new since an agenda. It reads two refs, and never writes. */
    public boolean isSettled(Agenda agenda, boolean savesCursor) {
        BlobId head = agenda.head().commit().id();
        boolean isSaved = agenda.records().header().getCursor().getCommit().equals(RecordIds.bytes(head));
        if ((savesCursor && !isSaved)
                || agenda.records().header().getIncomplete()
                || !agenda.holds().isValidAt(clock().instant())
                || !refresh().commit().id().equals(head)) {
            return false;
        }
        Records stored = side.read();
        return stored != null && stored.storedId().equals(agenda.records().storedId());
    }

    /** Edits the records without a look at the branch, which may be gone. */
    void commit(Consumer<Records> edits) {
        Records unused = side.commit(records -> {
            edits.accept(records);
            return records;
        });
    }

    /** Reads the head of the branch from the store. */
    BranchHead refresh() {
        return branches.open(branchName).refresh();
    }

    /** Moves the cursor of records to a head, or to a newer one if the records are ahead of it. */
    HeadComparison compare(Records records, BranchHead head) {
        CommitState state = stateOf(head);
        if (records.header().hasCursor() && !state.continues(records.header().getCursor())) {
            state = stateOf(refresh());
        }
        HeadComparison comparison = new HeadComparison(repository, records, state, merges);
        comparison.run(recent::get);
        comparison.stages().follow();
        return comparison;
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

    boolean isFor(Records records) {
        return records.header().getPattern().equals(pattern)
                && records.header().getBranch().equals(branchName);
    }

    String branch() {
        return branchName;
    }

    Repository repository() {
        return repository;
    }

    Views views() {
        return views;
    }
}
