package io.revtree.internal.workflow.reconciler.edit;

import com.google.protobuf.ByteString;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.call.CallEnding;
import io.revtree.internal.workflow.reconciler.settings.StoredSettings;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.AgentTable;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of an agent's {@link AgentStatement}, which names the last call that it has received, with the records of its target. It only
 * reads.
 *
 * <p>Suppose the ledger's last call for a host has the number 7. An agent that names call 7 agrees. One that names call 5 has missed a call, as
 * after its host was restored from a backup, so its target has drifted. One that names call 9 knows more than the ledger, as after the tree was
 * restored, so its target is disputed. The check also notices a changed file or command, and two agents for one target.
 */
public final class StatementCheck {
    private static final int COMMIT_BYTES = 8;

    /**
     * A verdict that the records do not have yet.
     *
     * @param lastCall the number of the target's last result. After a further call, the statement may be out of date
     */
    public record Finding(String path, AgentStatement statement, boolean hasSecondAgent, long lastCall) {}

    private final Repository repository;
    private final LedgerRecords records;

    public StatementCheck(Repository repository, LedgerRecords records) {
        this.repository = repository;
        this.records = records;
    }

    /** Returns the part of a commit's id that a result keeps. */
    static ByteString shortened(String commit) {
        return ByteString.fromHex(commit.substring(0, 2 * COMMIT_BYTES));
    }

    /** Returns null if the records need no edit for a statement. */
    public @Nullable Finding of(String path, AgentStatement statement, boolean hasSecondAgent) {
        return newVerdict(path, statement, hasSecondAgent) == null
                ? null
                : new Finding(path, statement, hasSecondAgent, lastCall(path));
    }

    long lastCall(String path) {
        CallResult last = records.result(path);
        return last == null ? 0 : last.agentCall().number();
    }

    /** Returns the verdict on a statement if the records lack it; otherwise null. */
    @Nullable
    AgentVerdict newVerdict(String path, AgentStatement statement, boolean hasSecondAgent) {
        TargetState row = records.state(path);
        CallResult last = records.result(path);
        boolean isTarget = last != null || !row.isApplied();
        if (!isTarget || !heedsStatements(path)) {
            return null;
        }
        AgentVerdict verdict = ofCall(path, statement, last);
        if (verdict == AgentVerdict.UNKNOWN_CALL) {
            return verdict;
        }
        verdict = hasSecondAgent
                ? AgentVerdict.TWO_AGENTS
                : Objects.requireNonNullElse(ofEffects(path, statement), verdict);
        if (row.isDrifted()) {
            return replacesDrift(AgentVerdict.storedFor(row), verdict, statement) ? verdict : null;
        }
        // Drift is no news for a target that needs a call in any case.
        boolean needsCall = row.device().isUncertain() || last == null;
        return verdict == AgentVerdict.AGREES || needsCall ? null : verdict;
    }

    /**
     * A stored drift is replaced only by a graver verdict, or two agents would undo each other's verdicts with each request. The exception is an
     * agent whose file or command has been put right. Only the agent of a single target can show that, by naming its call.
     */
    private static boolean replacesDrift(AgentVerdict stored, AgentVerdict verdict, AgentStatement statement) {
        boolean isPutRight = stored.canEndWithoutCall()
                && verdict == AgentVerdict.AGREES
                && statement.namesCall()
                && !statement.servesPattern();
        return isPutRight || verdict.compareTo(stored) > 0;
    }

    /**
     * Returns whether statements count for a target. They do not while a call is running, which may still be on its way to the agent; nor while
     * the target is disputed already; nor from an operator's retry until an agent has reported a later call.
     */
    boolean heedsStatements(String path) {
        TargetState row = records.pending(path);
        if (row == null) {
            return true;
        }
        long retriedAfter = records.agents().callFacts(path).retriedAfter();
        CallResult last = records.result(path);
        // A report normally clears retriedAfter, but one that a server of release 0.4 has taken does not.
        boolean hasLaterReport = last != null
                && last.agentCall().number() > retriedAfter
                && last.agentCall().ending() != CallEnding.UNREPORTED;
        return !row.isRunning() && !row.isDisputed() && (retriedAfter == 0 || hasLaterReport);
    }

    /** Returns a verdict if the agent does more or less with a call than that of the last call did: write a file, run a program. */
    private @Nullable AgentVerdict ofEffects(String path, AgentStatement statement) {
        AgentTable.CallFacts known = records.agents().callFacts(path);
        AgentVerdict loss = lostEffect(known, statement);
        return (loss == null && known.effects() != 0 && (statement.effects() & ~known.effects()) != 0)
                ? AgentVerdict.GAINED_EFFECT
                : loss;
    }

    /** Returns that verdict only if it does less. */
    static @Nullable AgentVerdict lostEffect(AgentTable.CallFacts known, AgentStatement statement) {
        int lost = statement.effects() == 0 ? 0 : (known.effects() & ~statement.effects());
        if (lost == 0) {
            return null;
        }
        return lost == AgentStatement.WRITES_FILE ? AgentVerdict.NO_FILE : AgentVerdict.NO_PROGRAM;
    }

    /** Compares the call that an agent names with the last recorded one. */
    private AgentVerdict ofCall(String path, AgentStatement statement, @Nullable CallResult last) {
        AgentTable.CallFacts facts = records.agents().callFacts(path);
        if (!statement.namesCall()) {
            // An agent may forget its call when it restarts. That shows a new host only if its memory or its file
            // should have lasted.
            return statement.hasChangedFile() || (statement.isLasting() && facts.isLasting())
                    ? AgentVerdict.MISSED_CALL
                    : AgentVerdict.AGREES;
        } else if (last == null) {
            return mayHaveMade(statement.number(), facts) ? AgentVerdict.AGREES : AgentVerdict.UNKNOWN_CALL;
        }
        CallResult.AgentCall recorded = last.agentCall();
        if (statement.number() > recorded.number()) {
            // The ledger may have made that call, and dropped it without a result.
            return statement.number() <= facts.unrecordedUpTo() ? AgentVerdict.AGREES : AgentVerdict.UNKNOWN_CALL;
        } else if (statement.number() == recorded.number()) {
            // A restored tree gives the same numbers out again, for other commits.
            if (!shortened(statement.commit()).startsWith(recorded.commit())) {
                return AgentVerdict.UNKNOWN_CALL;
            }
            return statement.hasChangedFile() ? AgentVerdict.CHANGED_FILE : AgentVerdict.AGREES;
        }
        // The agent names an older call. The newer one may never have arrived, or have gone to another agent of the
        // pattern.
        if (recorded.ending() == CallEnding.UNREPORTED || statement.servesPattern()) {
            return AgentVerdict.AGREES;
        }
        return hasCommit(statement.commit()) ? AgentVerdict.MISSED_CALL : AgentVerdict.UNKNOWN_CALL;
    }

    /** Returns whether this ledger may have made a call for a path without a result, as before the path's node was removed and added again. */
    private boolean mayHaveMade(long number, AgentTable.CallFacts facts) {
        // The numbers of calls begin at the time of the registration. Lower ones can only be those of a forgotten
        // reconciler with this name.
        StoredSettings.ForAgents agents = records.settings().requireAgents();
        long lowest = agents.hasPredecessor() ? 0 : agents.since();
        // Release 0.4 has stored no upper bound for each target.
        long highest = facts.unrecordedUpTo() == 0 ? records.counter().lastCall() : facts.unrecordedUpTo();
        return number > lowest && number <= highest;
    }

    private boolean hasCommit(String commit) {
        try {
            var _ = repository.commits().read(RecordIds.id(ByteString.fromHex(commit)));
            return true;
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return false;
        }
    }
}
