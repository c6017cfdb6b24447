package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.settings.CallWindow;
import io.revtree.ledger.LedgerProtos.Plan;
import io.revtree.ledger.LedgerProtos.Policy;
import io.revtree.ledger.LedgerProtos.Staging;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The times of the window and of the open wave, as seen at one moment. Immutable. */
public final class WaveClock {

    private final Policy policy;
    private final Plan plan;
    private final CallWindow window;
    private final Instant now;
    private final @Nullable Instant windowOpens;

    public WaveClock(Staging staging, Instant now) {
        this.policy = staging.getPolicy();
        this.plan = staging.getPlan();
        this.now = now;
        this.window = CallWindow.parse(policy.getWindow());
        this.windowOpens = opening(now);
    }

    /** Returns when the soak ends; null if it has not begun. */
    public @Nullable Instant soakEnd() {
        return plan.getSoakSince() == 0 ? null : CommitObject.instant(plan.getSoakSince() + policy.getSoak());
    }

    public boolean hasSoaked() {
        Instant end = soakEnd();
        return end != null && !end.isAfter(now);
    }

    /** Returns when the running time of the wave is over; null while it does not run. */
    public @Nullable Instant timeout() {
        return plan.getRunningSince() == 0
                ? null
                : CommitObject.instant(plan.getRunningSince() + policy.getWaveTimeout() - plan.getRan());
    }

    /** Returns when the window opens; null while it is open. */
    public @Nullable Instant windowOpens() {
        return windowOpens;
    }

    /** Returns the next of these moments; {@link Instant#MAX} for none. */
    public Instant nextEvent() {
        return Stream.concat(
                        Stream.ofNullable(windowOpens),
                        Stream.concat(Stream.ofNullable(soakEnd()), Stream.ofNullable(timeout())))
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

    public static String text(long micros) {
        return Deadline.text(Duration.of(micros, ChronoUnit.MICROS));
    }
}
