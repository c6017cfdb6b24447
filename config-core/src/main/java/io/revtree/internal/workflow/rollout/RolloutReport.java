package io.revtree.internal.workflow.rollout;

import io.revtree.CommitId;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.Policy;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.WaveCount;
import io.revtree.status.Deadline;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The roll-outs of a reconciler in the words for operators. Immutable.
 *
 * @param name that of the reconciler
 * @param seesAll false for a caller who reads a part of the tree, and must not learn of other targets
 */
public record RolloutReport(String name, Holds holds, boolean seesAll) {

    /** Returns the status, given the caller's due targets; null for a reconciler without waves. */
    public @Nullable Rollouts status(List<Pending> due) {
        if (!holds.staging().hasPolicy()) {
            return null;
        }
        List<Pending> held = due.stream().filter(row -> holds.of(row) != null).toList();
        List<OpenRollout> open = seesAll ? holds.staging().getRolloutsList() : List.of();
        return new Rollouts(
                text(holds.staging().getPolicy()),
                held.size(),
                held.stream().filter(Roster::isQueued).count(),
                held.stream()
                        .map(Pending::getSinceTime)
                        .min(Long::compare)
                        .map(CommitObject::instant)
                        .orElse(null),
                whyHalted(held.stream().filter(Holds::isStagedRollback).count()),
                holds.windowOpens(),
                open.stream().map(each -> status(each, held)).toList());
    }

    /** Returns a policy as the options of the shell. */
    public static String text(Policy policy) {
        return "--waves " + policy.getWaves()
                + (policy.getWaveBy().isEmpty() ? "" : " --wave-by " + policy.getWaveBy())
                + " --soak " + time(policy.getSoak())
                + (policy.getHasCheck() ? " --check PROGRAM" : "")
                + " --tolerate " + policy.getTolerate()
                + " --wave-timeout " + time(policy.getWaveTimeout())
                + (policy.getWindow().isEmpty() ? "" : " --window '" + policy.getWindow() + "'");
    }

    public static String time(long micros) {
        return Deadline.text(Duration.of(micros, ChronoUnit.MICROS));
    }

    public static String targets(long count) {
        return count + (count == 1 ? " target" : " targets");
    }

    /** Returns why an operator is needed, with the remedy; null if none is. */
    public @Nullable String whyHalted(long heldRollbacks) {
        StringJoiner text = new StringJoiner("; ");
        OpenRollout halted = newestHalted();
        if (halted != null) {
            text.add(
                    seesAll
                            ? "roll-out " + halted.getNumber() + " is halted in wave " + (halted.getWave() + 1) + ": "
                                    + reason(halted)
                                    + (halted.getStop().isEmpty() ? "; correct or revert the change, or" : ";")
                                    + " go on with revtree rollout " + name + " next"
                            : "a roll-out is halted; an admin sees why");
        }
        if (heldRollbacks > 0) {
            text.add("another change holds a rollback at " + targets(heldRollbacks) + "; revtree rollout " + name
                    + " now PATH sends both");
        }
        return text.length() == 0 ? null : text.toString();
    }

    private static String reason(OpenRollout halted) {
        return halted.getStop().isEmpty() ? halted.getHalt() : halted.getStop();
    }

    private @Nullable OpenRollout newestHalted() {
        return holds.staging().getRolloutsList().stream()
                .filter(Holds::isHalted)
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    /** Returns why a target gets no call; null if nothing holds it. */
    public @Nullable String whyHeld(Pending row) {
        Holds.Hold hold = holds.of(row);
        if (hold == null) {
            return null;
        }
        Stage stage = row.getStage();
        String wave = seesAll ? "wave " + (stage.getWave() + 1) + " of roll-out " + stage.getRollout() : "its wave";
        String awaited = switch (hold) {
            case QUEUE ->
                newestHalted() != null
                        ? "the end of a halt"
                        : holds.windowOpens() != null ? "the window" : "the next roll-out";
            case WAVE -> wave + (stage.getChanged() ? ", and then for the next roll-out" : "");
            case HALT -> "the end of a halt";
            case WINDOW -> "the window";
        };
        return (Holds.isStagedRollback(row) ? "has a rollback and another change, and waits for " : "waits for ")
                + awaited;
    }

    private Rollout status(OpenRollout rollout, List<Pending> held) {
        Rollout.Phase phase = phase(rollout);
        Instant until = switch (phase) {
            case CALLING -> holds.timeout(rollout);
            case CLOSED -> holds.windowOpens();
            case SOAKING -> holds.soakEnd(rollout);
            case CHECKING, HALTED -> null;
        };
        return new Rollout(
                rollout.getNumber(),
                new CommitId(RecordIds.id(rollout.getCommit())),
                CommitObject.instant(rollout.getBegan()),
                rollout.getWave() + 1,
                phase,
                until,
                phase == Rollout.Phase.HALTED ? reason(rollout) : null,
                rollout.getCheckError().isEmpty() ? null : rollout.getCheckError(),
                rollout.getCausesList(),
                rollout.getWavesList().stream().map(RolloutReport::status).toList(),
                held.stream()
                        .map(Pending::getStage)
                        .filter(stage ->
                                stage.getRollout() == rollout.getNumber() && stage.getWave() == rollout.getWavesCount())
                        .count());
    }

    private static Rollout.Wave status(WaveCount wave) {
        return new Rollout.Wave(
                wave.getSize(),
                wave.getSize() - wave.getAwaited() - wave.getFailed(),
                wave.getFailed(),
                wave.getValue().isEmpty() ? null : wave.getValue());
    }

    private Rollout.Phase phase(OpenRollout rollout) {
        if (Holds.isHalted(rollout)) {
            return Rollout.Phase.HALTED;
        } else if (rollout.getSoakSince() == 0) {
            return holds.windowOpens() == null ? Rollout.Phase.CALLING : Rollout.Phase.CLOSED;
        }
        return holds.hasSoaked(rollout) && holds.staging().getPolicy().getHasCheck()
                ? Rollout.Phase.CHECKING
                : Rollout.Phase.SOAKING;
    }
}
