package io.revtree.internal.workflow.ledger;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.PendingRows;
import io.revtree.internal.workflow.due.Read;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.Resealer;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.rollout.Roster;
import io.revtree.ledger.LedgerProtos.Cursor;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.OpenRolloutOrBuilder;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Result;
import io.revtree.ledger.LedgerProtos.ResultOrBuilder;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.WaveCount;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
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

    private final CommitState head;

    Stages(Records records, CommitState head) {
        this.records = records;
        this.roster = records.roster();
        this.head = head;
    }

    ByteString fingerprint(CommitState state, String path) {
        return fingerprint(state::digest, state.digest(path), records.result(path));
    }

    static ByteString fingerprint(Function<Read, ByteString> digests, ByteString own, @Nullable ResultOrBuilder last) {
        SortedSet<String> reads = new TreeSet<>();
        if (last != null) {
            last.getReadsList().forEach(read -> reads.add(read.getRead()));
            reads.addAll(last.getDroppedList());
        }
        MessageDigest hash = Envelope.newDigest();
        Consumer<ByteString> add = digest -> {
            hash.update((byte) digest.size());
            hash.update(digest.toByteArray());
        };
        add.accept(own);
        reads.forEach(read -> add.accept(digests.apply(new Read(read))));
        return ByteString.copyFrom(hash.digest(), 0, FINGERPRINT_BYTES);
    }

    /** Notes the fingerprint at the head while a comparison has its parts at hand, so that no later step reads the fleet again. */
    void compared(Pending.Builder row, ByteString digest, @Nullable ResultOrBuilder last) {
        if (records.hasWaves()) {
            row.getStageBuilder().setPresent(fingerprint(head::digest, digest, last));
        }
    }

    /** Returns the fingerprint of a pending target at the head. */
    ByteString present(Pending row) {
        Stage stage = row.getStage();
        ByteString noted = stage.getPresent().isEmpty() ? stage.getState() : stage.getPresent();
        return noted.isEmpty() ? fingerprint(head, Records.path(row)) : noted;
    }

    /** Returns a pending target with that fingerprint noted. */
    Pending withPresent(Pending row) {
        return row.getStage().getPresent().isEmpty()
                ? row.toBuilder()
                        .setStage(row.getStage().toBuilder().setPresent(present(row)))
                        .build()
                : row;
    }

    /** Brings the stages of all edited targets up to date. {@link Holds} is right only after this. */
    void follow() {

        Set<String> partners = new HashSet<>();
        List<String> due = new ArrayList<>();
        for (String path : records.takeEdited()) {
            if (partners.contains(path)) {
                continue;
            }
            List<Pending> unit = Handovers.connected(records, path);
            if (unit.isEmpty()) {
                forgetIfGone(path);
            } else if (unit.stream().noneMatch(Pending::hasOpen)) {
                unit.subList(1, unit.size()).forEach(row -> partners.add(Records.path(row)));
                if (!PendingRows.isOnlyQueued(unit.get(0))) {
                    follow(unit);
                }
                due.add(path);
            }
        }
        for (OpenRollout.Builder rollout : roster.rollouts()) {
            List<String> called = due.stream()
                    .filter(path -> roster.member(rollout.getNumber(), path) != null
                            && !isUncalled(rollout, records.pending(path)))
                    .toList();
            if (head.readingAhead(called, records).anyMatch(path -> hasOutdated(rollout, path))) {
                releaseUncalled(rollout);
            }
        }
    }

    /** A path without a device can prove no correction. A removal that has failed the check can, by its revert. */
    private void forgetIfGone(String path) {
        roster.rollouts().stream()
                .filter(rollout -> rollout.getWaves(rollout.getWave()).getFailed() > 0
                        && rollout.getCheckError().isEmpty()
                        && records.result(path) == null)
                .forEach(rollout -> roster.setFailed(rollout, path, false));
    }

    private void follow(List<Pending> unit) {
        long number = unit.get(0).getStage().getRollout();
        boolean isExempt =
                unit.stream().allMatch(row -> isAtHead(row, row.getStage().getExemptState()));
        boolean differs = unit.stream()
                .anyMatch(row -> row.getStage().getRollout() != number
                        || !isAtHead(row, row.getStage().getState()));
        boolean isChanged = differs && unit.stream().noneMatch(row -> isMoving(row, differs));
        // A halt holds the wave of its cause's partner, and would wait for itself.
        boolean movesCause = unit.size() > 1 && unit.stream().anyMatch(row -> roster.isCause(Records.path(row)));
        for (Pending row : unit) {
            Stage.Builder stage = row.getStage().toBuilder()
                    .setExempt(isExempt)
                    .setMoving(isMoving(row, differs))
                    .setChanged(isChanged);
            OpenRollout.Builder rollout = roster.rollout(stage.getRollout());
            boolean isReached = rollout == null || movesCause || stage.getWave() <= rollout.getWave();
            boolean leaves = (isChanged && isReached) || (isExempt && !stage.getCalled());
            // A failing canary that is edited has failed. Otherwise each further commit would get a new canary.
            if (rollout != null && stage.getCalled() && ((stage.getAwaited() && leaves) || row.getWaits())) {
                roster.setFailed(rollout, Records.path(row), true);
                stage.clearAwaited();
            }
            records.putStage(row, leaves ? released(stage) : stage);
        }
    }

    private boolean isAtHead(Pending row, ByteString fingerprint) {
        return !fingerprint.isEmpty() && fingerprint.equals(present(row));
    }

    /** Nothing separates the two calls of a move. Once the second has failed, a further change needs a wave again. */
    private boolean isMoving(Pending row, boolean differs) {
        boolean isHandedOver = !row.getMovedFrom().isEmpty() && Handovers.giver(records, row) == null;
        return (row.getVacates() && row.getStage().getMoving())
                || (isHandedOver && (row.getError().isEmpty() || !differs));
    }

    /**
     * Returns whether a called target no longer stands for the uncalled ones. Either it is a canary that gets another state past the waves,
     * or a read has changed that only this roll-out has revealed, and that the others may be about to make too.
     */
    private boolean hasOutdated(OpenRollout.Builder rollout, String path) {
        Pending row = Objects.requireNonNull(records.pending(path));
        Result last = records.result(path);
        if (last == null || head.isSameFor(path, last)) {
            return false;
        }
        return (rollout.getWave() == 0 && row.getStage().getExempt())
                || last.getReadsList().stream()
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
        rollout.setIsCutShort(true);
        pending(rollout, member -> true)
                .filter(row -> !row.getStage().getCalled())
                .forEach(this::release);
    }

    /** Returns a target to the queue. */
    void release(Pending row) {
        records.putStage(row, released(row.getStage().toBuilder()));
    }

    static Stage.Builder released(Stage.Builder stage) {
        return stage.clearRollout()
                .clearWave()
                .clearState()
                .clearChanged()
                .clearAwaited()
                .clearUnfetched()
                .clearCalled();
    }

    /** Lets the present state of a pending target, and of those that moves connect with it, go without a wave. */
    void exempt(String path) {
        for (Pending row : records.hasWaves() ? Handovers.connected(records, path) : List.<Pending>of()) {
            Pending.Builder next = row.toBuilder();
            next.getStageBuilder().setExemptState(present(row));
            records.putPending(Records.path(row), next);
        }
    }

    /** Notes that a call begins. */
    void begun(Pending.Builder row, Assignment call) {
        if (records.hasWaves()) {
            ByteString given = present(row.build());
            Stage.Builder stage = row.getStageBuilder();
            stage.setState(given)
                    .clearPresent()
                    .setExemptState(stage.getExempt() ? given : ByteString.EMPTY)
                    .setCalled(stage.getRollout() > 0)
                    .setGiven(head.commit().sequence())
                    .setMoving(!call.destination().isEmpty());
        }
    }

    /**
     * Keeps the permissions of a target whose call has ended and is to be repeated. Its result, with other reads perhaps, is recorded. The
     * commit of the call is not read, since it may have been collected.
     */
    void repeats(Pending.Builder row, Stage old, String path) {
        if (records.hasWaves()) {
            Result last = records.result(path);
            boolean isUnchanged =
                    (old.getPresent().isEmpty() || old.getPresent().equals(old.getState()))
                            && (last == null || last.getReadsList().stream().allMatch(head::isSame));
            ByteString present = fingerprint(head, path);
            ByteString given = isUnchanged ? present : old.getState();
            row.setStage(old.toBuilder()
                    .setPresent(present)
                    .setState(given)
                    .setExemptState(isExemptionUsed(old) ? given : old.getExemptState()));
        }
    }

    /** Notes a success in the next record of its target. One that no wave awaits makes up for the failures of that target. */
    void succeeded(Pending.Builder next, Stage old, String path) {
        if (records.hasWaves()) {
            next.getStageBuilder()
                    .setGiven(old.getGiven())
                    .setExemptState(isExemptionUsed(old) ? ByteString.EMPTY : old.getExemptState());
            if (!old.getAwaited()) {
                roster.rollouts().forEach(rollout -> roster.setFailed(rollout, path, false));
            }
        }
    }

    /** Returns whether the exempt state is that of the call which has ended, and not one that was exempted during the call. */
    private static boolean isExemptionUsed(Stage stage) {
        return stage.getExempt() && stage.getExemptState().equals(stage.getState());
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
