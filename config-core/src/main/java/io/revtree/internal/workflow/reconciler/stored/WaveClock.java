package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.workflow.reconciler.settings.CallWindow;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times of the window and of the open wave, as seen at one moment. Immutable.
 *
 * @param soakEnd null if the soak has not begun
 * @param timeout the end of the wave's time for calls and health probes; null while that time does not run
 * @param windowOpens null while the window is open
 */
public record WaveClock(
        Instant now,
        CallWindow window,
        @Nullable Instant soakEnd,
        @Nullable Instant timeout,
        @Nullable Instant windowOpens) {

    WaveClock(Instant now, CallWindow window, @Nullable Instant soakEnd, @Nullable Instant timeout) {
        this(now, window, soakEnd, timeout, opening(window, now));
    }

    private static @Nullable Instant opening(CallWindow window, Instant time) {
        return window.isOpen(time) ? null : window.nextOpen(time);
    }

    public boolean isWindowOpen() {
        return windowOpens == null;
    }

    public boolean hasSoaked() {
        return soakEnd != null && !soakEnd.isAfter(now);
    }

    /** Returns the next of its moments; {@link Instant#MAX} for none. */
    public Instant nextEvent() {
        return Stream.concat(
                        Stream.ofNullable(windowOpens),
                        Stream.concat(Stream.ofNullable(soakEnd), Stream.ofNullable(timeout)))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** Returns whether the same records give the same answers at a later time. */
    public boolean isValidAt(Instant later) {
        return later.isBefore(nextEvent()) && Objects.equals(windowOpens, opening(window, later));
    }
}
