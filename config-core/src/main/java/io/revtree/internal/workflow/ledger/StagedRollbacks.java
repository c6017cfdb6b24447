package io.revtree.internal.workflow.ledger;

import com.google.protobuf.ByteString;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.tree.diff.ChangedFields;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.ResealedDigests;
import io.revtree.internal.workflow.due.Step;
import io.revtree.internal.workflow.due.Timeline;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.Stage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The exemption of rollbacks from the waves, which must carry no change that a target has yet to get by a wave. Not thread-safe. */
final class StagedRollbacks {

    private final Records records;
    private final Timeline timeline;
    private final ResealedDigests digests;

    /** The answers of {@link #restoresSkipped} by its two sequences, which most targets of a rollback share. */
    private final Map<List<Long>, Boolean> restoring = new HashMap<>();

    StagedRollbacks(Records records, Timeline timeline, ResealedDigests digests) {
        this.records = records;
        this.timeline = timeline;
        this.digests = digests;
    }

    /** Notes that a rollback has changed a pending target. */
    void follow(Pending.Builder row, String path, Step rollback) {
        if (records.hasWaves()) {
            CommitState safe = safeState(row, path, rollback);
            if (safe != null) {
                row.getStageBuilder().setExemptState(fingerprint(safe, path));
            }
            records.roster().rollouts().stream()
                    .filter(rollout -> rollback.after().commit().rollsBack() <= rollout.getSequence())
                    .forEach(rollout -> leaveIfUndone(rollout, row.getStageBuilder(), path));
        }
    }

    /**
     * Returns the state that needs no wave; null if the target never got the undone commit. For a target that holds another change, the head
     * has that state only when the other change is undone too.
     */
    private @Nullable CommitState safeState(Pending.Builder row, String path, Step rollback) {
        Result last = records.result(path);
        long undone = rollback.after().commit().rollsBack();
        long recorded = last == null ? row.getSince() - 1 : last.getGiven();
        if (Math.max(recorded, row.getStage().getGiven()) < undone) {
            return null;
        }
        long since = last == null || recorded < undone ? row.getSince() : last.getSince();
        CommitState beforeCall = since > 0 && since < undone ? timeline.at(since - 1) : null;
        if (beforeCall != null && restoresSkipped(beforeCall, rollback)) {
            return beforeCall;
        }
        return wasAllowed(row.getStage(), path, last, rollback.before()) ? rollback.after() : timeline.at(undone - 1);
    }

    /** Returns whether a target lacks no other change than rollbacks. Without the history, its first change decides. */
    boolean areAllChanges(Pending row) {
        String path = Records.path(row);
        try {
            CommitState applied = row.getSince() == 0 ? null : timeline.at(row.getSince() - 1);
            if (applied != null) {
                ByteString state = fingerprint(applied, path);
                for (Step rollback : timeline.rollbackStepsAfter(row.getSince() - 1)) {
                    state = state.equals(fingerprint(rollback.before(), path))
                            ? fingerprint(rollback.after(), path)
                            : state;
                }
                return state.equals(fingerprint(timeline.head(), path));
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // as for a missing commit
        }
        return row.getSince() == row.getTakeBack();
    }

    /** Returns whether a rollback restores a value that came after a state. The rollback of a correction restores the mistake. */
    private boolean restoresSkipped(CommitState had, Step rollback) {
        Tree restored = rollback.after().tree();
        return restoring.computeIfAbsent(
                List.of(had.commit().sequence(), rollback.sequence()),
                unknown -> new ChangedFields(had.tree(), restored)
                        .overlaps(new ChangedFields(rollback.before().tree(), restored)));
    }

    /** Returns whether a target has been called with a state, or needs no wave for it. */
    private boolean wasAllowed(Stage stage, String path, @Nullable Result last, CommitState state) {
        ByteString fingerprint = fingerprint(state, path);
        return fingerprint.equals(stage.getExemptState())
                || (stage.getCalled() && fingerprint.equals(stage.getState()))
                || (state.isSameFor(path, last) && (last == null || last.getDroppedCount() == 0));
    }

    /** Returns the fingerprint that a target has at the head if a rollback has restored a state. */
    private ByteString fingerprint(CommitState state, String path) {
        return Stages.fingerprint(read -> digests.of(state, read), digests.of(state, path), records.result(path));
    }

    /** A canary that has lost all of its change neither halts nor proves anything. */
    private void leaveIfUndone(OpenRollout.Builder rollout, Stage.Builder stage, String path) {
        Member member = records.roster().member(rollout.getNumber(), path);
        CommitState before = member == null || member.getSince() == 0 ? null : timeline.at(member.getSince() - 1);
        if (before != null && fingerprint(before, path).equals(fingerprint(timeline.head(), path))) {
            records.roster().put(rollout, path, null);
            if (stage.getRollout() == rollout.getNumber()) {
                Stages.released(stage);
            }
        }
    }
}
