package io.revtree.internal.workflow.reconciler.ledger;

import com.google.protobuf.ByteString;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.Ending;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.Sighting;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The comparison of an agent's statement with the records of its target; docs/design/ledger.md has the cases. It only reads. */
public final class StatementCheck {
    private static final int COMMIT_BYTES = 8;

    /** The relation of a host to the records, from the mildest to the gravest. */
    enum Verdict {
        AGREES(""),
        NO_FILE(
                "the agent was restarted without its --out, and gets no calls; correct its command, or accept that with revtree retry NAME PATH"),
        NO_PROGRAM(
                "the agent was restarted without its program, and gets no calls; correct its command, or accept that with revtree retry NAME PATH"),
        GAINED_EFFECT("the agent has gained an --out or a program since its last call; revtree retry repeats the call"),
        CHANGED_FILE(
                "the agent's file has changed since its last call, in content, group or mode, or the agent runs another command; revtree retry repeats the call"),
        MISSED_CALL(
                "the agent lacks the last call: its host was restored or reinstalled, it has another --out, or two agents serve this target; revtree retry sends the state again"),
        TWO_AGENTS(
                "two agents serve this target, and each call reaches only one; stop the other, and run revtree retry"),
        UNKNOWN_CALL(
                "held, since the agent has had a call that this tree does not know, as after a restore or with a wrong store; if the tree is right, run revtree retry, after a restore also for the reconcilers with drivers");

        final String text;

        Verdict(String text) {
            this.text = text;
        }

        static Verdict shownBy(TargetState row) {
            return Stream.of(values())
                    .filter(each -> each.text.equals(row.trouble().error()))
                    .findAny()
                    .orElse(AGREES);
        }
    }

    /**
     * A verdict that the records do not have yet.
     *
     * @param lastCall the number of the target's last result. After a further call, the statement may be out of date
     */
    public record Finding(String path, AgentStatement statement, boolean hasTwin, long lastCall) {}

    private final Repository repository;
    private final LedgerRecords records;

    StatementCheck(Repository repository, LedgerRecords records) {
        this.repository = repository;
        this.records = records;
    }

    /** Returns the part of a commit's id that a result keeps. */
    static ByteString shortened(String commit) {
        return ByteString.fromHex(commit.substring(0, 2 * COMMIT_BYTES));
    }

    @Nullable
    Finding of(String path, AgentStatement statement, boolean hasTwin) {
        return news(path, statement, hasTwin) == null ? null : new Finding(path, statement, hasTwin, lastCall(path));
    }

    long lastCall(String path) {
        Result last = records.result(path);
        return last == null ? 0 : last.getNumber();
    }

    /** Returns the verdict if it changes the state of a target; otherwise null. An open call may be on its way to the agent. */
    @Nullable
    Verdict news(String path, AgentStatement statement, boolean hasTwin) {
        TargetState row = records.state(path);
        Result last = records.result(path);
        if (!isDisputable(path) || (row.isApplied() && last == null)) {
            return null;
        }
        Verdict verdict = ofCall(path, statement, last);
        if (verdict == Verdict.UNKNOWN_CALL) {
            return verdict;
        }
        verdict = hasTwin ? Verdict.TWO_AGENTS : Objects.requireNonNullElse(ofEffects(path, statement), verdict);
        if (!row.isDrifted()) {
            return verdict == Verdict.AGREES || row.device().isUncertain() || last == null ? null : verdict;
        }
        // Only a file or a command can mend without a call.
        // Two agents would otherwise undo each other's verdicts with each request.
        Verdict shown = Verdict.shownBy(row);
        boolean isMended = shown != Verdict.AGREES
                && shown.compareTo(Verdict.MISSED_CALL) < 0
                && verdict == Verdict.AGREES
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
        long retried = records.sightings().row(path).getRetried();
        Result last = records.result(path);
        // A server of release 0.4 takes reports without clearing the number.
        boolean isRetried =
                retried != 0 && (last == null || last.getNumber() <= retried || last.getEnding() == Ending.UNREPORTED);
        return !row.isRunning() && !row.isDisputed() && !isRetried;
    }

    private @Nullable Verdict ofEffects(String path, AgentStatement statement) {
        Sighting known = records.sightings().row(path);
        Verdict loss = lostEffect(known, statement);
        return (loss == null && known.getEffects() != 0 && (statement.effects() & ~known.getEffects()) != 0)
                ? Verdict.GAINED_EFFECT
                : loss;
    }

    /** Returns the verdict on an agent that does less with a call than that of the last one; otherwise null. */
    static @Nullable Verdict lostEffect(Sighting known, AgentStatement statement) {
        int lost = statement.effects() == 0 ? 0 : (known.getEffects() & ~statement.effects());
        if (lost == 0) {
            return null;
        }
        return lost == AgentStatement.WRITES_FILE ? Verdict.NO_FILE : Verdict.NO_PROGRAM;
    }

    private Verdict ofCall(String path, AgentStatement statement, @Nullable Result last) {
        long number = statement.number();
        Sighting sighting = records.sightings().row(path);
        if (number == 0) {
            return statement.hasChangedFile() || (statement.isLasting() && sighting.getIsLasting())
                    ? Verdict.MISSED_CALL
                    : Verdict.AGREES;
        }
        if (last == null) {
            // Release 0.4 adds a target without a sighting.
            long highest = sighting.getUnrecorded() == 0 ? records.header().getCall() : sighting.getUnrecorded();
            long lowest = records.header().getHasPredecessor()
                    ? 0
                    : records.header().getAgents().getRegistered();
            return number > lowest && number <= highest ? Verdict.AGREES : Verdict.UNKNOWN_CALL;
        }
        if (number > last.getNumber()) {
            return number <= sighting.getUnrecorded() ? Verdict.AGREES : Verdict.UNKNOWN_CALL;
        }
        if (number == last.getNumber()) {
            if (!shortened(statement.commit()).startsWith(last.getCommit())) {
                return Verdict.UNKNOWN_CALL;
            }
            return statement.hasChangedFile() ? Verdict.CHANGED_FILE : Verdict.AGREES;
        }
        // The later call may never have arrived, or have gone to another agent of the pattern.
        if (last.getEnding() == Ending.UNREPORTED || !statement.path().isEmpty()) {
            return Verdict.AGREES;
        }
        return hasCommit(statement.commit()) ? Verdict.MISSED_CALL : Verdict.UNKNOWN_CALL;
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
