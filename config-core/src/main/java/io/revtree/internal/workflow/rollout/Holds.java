package io.revtree.internal.workflow.rollout;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.OpenRolloutOrBuilder;
import io.revtree.ledger.LedgerProtos.PendingOrBuilder;
import io.revtree.ledger.LedgerProtos.Stage;
import io.revtree.ledger.LedgerProtos.Staging;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The decision whether a due target may be called, as a pure function of the records and the time. Immutable. */
public final class Holds {

    /** The reasons for which a target gets no call. */
    public enum Hold {
        /** No roll-out has taken its present state. */
        QUEUE,
        WAVE,
        HALT,
        WINDOW
    }

    private final Staging staging;
    private final CallWindow window;
    private final Instant now;
    private final @Nullable Instant windowOpens;

    public Holds(Staging staging, Instant now) {
        this.staging = staging;
        this.now = now;
        this.window = CallWindow.parse(staging.getPolicy().getWindow());
        this.windowOpens = opening(now);
    }

    /** Returns why a target must not be called; null if it may, or needs no call. */
    public @Nullable Hold of(PendingOrBuilder row) {
        Stage stage = row.getStage();
        if (!isStaged(row)) {
            return null;
        } else if (stage.getRollout() == 0) {
            return Hold.QUEUE;
        }
        OpenRollout rollout = rollout(stage.getRollout());
        // A device that was down may come back and end the halt that it has caused.
        if (rollout != null
                && isHalted(rollout)
                && !((stage.getCalled() || stage.getUnfetched()) && allowsRetries(rollout))) {
            return Hold.HALT;
        } else if (rollout != null && stage.getWave() > rollout.getWave()) {
            return Hold.WAVE;
        }
        return windowOpens == null ? null : Hold.WINDOW;
    }

    /** Returns whether a target needs a call that only a wave can allow. */
    static boolean isStaged(PendingOrBuilder row) {
        return row.hasStage()
                && !row.hasOpen()
                && !row.getWaits()
                && !row.getStage().getExempt()
                && !row.getStage().getMoving();
    }

    /** Returns whether a rollback needs a wave at a target, because that has another change too. */
    public static boolean isStagedRollback(PendingOrBuilder row) {
        return isStaged(row)
                && row.getTakeBack() > 0
                && !row.getStage().getExemptState().isEmpty();
    }

    public static boolean isHalted(OpenRolloutOrBuilder rollout) {
        return !rollout.getHalt().isEmpty() || !rollout.getStop().isEmpty();
    }

    private static boolean allowsRetries(OpenRollout rollout) {
        return rollout.getStop().isEmpty() && rollout.getCheckError().isEmpty();
    }

    /** Returns the waves of a roll-out whose members earlier records may hold otherwise; null for none. */
    public @Nullable IntPredicate wavesHeldOtherwise(OpenRollout earlier) {
        OpenRollout present = rollout(earlier.getNumber());
        if (present == null) {
            return wave -> isHalted(earlier) || wave > earlier.getWave();
        } else if (isHalted(present) != isHalted(earlier)
                || allowsRetries(present) != allowsRetries(earlier)
                || present.getWave() < earlier.getWave()) {
            return wave -> wave <= Math.max(present.getWave(), earlier.getWave());
        }
        return present.getWave() == earlier.getWave()
                ? null
                : wave -> wave > earlier.getWave() && wave <= present.getWave();
    }

    /** Returns when the soak of the present wave ends; null if it has not begun, or the roll-out is halted. */
    public @Nullable Instant soakEnd(OpenRolloutOrBuilder rollout) {
        return rollout.getSoakSince() == 0 || isHalted(rollout)
                ? null
                : CommitObject.instant(
                        rollout.getSoakSince() + staging.getPolicy().getSoak());
    }

    public boolean hasSoaked(OpenRolloutOrBuilder rollout) {
        Instant end = soakEnd(rollout);
        return end != null && !end.isAfter(now);
    }

    /** Returns when the running time of the present wave is over; null while it does not run. */
    public @Nullable Instant timeout(OpenRolloutOrBuilder rollout) {
        return rollout.getRunningSince() == 0
                ? null
                : CommitObject.instant(
                        rollout.getRunningSince() + staging.getPolicy().getWaveTimeout() - rollout.getRan());
    }

    /** Returns the next moment at which a soak or a running time ends, or the window opens; {@link Instant#MAX} for none. */
    public Instant nextEvent() {
        return Stream.concat(
                        Stream.ofNullable(windowOpens),
                        staging.getRolloutsList().stream()
                                .flatMap(each -> Stream.concat(
                                        Stream.ofNullable(soakEnd(each)), Stream.ofNullable(timeout(each)))))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Returns whether the same records give the same answers at a later time. */
    public boolean isValidAt(Instant later) {
        return later.isBefore(nextEvent()) && Objects.equals(windowOpens, opening(later));
    }

    private @Nullable Instant opening(Instant time) {
        return window.isOpen(time) ? null : window.nextOpen(time);
    }

    /** Returns when the window opens; null while it is open. */
    public @Nullable Instant windowOpens() {
        return windowOpens;
    }

    public Staging staging() {
        return staging;
    }

    private @Nullable OpenRollout rollout(long number) {
        for (OpenRollout each : staging.getRolloutsList()) {
            if (each.getNumber() == number) {
                return each;
            }
        }
        return null;
    }
}
