package io.revtree.internal.workflow.deadline;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.TransactionId;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.ProgramSchema;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.ledger.Ledgers;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.status.Deadline;
import io.revtree.store.BlobId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records each commit with a deadline before it goes out, and hands it to the keeper. Thread-safe. */
final class Recorder implements DeadlineGuard {

    private static final int SUBJECT_CHARS_MAX = 200;

    private final Repository repository;
    private final HistoryIndex history;
    private final DeadlineRecords records;
    private final Countdowns countdowns;
    private final Keeper keeper;
    private final Ledgers ledgers;

    /** The commits with deadlines that are under way. Other commits can build on their drafts before these have records. */
    private final Set<TransactionId> underWay = ConcurrentHashMap.newKeySet();

    Recorder(
            Repository repository,
            HistoryIndex history,
            DeadlineRecords records,
            Countdowns countdowns,
            Keeper keeper,
            Ledgers ledgers) {
        this.repository = repository;
        this.history = history;
        this.records = records;
        this.countdowns = countdowns;
        this.keeper = keeper;
        this.ledgers = ledgers;
    }

    @Override
    public BranchUpdate admit(Branch branch, CommitInfo info, BranchHead head, BranchUpdate update) {
        checkDeadline(branch, info);
        return admitted(branch, info, head, update);
    }

    private BranchUpdate admitted(Branch branch, CommitInfo info, BranchHead head, BranchUpdate update) {
        BranchUpdate single = withOneParent(branch, info, head, update);
        Deadline deadline = Objects.requireNonNull(info.deadline());
        String reconciler = deadline.reconciler();
        if (reconciler != null) {
            ledgers.admitDeadline(reconciler, deadline.within(), branch, head, single.tree());
        }
        return single;
    }

    @Override
    public Draft commit(Branch branch, CommitInfo info, CommitAttempt attempt, Function<CommitAttempt, Draft> commit) {
        checkDeadline(branch, info);
        underWay.add(info.transaction());
        try {
            return commit.apply(new Recorded(branch, info, attempt));
        } finally {
            underWay.remove(info.transaction());
        }
    }

    private void checkDeadline(Branch branch, CommitInfo info) {
        if (repository.reloadFormatVersion() == StoreMeta.VERSION_FIRST) {
            throw new UnreadableTreeException(
                    "a commit with a deadline needs format version 2, and the tree has version 1; run revtree upgrade first");
        }
        String reconciler = Objects.requireNonNull(info.deadline()).reconciler();
        if (reconciler != null) {
            ledgers.checkWorksOn(reconciler, branch.name());
        }
    }

    /** Returns a merge as a commit with one parent, so that the merged commits count as merged only once it is confirmed. */
    private BranchUpdate withOneParent(Branch branch, CommitInfo info, BranchHead head, BranchUpdate update) {
        ProgramSchema program = repository.programSchema();
        BlobId schema = head.commit().schema();
        if (update instanceof BranchUpdate.Upgrade
                || !program.next(update.schemaOr(schema)).equals(program.next(schema))) {
            throw new DeadlineException(
                    FaultKind.INVALID,
                    "this commit changes the schema of branch '" + branch.name()
                            + "', which cannot be rolled back; change the schema first, without a deadline");
        }
        CommitObject merged = update.secondParent();
        if (merged == null) {
            return update;
        }
        if (!update.tree().hash().id().equals(head.tree().id())) {
            refuseOverlap(branch, head, merged);
        }
        info.sealing().noteOrigin(merged.id());
        return new BranchUpdate.Change(update.tree());
    }

    /** Refuses to merge commits that a waiting merge has brought. Confirming one merge would count those of the other as merged. */
    private void refuseOverlap(Branch branch, BranchHead head, CommitObject merged) {
        List<CommitObject> waiting = waitingMerges(branch, head, merged);
        if (!waiting.isEmpty()) {
            throw new DeadlineException(
                    FaultKind.CONFLICT,
                    "commit " + waiting.get(0).id()
                            + " has merged a part of this, and is not confirmed; confirm it or roll it back first");
        }
    }

    @Override
    public List<CommitObject> waitingMerges(Branch branch, BranchHead head, CommitObject merged) {
        if (!records.holdsAMerge()) {
            return List.of(); // so that damaged records stop no ordinary merge
        }
        Commits commits = repository.commits().with(branch.unpublished());
        return undecided(branch, commits, head.commit())
                .filter(entry -> !entry.getMerged().isEmpty()
                        && commits.descendsFrom(merged, commits.read(RecordIds.id(entry.getMerged()))))
                .map(entry -> commits.read(RecordIds.id(entry.getCommit())))
                .toList();
    }

    @Override
    public List<CommitObject> undecided(Branch branch, CommitObject head) {
        Commits commits = repository.commits().with(branch.unpublished());
        return undecided(branch, commits, head)
                .map(entry -> commits.read(RecordIds.id(entry.getCommit())))
                .toList();
    }

    @Override
    public Guard.Rollbacks possibleRollbacks(Branch branch, BranchHead head, BlobId schema) {
        return (change, protect, readable) -> new PossibleRollbacks(repository, history, branch, head, schema)
                .check(change, undecidedWithDrafts(branch, head.commit()), protect, readable);
    }

    @Override
    public void admitResealing(
            Branch branch, BranchHead head, BranchUpdate update, Sealing sealing, Tree sealed, BlobId schema) {
        if (underWay.isEmpty() && !records.holdsAny()) {
            return; // so that damaged records stop no ordinary write
        }
        // A merge confirms some commits, and others are inherited from the branch on which they would be rolled back.
        Set<BlobId> safe = new HashSet<>();
        CommitObject merged = update.secondParent();
        if (merged != null) {
            waitingMerges(branch, head, merged).forEach(commit -> safe.add(commit.id()));
        }
        records.read().stream()
                .filter(entry ->
                        DeadlineRecords.isUndecided(entry) && !entry.getBranch().equals(branch.name()))
                .forEach(entry -> safe.add(RecordIds.id(entry.getCommit())));
        List<CommitObject> origins = merged != null
                ? List.of(merged)
                : sealing.origins().stream()
                        .map(repository.commits()::find)
                        .filter(Objects::nonNull)
                        .toList();
        undecidedWithDrafts(branch, head.commit()).stream()
                .filter(commit -> !safe.contains(commit.id()))
                .sorted(Comparator.comparingLong(CommitObject::sequence))
                .forEach(
                        new ResealingWrite(repository, history, branch, head, update, sealing, origins, sealed, schema)
                                ::check);
    }

    /** The drafts are read first, so that one which is published meanwhile is found by its record. */
    private List<CommitObject> undecidedWithDrafts(Branch branch, CommitObject head) {
        Map<BlobId, CommitObject> all = new HashMap<>(branch.unpublished());
        all.values().removeIf(draft -> !underWay.contains(draft.transaction()) || draft.sequence() > head.sequence());
        undecided(branch, head).forEach(commit -> all.put(commit.id(), commit));
        return List.copyOf(all.values());
    }

    private Stream<Entry> undecided(Branch branch, Commits commits, CommitObject head) {
        return records.read().stream().filter(DeadlineRecords::isUndecided).filter(entry -> {
            try {
                return DeadlineRecords.announced(entry).isOn(commits, head);
            } catch (CorruptObjectException e) {
                if (entry.getBranch().equals(branch.name())) {
                    throw e;
                }
                return false; // damage on another branch stops no work on this one
            }
        });
    }

    @Override
    public NavigableMap<Long, Long> rollbacks(String branch, CommitObject head) {
        NavigableMap<Long, Long> rollbacks = new TreeMap<>();
        for (Entry entry : records.read()) {
            boolean isRolledBack = entry.getState() == Entry.State.TAKEN_BACK;
            boolean isOpen =
                    DeadlineRecords.isUndecided(entry) || (isRolledBack && entry.getResultSequence() > head.sequence());
            if (entry.getBranch().equals(branch)
                    && (isOpen || (isRolledBack && !rollbacks.isEmpty()))
                    && DeadlineRecords.announced(entry).isOn(repository.commits(), head)) {
                rollbacks.put(entry.getSequence(), isOpen ? UNDECIDED : entry.getResultSequence());
            }
        }
        return rollbacks;
    }

    /** An attempt that is recorded anew on each head. */
    private final class Recorded implements CommitAttempt {
        private final Branch branch;
        private final CommitInfo info;
        private final CommitAttempt attempt;

        /** The commit that the newest draft has merged. */
        private volatile @Nullable CommitObject merged;

        private final AtomicInteger attempts = new AtomicInteger();

        Recorded(Branch branch, CommitInfo info, CommitAttempt attempt) {
            this.branch = branch;
            this.info = info;
            this.attempt = attempt;
        }

        @Override
        public BranchUpdate onto(BranchHead head) {
            BranchUpdate update = attempt.onto(head);
            merged = update.secondParent();
            // Planning the waves of a fleet takes long enough to lose the next race too.
            return attempts.get() == 0
                    ? admitted(branch, info, head, update)
                    : withOneParent(branch, info, head, update);
        }

        @Override
        public @Nullable CommitObject madeOn() {
            return attempt.madeOn();
        }

        @Override
        public Consumer<Draft> announcer() {
            Consumer<Draft> inner = attempt.announcer();
            return inner == null ? this::record : inner.andThen(this::record);
        }

        private void record(Draft draft) {
            Deadline deadline = Objects.requireNonNull(info.deadline());
            CommitObject commit = draft.next().commit();
            CommitObject second = merged;

            Entry.Builder next = Entry.newBuilder()
                    .setTransaction(info.transaction().toString())
                    .setAttempt(attempts.incrementAndGet())
                    .setBranch(branch.name())
                    .setHead(RecordIds.bytes(draft.base().commit().id()))
                    .setBirth(draft.base().birth())
                    .setCommit(RecordIds.bytes(commit.id()))
                    .setSequence(commit.sequence())
                    .setAuthor(commit.author())
                    .setSubject(DeadlineRecords.line(commit.message(), SUBJECT_CHARS_MAX))
                    .setTime(repository.now())
                    .setWithin(TimeUnit.MICROSECONDS.convert(deadline.within()))
                    .setReconciler(Objects.requireNonNullElse(deadline.reconciler(), ""));
            if (second != null) {
                next.setMerged(RecordIds.bytes(second.id()));
            }
            Entry written = next.build();

            records.put(written);
            // From here on, the commit may land even if this thread never hears of it.
            keeper.adopt(written.getTransaction());
            records.hold(written, draft.base().commit(), second);
        }

        @Override
        public void landed(BranchHead before, BranchHead after) {
            countdowns.landed(info.transaction().toString());
            attempt.landed(before, after);
        }
    }
}
