package io.revtree.internal.workflow.reconciler.edit;

import com.google.protobuf.ByteString;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.repository.Repository;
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

/** The comparison of an {@link AgentStatement} with the records of its target, which shows whether the host has had other calls than the
 * ledger knows: the host or the tree may have been restored from a backup. docs/design/ledger.md has the cases. It only reads. */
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
        return news(path, statement, hasSecondAgent) == null
                ? null
                : new Finding(path, statement, hasSecondAgent, lastCall(path));
    }

    long lastCall(String path) {
        CallResult last = records.result(path);
        return last == null ? 0 : last.agentCall().number();
    }

    /** Returns the verdict if it changes the state of a target; otherwise null. An open call may be on its way to the agent. */
    @Nullable
    AgentVerdict news(String path, AgentStatement statement, boolean hasSecondAgent) {
        TargetState row = records.state(path);
        CallResult last = records.result(path);
        if (!isDisputable(path) || (row.isApplied() && last == null)) {
            return null;
        }
        AgentVerdict verdict = ofCall(path, statement, last);
        if (verdict == AgentVerdict.UNKNOWN_CALL) {
            return verdict;
        }
        verdict = hasSecondAgent
                ? AgentVerdict.TWO_AGENTS
                : Objects.requireNonNullElse(ofEffects(path, statement), verdict);
        if (!row.isDrifted()) {
            return verdict == AgentVerdict.AGREES || row.device().isUncertain() || last == null ? null : verdict;
        }
        // A drift is replaced only by a graver verdict, or two agents would undo each other's verdicts with each
        // request.
        AgentVerdict shown = AgentVerdict.storedFor(row);
        boolean isMended = shown.canEndWithoutCall()
                && verdict == AgentVerdict.AGREES
                && statement.number() != 0
                && statement.path().isEmpty();
        return isMended || verdict.compareTo(shown) > 0 ? verdict : null;
    }

    /** Returns false for a target that is running or disputed, or whose next call an operator has asked for. */
    boolean isDisputable(String path) {
        TargetState row = records.pending(path);
        if (row == null) {
            return true;
        }
        long retried = records.agents().callFacts(path).retriedAfter();
        CallResult last = records.result(path);
        // A server of release 0.4 takes reports without clearing the number.
        boolean isRetried = retried != 0
                && (last == null
                        || last.agentCall().number() <= retried
                        || last.agentCall().ending() == CallEnding.UNREPORTED);
        return !row.isRunning() && !row.isDisputed() && !isRetried;
    }

    private @Nullable AgentVerdict ofEffects(String path, AgentStatement statement) {
        AgentTable.CallFacts known = records.agents().callFacts(path);
        AgentVerdict loss = lostEffect(known, statement);
        return (loss == null && known.effects() != 0 && (statement.effects() & ~known.effects()) != 0)
                ? AgentVerdict.GAINED_EFFECT
                : loss;
    }

    /** Returns the verdict on an agent that does less with a call than that of the last one; otherwise null. */
    static @Nullable AgentVerdict lostEffect(AgentTable.CallFacts known, AgentStatement statement) {
        int lost = statement.effects() == 0 ? 0 : (known.effects() & ~statement.effects());
        if (lost == 0) {
            return null;
        }
        return lost == AgentStatement.WRITES_FILE ? AgentVerdict.NO_FILE : AgentVerdict.NO_PROGRAM;
    }

    private AgentVerdict ofCall(String path, AgentStatement statement, @Nullable CallResult last) {
        long number = statement.number();
        AgentTable.CallFacts facts = records.agents().callFacts(path);
        if (number == 0) {
            return statement.hasChangedFile() || (statement.isLasting() && facts.isLasting())
                    ? AgentVerdict.MISSED_CALL
                    : AgentVerdict.AGREES;
        }
        if (last == null) {
            // Release 0.4 adds a target without these facts.
            long highest = facts.unrecordedUpTo() == 0 ? records.counter().lastCall() : facts.unrecordedUpTo();
            StoredSettings.ForAgents agents = records.settings().requireAgents();
            long lowest = agents.hasPredecessor() ? 0 : agents.since();
            return number > lowest && number <= highest ? AgentVerdict.AGREES : AgentVerdict.UNKNOWN_CALL;
        }
        if (number > last.agentCall().number()) {
            return number <= facts.unrecordedUpTo() ? AgentVerdict.AGREES : AgentVerdict.UNKNOWN_CALL;
        }
        if (number == last.agentCall().number()) {
            if (!shortened(statement.commit()).startsWith(last.agentCall().commit())) {
                return AgentVerdict.UNKNOWN_CALL;
            }
            return statement.hasChangedFile() ? AgentVerdict.CHANGED_FILE : AgentVerdict.AGREES;
        }
        // The later call may never have arrived, or have gone to another agent of the pattern.
        if (last.agentCall().ending() == CallEnding.UNREPORTED
                || !statement.path().isEmpty()) {
            return AgentVerdict.AGREES;
        }
        return hasCommit(statement.commit()) ? AgentVerdict.MISSED_CALL : AgentVerdict.UNKNOWN_CALL;
    }

    private boolean hasCommit(String commit) {
        try {
            var unused = repository.commits().read(RecordIds.id(ByteString.fromHex(commit)));
            return true;
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return false;
        }
    }
}
