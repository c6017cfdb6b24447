package io.revtree.internal.workflow.ledger;

import io.revtree.internal.workflow.due.CommitState;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.internal.workflow.rollout.RolloutReport;
import io.revtree.internal.workflow.rollout.Roster;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.Member;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Policy;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.WaveCount;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of the roll-outs in one transaction: waves that pass, halt and are refilled. Only the holder of the lease lets time count, so
 * all stored times are of one clock. Not thread-safe.
 */
final class RolloutEdit {

    private static final int CAUSES_MAX = 5;

    private final Records records;
    private final Roster roster;
    private final Stages stages;
    private final CommitState head;
    private final long now;
    private final Holds holds;
    private final Policy policy;
    private final boolean makesCalls;

    RolloutEdit(Records records, HeadComparison comparison, long now) {
        this.records = records;
        this.roster = records.roster();
        this.stages = comparison.stages();
        this.head = comparison.head();
        this.now = now;
        this.holds = records.holds(now);
        this.policy = holds.staging().getPolicy();
        this.makesCalls = records.header().getPause() == Header.Pause.NONE && holds.windowOpens() == null;
    }

    /** Takes every step that is due. Newer roll-outs go first, since their waves can end the halt of an older one. */
    void advance() {
        roster.rollouts().forEach(this::advance);
        mergeHalts();
        OpenRollout.Builder begun = makesCalls ? new RolloutStart(records, stages, head).run(now) : null;
        if (begun != null && begun.getWavesCount() == 0) {
            roster.end(begun); // all its targets were failing before
        } else if (begun != null) {
            advance(begun);
        }
    }

    private void advance(OpenRollout.Builder rollout) {
        WaveCount.Builder wave = present(rollout);
        if (!rollout.getHalt().isEmpty() && wave.getFailed() == 0) {
            stages.releaseUncalled(afresh(rollout));
        }
        if (Holds.isHalted(rollout)) {
            if (!rollout.getCausesList().stream().allMatch(path -> roster.hasFailed(rollout, path))) {
                halt(rollout, rollout.getHalt());
            }
            return;
        }
        if (wave.getSize() == 0 && !refill(rollout)) {
            stages.releaseUncalled(rollout);
            roster.end(rollout);
            return;
        }
        if (!haltsForFailures(rollout, countTime(rollout)) && wave.getAwaited() == 0) {
            rollout.setSoakSince(rollout.getSoakSince() == 0 ? now : rollout.getSoakSince());
            if (!policy.getHasCheck() && holds.hasSoaked(rollout) && pass(rollout)) {
                advance(rollout);
            }
        }
    }

    /** Takes the one step that needs no clock. */
    void haltFailed() {
        roster.rollouts().stream()
                .filter(rollout -> !Holds.isHalted(rollout))
                .forEach(rollout -> haltsForFailures(rollout, false));
    }

    private boolean haltsForFailures(OpenRollout.Builder rollout, boolean isLate) {
        WaveCount.Builder wave = present(rollout);
        long failed = rollout.getWavesList().stream()
                .skip(rollout.getAccepted())
                .mapToLong(WaveCount::getFailed)
                .sum();
        if (wave.getFailed() > 0 && failed > policy.getTolerate()) {
            halt(
                    rollout,
                    RolloutReport.targets(failed) + " failed"
                            + (isLate ? " or took more than " + RolloutReport.time(policy.getWaveTimeout()) : ""));
        } else if (wave.getFailed() > 0 && wave.getFailed() == wave.getSize()) {
            halt(rollout, "no target of the wave was applied");
        }
        return Holds.isHalted(rollout);
    }

    /** Lets the newest halt stand for an older one that has no other targets. Each failed correction would add a halt otherwise. */
    private void mergeHalts() {
        List<OpenRollout.Builder> halted = roster.rollouts().stream()
                .filter(each -> !each.getHalt().isEmpty() && each.getStop().isEmpty())
                .toList();
        for (OpenRollout.Builder older : halted.stream().skip(1).toList()) {
            OpenRollout.Builder newest = halted.get(0);
            if (roster.members(older.getNumber()).allMatch(member -> roster.hasFailed(newest, Roster.path(member)))) {
                roster.members(older.getNumber()).forEach(member -> {
                    Member kept = Objects.requireNonNull(roster.member(newest.getNumber(), Roster.path(member)));
                    roster.put(newest, Roster.path(member), kept.toBuilder().setSince(member.getSince()));
                });
                roster.end(older);
            }
        }
    }

    /** Counts the running time of the present wave. If that is over, it fails the awaited targets, and returns true. */
    private boolean countTime(OpenRollout.Builder rollout) {
        long ran =
                rollout.getRan() + (rollout.getRunningSince() == 0 ? 0 : Math.max(0, now - rollout.getRunningSince()));
        boolean runs = makesCalls && present(rollout).getAwaited() > 0;
        boolean isLate = runs && ran >= policy.getWaveTimeout();
        if (isLate) {
            stages.pending(rollout, inPresentWave(rollout)).forEach(row -> {
                roster.setFailed(rollout, Records.path(row), true);
                Stage.Builder stage = row.getStage().toBuilder().clearAwaited();
                if (records.hasAgents() && !stage.getCalled()) {
                    records.putPending(Records.path(row), asAbsent(row).setStage(stage.setUnfetched(true)));
                } else {
                    records.putStage(row, stage);
                }
            });
        }
        if (!runs || isLate) {
            rollout.setRan(ran).clearRunningSince();
        } else if (rollout.getRunningSince() == 0) {
            rollout.setRunningSince(now);
        }
        return isLate;
    }

    /** With an error, the target of an absent agent goes last in later roll-outs, as a dead device does. */
    private Pending.Builder asAbsent(Pending row) {
        return !row.getError().isEmpty()
                ? row.toBuilder()
                : row.toBuilder()
                        .setAbsent(true)
                        .setError("no agent has fetched the call within " + RolloutReport.time(policy.getWaveTimeout())
                                + "; start it, or go on without it: revtree rollout RECONCILER now "
                                + Records.path(row));
    }

    /** Counts a pending target as failed in the last roll-out that has called it. It joins the present wave, since only that one can halt. */
    void failedAfterAll(String path) {
        Pending row = Objects.requireNonNull(records.pending(path));
        for (OpenRollout.Builder rollout : roster.rollouts()) {
            Member member = roster.member(rollout.getNumber(), path);
            if (member == null || Stages.isUncalled(rollout, row)) {
                continue;
            }
            if (row.getStage().getRollout() == rollout.getNumber()) {
                records.putStage(row, row.getStage().toBuilder().clearAwaited());
            } else {
                roster.put(rollout, path, member.toBuilder().setWave(rollout.getWave()));
            }
            roster.setFailed(rollout, path, true);
            WaveCount own = rollout.getWaves(Math.min(member.getWave(), rollout.getWave()));
            if (member.getWave() < rollout.getWave() && !member.getFailed() && own.getFailed() == own.getSize()) {
                halt(rollout, "the only applied target of wave " + (member.getWave() + 1) + " has fallen back");
            }
            return;
        }
    }

    /** Gives an emptied wave its size again, from the next wave that has unchanged targets; returns false if none has. */
    private boolean refill(OpenRollout.Builder rollout) {
        WaveCount.Builder wave = present(afresh(rollout));
        List<Member> later = roster.members(rollout.getNumber())
                .filter(member -> member.getWave() > rollout.getWave() && member.getWave() < rollout.getWavesCount())
                .sorted(Comparator.comparingInt(Member::getPosition))
                .toList();
        Member last = null;
        for (Member member : later) {
            boolean isFull = last != null
                    && wave.getSize() > 0
                    && member.getPosition() != last.getPosition()
                    && (member.getWave() != last.getWave() || wave.getSize() >= wave.getPlanned());
            if (isFull) {
                break;
            }
            Pending row = records.pending(Roster.path(member));
            if (row != null
                    && Stages.isUncalled(rollout, row)
                    && !row.getStage().getChanged()) {
                wave.setValue(rollout.getWaves(member.getWave()).getValue());
                roster.put(rollout, Roster.path(member), member.toBuilder().setWave(rollout.getWave()));
                records.putStage(row, row.getStage().toBuilder().setWave(rollout.getWave()));
                last = member;
            }
        }
        return wave.getSize() > 0;
    }

    /** Records the verdict of a check, unless the wave has moved on or soaks again. */
    void checked(Agenda.SoakedWave wave, @Nullable String error) {
        OpenRollout.Builder rollout = roster.rollout(wave.rollout());
        if (rollout == null
                || !holds.hasSoaked(rollout)
                || !Agenda.SoakedWave.of(rollout).equals(wave)
                || present(rollout).getSize() == present(rollout).getFailed()) {
            return;
        }
        if (error == null) {
            pass(rollout);
        } else {
            presentMembers(rollout).forEach(member -> roster.setFailed(rollout, Roster.path(member), true));
            halt(rollout.setCheckError(error), "the check failed");
        }
    }

    private void halt(OpenRollout.Builder rollout, String reason) {
        rollout.setHalt(reason).clearCauses().clearRunningSince();
        presentMembers(rollout)
                .filter(Member::getFailed)
                .limit(CAUSES_MAX)
                .map(Roster::path)
                .forEach(rollout::addCauses);
    }

    /** Passes the present wave, which makes up for the failures of its targets in older roll-outs. Returns false if it was the last one. */
    boolean pass(OpenRollout.Builder rollout) {
        for (OpenRollout.Builder older : roster.rollouts()) {
            if (older.getNumber() < rollout.getNumber()
                    && older.getWavesList().stream().anyMatch(wave -> wave.getFailed() > 0)) {
                presentMembers(rollout)
                        .map(Roster::path)
                        .filter(path -> roster.hasFailed(older, path))
                        .forEach(path -> roster.put(older, path, null));
            }
        }
        afresh(rollout).setWave(rollout.getWave() + 1);
        // A new target may read anything, also a change that no wave has proved yet.
        boolean isHeadUnproved = roster.rollouts().stream()
                .anyMatch(newer ->
                        newer.getNumber() > rollout.getNumber() && (newer.getWave() == 0 || Holds.isHalted(newer)));
        if (rollout.getHasChanges() || isHeadUnproved) {
            stages.pending(rollout, member -> member.getWave() == rollout.getWave())
                    .filter(row ->
                            row.getStage().getChanged() || (isHeadUnproved && Agenda.kind(row) == Agenda.Kind.ADDITION))
                    .forEach(stages::release);
        }
        boolean goesOn = rollout.getWave() < rollout.getWavesCount();
        if (!goesOn) {
            roster.end(rollout);
        }
        return goesOn;
    }

    private static OpenRollout.Builder afresh(OpenRollout.Builder rollout) {
        return rollout.clearHalt()
                .clearCheckError()
                .clearCauses()
                .clearRan()
                .clearRunningSince()
                .clearSoakSince();
    }

    private static WaveCount.Builder present(OpenRollout.Builder rollout) {
        return rollout.getWavesBuilder(rollout.getWave());
    }

    private Stream<Member> presentMembers(OpenRollout.Builder rollout) {
        return roster.members(rollout.getNumber()).filter(inPresentWave(rollout));
    }

    private static Predicate<Member> inPresentWave(OpenRollout.Builder rollout) {
        return member -> member.getCounts() && member.getWave() == rollout.getWave();
    }
}
