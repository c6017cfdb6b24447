package io.revtree.internal.workflow.ledger;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.rollout.Roster;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.OpenRolloutOrBuilder;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.StageOrBuilder;
import io.revtree.ledger.LedgerProtos.WaveCount;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The places of single targets in the roll-outs, as commits and calls change them. Not thread-safe.
 *
 * <p>A driver gets the newest state, so a permission to call holds for one state only. A <em>fingerprint</em> names that state: the hash of
 * the digests of the target and of all its recorded reads. It needs no history, and is valid again if an edit is undone.
 */
final class Stages {

    private static final int FINGERPRINT_BYTES = 16;

    private final Records records;
    private final Roster roster;
    private final Timeline timeline;
    private final CommitState head;

    Stages(Records records, Timeline timeline) {
        this.records = records;
        this.roster = records.roster();
        this.timeline = timeline;
        this.head = timeline.head();
    }

    ByteString fingerprint(CommitState state, String path) {
        MessageDigest hash = Envelope.newDigest();
        Stream.concat(Stream.of(state.digest(path)), reads(path).sorted().map(read -> state.digest(new Read(read))))
                .forEach(digest -> {
                    hash.update((byte) digest.size());
                    hash.update(digest.asReadOnlyByteBuffer());
                });
        return ByteString.copyFrom(hash.digest(), 0, FINGERPRINT_BYTES);
    }

    private Stream<String> reads(String path) {
        Result last = Objects.requireNonNullElse(records.result(path), Result.getDefaultInstance());
        return Stream.concat(last.getReadsList().stream().map(ReadDigest::getRead), last.getDroppedList().stream());
    }

    /** Brings the stages of all edited targets up to date. {@link Holds} is right only after this. */
    void follow() {
        Set<String> done = new HashSet<>();
        Set<OpenRollout.Builder> outdated = new LinkedHashSet<>();
        for (String path : records.takeEdited()) {
            List<Pending> unit = done.contains(path) ? List.of() : Handovers.connected(records, path);
            unit.stream().skip(1).map(Records::path).forEach(done::add);
            if (!unit.isEmpty() && unit.stream().noneMatch(Pending::hasOpen)) {
                follow(unit);
                roster.rollouts().stream()
                        .filter(rollout -> hasOutdated(rollout, unit.get(0)))
                        .forEach(outdated::add);
            }
        }
        outdated.forEach(this::releaseUncalled);
    }

    private void follow(List<Pending> unit) {
        long number = unit.get(0).getStage().getRollout();
        boolean isExempt =
                unit.stream().allMatch(row -> isAtHead(row, row.getStage().getExemptState()));
        boolean differs = unit.stream()
                .anyMatch(row -> row.getStage().getRollout() != number
                        || !isAtHead(row, row.getStage().getState()));
        boolean isChanged = differs && unit.stream().noneMatch(row -> isMoving(row, differs));
        for (Pending row : unit) {
            Stage.Builder stage = row.getStage().toBuilder()
                    .setExempt(isExempt)
                    .setMoving(isMoving(row, differs))
                    .setChanged(isChanged);
            OpenRollout.Builder rollout = roster.rollout(stage.getRollout());
            boolean isReached = rollout == null || stage.getWave() <= rollout.getWave();
            boolean leaves = (isChanged && isReached) || (isExempt && !stage.getCalled());
            // A failing canary that is edited has failed. Otherwise each further commit would get a new canary.
            if (rollout != null && stage.getAwaited() && stage.getCalled() && (leaves || row.getWaits())) {
                roster.setFailed(rollout, Records.path(row), true);
                stage.clearAwaited();
            }
            records.putStage(row, leaves ? released(stage) : stage);
        }
    }

    private boolean isAtHead(Pending row, ByteString fingerprint) {
        return !fingerprint.isEmpty() && fingerprint.equals(fingerprint(head, Records.path(row)));
    }

    /** Nothing separates the two calls of a move. Once the second has failed, a further change needs a wave again. */
    private boolean isMoving(Pending row, boolean differs) {
        boolean isHandedOver = !row.getMovedFrom().isEmpty() && Handovers.giver(records, row) == null;
        return (row.getVacates() && row.getStage().getMoving())
                || (isHandedOver && (row.getError().isEmpty() || !differs));
    }

    /** Returns whether a read has changed that only this roll-out has revealed. Its uncalled targets may be about to make it too. */
    private boolean hasOutdated(OpenRollout.Builder rollout, Pending row) {
        String path = Records.path(row);
        Result last = isUncalled(rollout, row) || roster.member(rollout.getNumber(), path) == null
                ? null
                : records.result(path);
        return last != null
                && last.getReadsList().stream()
                        .anyMatch(read ->
                                !head.isSame(read) && records.readFrom(read.getRead(), path) > rollout.getSequence());
    }

    static boolean isUncalled(OpenRolloutOrBuilder rollout, @Nullable Pending row) {
        return row != null
                && row.getStage().getRollout() == rollout.getNumber()
                && !row.getStage().getCalled();
    }

    /** Returns the pending targets that are still in a roll-out, for some of its members. */
    Stream<Pending> pending(OpenRollout.Builder rollout, Predicate<Member> isWanted) {
        return roster.members(rollout.getNumber())
                .filter(isWanted)
                .flatMap(member -> Stream.ofNullable(records.pending(Roster.path(member))))
                .filter(row -> row.getStage().getRollout() == rollout.getNumber());
    }

    /** Lets the targets that a roll-out has not called begin anew. */
    void releaseUncalled(OpenRollout.Builder rollout) {
        pending(rollout, member -> true)
                .filter(row -> !row.getStage().getCalled())
                .forEach(this::release);
    }

    /** Returns a target to the queue. */
    void release(Pending row) {
        records.putStage(row, released(row.getStage().toBuilder()));
    }

    private static Stage.Builder released(Stage.Builder stage) {
        return stage.clearRollout()
                .clearWave()
                .clearState()
                .clearChanged()
                .clearAwaited()
                .clearCalled();
    }

    /** Lets the present state of a pending target, and of those that moves connect with it, go without a wave. */
    void exempt(String path) {
        for (Pending row : records.hasWaves() ? Handovers.connected(records, path) : List.<Pending>of()) {
            Pending.Builder next = row.toBuilder();
            next.getStageBuilder().setExemptState(fingerprint(head, Records.path(row)));
            records.putPending(Records.path(row), next);
        }
    }

    /** Notes that a call begins. */
    void begun(Pending.Builder row, Assignment call) {
        if (records.hasWaves()) {
            Stage.Builder stage = row.getStageBuilder();
            stage.setCalled(stage.getRollout() > 0)
                    .setGiven(head.commit().sequence())
                    .setMoving(!call.destination().isEmpty());
        }
    }

    /** Keeps the permissions of a target whose call has ended and is to be repeated. Its result, with other reads perhaps, is recorded. */
    void repeats(Pending.Builder row, Stage old, Assignment call) {
        if (records.hasWaves()) {
            ByteString given = fingerprint(call.state(), call.path());
            Stage.Builder stage = old.toBuilder().setState(old.getRollout() > 0 ? given : ByteString.EMPTY);
            row.setStage(
                    row.getTakeBack() > old.getGiven()
                            ? stage
                            : stage.setExemptState(old.getExempt() ? given : ByteString.EMPTY));
        }
    }

    /** Notes a success in the next record of its target. One that no wave awaits makes up for the failures of that target. */
    void succeeded(Pending.Builder next, Stage old, String path) {
        if (records.hasWaves()) {
            next.getStageBuilder()
                    .setGiven(old.getGiven())
                    .setExemptState(next.getTakeBack() > 0 ? old.getExemptState() : ByteString.EMPTY);
            if (!old.getAwaited()) {
                roster.rollouts().forEach(rollout -> roster.setFailed(rollout, path, false));
            }
        }
    }

    /**
     * Exempts the state to which a rollback returns a target. If the target holds another change, that is the state before the undone
     * commit, which the head has only when the other change is undone too.
     */
    void rolledBack(Pending.Builder row, String path, Step rollback) {
        if (!records.hasWaves()) {
            return;
        }
        Stage.Builder stage = row.getStageBuilder();
        long undone = rollback.after().commit().rollsBack();
        CommitState without = timeline.at(undone - 1);
        if (wasAllowed(stage, path, rollback.before())) {
            stage.setExemptState(fingerprint(rollback.after(), path));
        } else if (without != null && undone <= Math.max(row.getSince() - 1, stage.getGiven())) {
            stage.setExemptState(fingerprint(without, path));
        }
        // A canary that has lost all of its change neither halts nor proves anything.
        for (OpenRollout.Builder rollout : roster.rollouts()) {
            Member member = roster.member(rollout.getNumber(), path);
            CommitState before = member == null || member.getSince() == 0 ? null : timeline.at(member.getSince() - 1);
            if (before != null
                    && undone <= rollout.getSequence()
                    && fingerprint(before, path).equals(fingerprint(head, path))) {
                roster.put(rollout, path, null);
                if (stage.getRollout() == rollout.getNumber()) {
                    released(stage);
                }
            }
        }
    }

    /** Returns whether a target has been called with a state, or needs no wave for it. */
    private boolean wasAllowed(StageOrBuilder stage, String path, CommitState state) {
        Result last = records.result(path);
        ByteString fingerprint = fingerprint(state, path);
        return fingerprint.equals(stage.getExemptState())
                || (stage.getCalled() && fingerprint.equals(stage.getState()))
                || (state.isSameFor(path, last) && (last == null || last.getDroppedCount() == 0));
    }

    /** Carries the roll-outs across a change of the schema: a rekeying changes no state, and a text may quote a new secret. */
    void reseal(Resealer resealer, Cursor earlier, long sequence) {
        records.pending().filter(Pending::hasStage).forEach(row -> {
            String path = Records.path(row);
            UnaryOperator<ByteString> translated = old -> old.isEmpty()
                    ? old
                    : resealer.translated(
                            old, ConfigPath.parse(path), state -> fingerprint(state, path), sequence, earlier.getEra());
            Stage stage = row.getStage();
            records.putStage(
                    row,
                    stage.toBuilder()
                            .setState(translated.apply(stage.getState()))
                            .setExemptState(translated.apply(stage.getExemptState())));
        });
        for (OpenRollout.Builder rollout : roster.rollouts()) {
            if (resealer.marksSecrets(RecordIds.id(earlier.getSchema()))) {
                rollout.getWavesBuilderList().forEach(WaveCount.Builder::clearValue);
                rollout.setCheckError(rollout.getCheckError().isEmpty() ? "" : Resealer.REMOVED_TEXT);
            }
        }
    }
}
