package io.revtree.internal.workflow.deadline;

import io.revtree.ConfigException;
import io.revtree.FaultKind;
import io.revtree.TransactionId;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.deadline.DeadlineProtos.Entry.State;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.internal.workflow.reconciler.ledger.Ledgers;
import io.revtree.internal.workflow.reconciler.report.Progress;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.status.Deadline;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps in the life of a commit that has landed with a deadline. A decision is one transaction on the record. Any process can
 * carry it out, also several at once. Each step returns the record afterwards, or null if it is gone. Thread-safe.
 */
final class Settler {
    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.deadline.Settler");
    private static final int TEXT_CHARS_MAX = 500;

    /** A delay of a rollback that shows that no keeper was running. */
    private static final Duration LATE = Duration.ofSeconds(30);

    private final Repository repository;
    private final HistoryIndex history;
    private final DeadlineRecords records;
    private final Countdowns countdowns;
    private final Branches branches;
    private final Ledgers ledgers;
    private final List<Workflow> others;
    private final Endings endings;

    Settler(
            Repository repository,
            HistoryIndex history,
            DeadlineRecords records,
            Countdowns countdowns,
            Branches branches,
            Ledgers ledgers,
            List<Workflow> others,
            Endings endings) {
        this.repository = repository;
        this.history = history;
        this.records = records;
        this.countdowns = countdowns;
        this.branches = branches;
        this.ledgers = ledgers;
        this.others = others;
        this.endings = endings;
    }

    /** Decides that a commit stays, if it waits, or if its rollback has failed and none can land any more. */
    @Nullable
    Entry confirm(Entry entry, String reason) {
        return decide(
                entry,
                old -> old.getState() == State.WAITING
                        || (old.getState() == State.TAKING_BACK
                                && !old.getProblem().isEmpty()
                                && old.getResultSequence() == 0),
                next -> confirmed(next, reason));
    }

    private static Entry.Builder confirmed(Entry.Builder entry, String reason) {
        return entry.setState(entry.getMerged().isEmpty() ? State.CONFIRMED : State.CONFIRMING)
                .setReason(reason)
                .clearFailedTarget()
                .clearError()
                .clearProblem();
    }

    /** Decides that a commit is rolled back, if it waits. */
    @Nullable
    Entry rollBack(Entry entry, String reason) {
        return decide(
                entry, Settler::waits, next -> next.setState(State.TAKING_BACK).setReason(reason));
    }

    /** Moves the deadline of a commit that waits, unless it is later already. */
    @Nullable
    Entry extend(Entry entry, long withinMicros) {
        return decide(entry, Settler::waits, next -> next.setWithin(Math.max(next.getWithin(), withinMicros)));
    }

    /** Makes the decision that the reconciler or the time calls for, if any. */
    @Nullable
    Entry judge(Entry entry) {
        if (!waits(entry)) {
            return entry;
        }
        if (endings.wasConfirmed(entry)) {
            return confirm(entry, "confirmed before the store lost its newest writes");
        }
        Progress progress = progress(entry);
        String failed = progress == null ? null : progress.failedTarget();
        if (progress != null && failed != null) {
            return decide(
                    entry,
                    Settler::waits,
                    next -> next.setState(State.TAKING_BACK)
                            .setReason(entry.getReconciler()
                                    + (progress.isHalted() ? " halted its roll-out" : " failed permanently"))
                            .setFailedTarget(DeadlineRecords.line(failed, TEXT_CHARS_MAX))
                            .setError(oneLine(Objects.requireNonNullElse(progress.error(), ""))));
        }
        String stragglers =
                progress == null ? "" : DeadlineRecords.line(String.join(", ", progress.stragglers()), TEXT_CHARS_MAX);
        if (progress != null && progress.madeAnyDue() && progress.isApplied()) {
            return decide(
                    entry,
                    Settler::waits,
                    next -> confirmed(
                                    next,
                                    "applied by " + entry.getReconciler()
                                            + (stragglers.isEmpty() ? "" : ", except for absent targets"))
                            .setFailedTarget(stragglers));
        }
        if (countdowns.leftMicros(entry) > 0) {
            return entry;
        }
        String reason = "not confirmed within " + Deadline.text(Duration.of(entry.getWithin(), ChronoUnit.MICROS));
        return decide(
                entry,
                old -> waits(old) && old.getWithin() == entry.getWithin(),
                next -> next.setState(State.TAKING_BACK)
                        .setReason(reason)
                        .setFailedTarget(stragglers)
                        .setError(stragglers.isEmpty() ? "" : "absent or failing"));
    }

    /** Returns null if there is no reconciler to ask. A fault of its records must not hold up the deadline. */
    private @Nullable Progress progress(Entry entry) {
        try {
            return entry.getReconciler().isEmpty() ? null : ledgers.progress(entry.getReconciler(), commit(entry));
        } catch (RuntimeException e) {
            if (isPassing(e)) {
                throw e;
            }
            LOG.debug("The reconciler {} cannot confirm a commit", entry.getReconciler(), e);
            return null;
        }
    }

    /** Carries out the decision of a record, if there is one to carry out. A lasting fault is recorded, and then thrown. */
    @Nullable
    Entry carryOut(Entry entry) {
        RollbackAttempt attempt = null;
        try {
            if (entry.getState() == State.CONFIRMING) {
                return end(entry, State.CONFIRMED, addMerge(entry));
            } else if (entry.getState() != State.TAKING_BACK) {
                return entry;
            }
            CommitObject target = commit(entry);
            Duration delay = Duration.of(countdowns.ageMicros(entry) - entry.getWithin(), ChronoUnit.MICROS);
            attempt =
                    new RollbackAttempt(repository, history, records, branches.open(entry.getBranch()), entry, target);
            // A rollback is never refused for the memory of the request that asks for it.
            CommitObject result = WorkMemory.call(null, attempt::run);
            if (result == null) {
                return decide(
                        entry,
                        old -> old.getState() == State.TAKING_BACK,
                        next -> confirmed(next, "merged again without a deadline")
                                .setState(State.CONFIRMED)
                                .clearResultSequence());
            }
            others.forEach(workflow -> workflow.rolledBack(entry.getBranch(), target, result));
            if (delay.compareTo(LATE) > 0 && entry.getProblem().isEmpty()) {
                warnOfLateRollback(entry, result, delay);
            }
            return end(entry, State.TAKEN_BACK, result);
        } catch (RuntimeException e) {
            if (isPassing(e)) {
                throw e;
            }
            long absentAt = attempt == null ? 0 : attempt.absentAt();
            Entry now = decide(
                    entry,
                    old -> old.getState() == entry.getState(),
                    next -> next.setProblem(oneLine(Objects.requireNonNullElse(e.getMessage(), e.toString())))
                            .setResultSequence(next.getResultSequence() <= absentAt ? 0 : next.getResultSequence()));
            if (now != null && now.getState() == entry.getState()) {
                throw e;
            }
            return now; // another process was quicker
        }
    }

    /**
     * A restored snapshot has the same bytes as a store after an outage, which the commit itself may have caused. So the rollback is not
     * held, and a person must tell the two apart.
     */
    private static void warnOfLateRollback(Entry entry, CommitObject result, Duration delay) {
        LOG.warn(
                "Commit {} by {} was rolled back {} after its deadline. If the store was restored from a snapshot, the commit may have"
                        + " been confirmed since; then run: revtree revert {} --branch {}",
                RecordIds.id(entry.getCommit()),
                entry.getAuthor(),
                Deadline.text(delay.truncatedTo(ChronoUnit.SECONDS)),
                result.id(),
                entry.getBranch());
    }

    /** Lets this root's reads show the commit that ended a record, which another process may have made. A failure is only logged. */
    void followResult(Entry ended) {
        if (ended.getResult().isEmpty()) {
            return;
        }
        try {
            branches.open(ended.getBranch()).refresh();
        } catch (ConfigException | StoreException e) {
            LOG.debug("The head of branch {} cannot be read after a decision", ended.getBranch(), e);
        }
    }

    /**
     * Adds the merge commit, unless the branch has the merged commit already. Returns the merge commit of this confirmation, whichever
     * process added it; null if it needed none.
     */
    private @Nullable CommitObject addMerge(Entry entry) {
        Branch branch = branches.open(entry.getBranch());
        CommitObject merged = repository.commits().read(RecordIds.id(entry.getMerged()));
        CommitInfo info = new CommitInfo(
                TransactionId.random(),
                entry.getAuthor(),
                "merge " + entry.getReason() + ": " + RecordIds.id(entry.getCommit()));
        CommitAttempt merge = head -> {
            Commits commits = repository.commits().with(branch.unpublished());
            return commits.descendsFrom(head.commit(), merged)
                            || !DeadlineRecords.announced(entry).isOn(commits, head.commit())
                    ? new BranchUpdate.Change(head.tree())
                    : new BranchUpdate.DeadlineEnd(head.tree(), merged, findings -> "");
        };
        branch.refresh();
        Draft landed = HookedAttempt.commit(branch, info, merge, null);
        return repository
                .commits()
                .firstParents(landed.next().commit())
                .takeWhile(commit -> commit.sequence() > entry.getSequence())
                .filter(commit -> commit.parents().contains(merged.id())
                        && commit.message().equals(info.message()))
                .findFirst()
                .orElse(null);
    }

    private @Nullable Entry end(Entry entry, State state, @Nullable CommitObject result) {
        return decide(
                entry,
                old -> old.getState() == entry.getState(),
                next -> result == null
                        ? next.setState(state)
                        : next.setState(state)
                                .setResult(RecordIds.bytes(result.id()))
                                .setResultSequence(result.sequence()));
    }

    private @Nullable Entry decide(Entry entry, Predicate<Entry> condition, UnaryOperator<Entry.Builder> change) {
        // The transaction can be tried several times; its last try tells whether this process has ended the record.
        AtomicBoolean ends = new AtomicBoolean();
        Entry after = records.change(entry, old -> {
            Entry next = condition.test(old) ? change.apply(old.toBuilder()).build() : old;
            ends.set(DeadlineRecords.hasEnded(next) && !DeadlineRecords.hasEnded(old));
            return next;
        });
        if (ends.get() && after != null) {
            endings.report(after);
        }
        return after;
    }

    private CommitObject commit(Entry entry) {
        return repository.commits().read(RecordIds.id(entry.getCommit()));
    }

    private static boolean waits(Entry entry) {
        return entry.getState() == State.WAITING;
    }

    /** Returns whether a fault is one of the store or of contention, which the next try may not have. */
    static boolean isPassing(RuntimeException fault) {
        FaultKind kind = FaultKind.of(fault);
        return kind == FaultKind.TRY_AGAIN || kind == FaultKind.OUTCOME_UNKNOWN;
    }

    private static String oneLine(String text) {
        return DeadlineRecords.line(String.join(" ", text.strip().lines().toList()), TEXT_CHARS_MAX);
    }

    /** Refuses a rollback within the function of a transaction on the commit's branch, before it is recorded. */
    void refuseInFunction(Entry entry) {
        branches.refuseInFunction(entry.getBranch(), "a rollback");
    }
}
