package io.revtree.internal.workflow.reconciler.settings;

import io.revtree.status.Deadline;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The options of a reconciler's roll-outs, which docs/reference/rollouts.md explains.
 *
 * @param sizes the value of {@code --waves}
 * @param waveBy the field whose values are the rings; empty for none
 * @param canaryPer the field whose values are the kinds; empty for none
 * @param window the hours in which calls may begin; empty for always
 */
public record WavePolicy(
        String sizes,
        String waveBy,
        String canaryPer,
        long soakMicros,
        boolean hasCheck,
        long tolerance,
        long timeoutMicros,
        String window) {

    /** The policy of a reconciler without waves. */
    public static final WavePolicy NONE = new WavePolicy("", "", "", 0, false, 0, 0, "");

    WavePolicy withSizes(String other) {
        return new WavePolicy(other, waveBy, canaryPer, soakMicros, hasCheck, tolerance, timeoutMicros, window);
    }

    WavePolicy withWaveBy(String other) {
        return new WavePolicy(sizes, other, canaryPer, soakMicros, hasCheck, tolerance, timeoutMicros, window);
    }

    WavePolicy withCanaryPer(String other) {
        return new WavePolicy(sizes, waveBy, other, soakMicros, hasCheck, tolerance, timeoutMicros, window);
    }

    WavePolicy withSoakMicros(long other) {
        return new WavePolicy(sizes, waveBy, canaryPer, other, hasCheck, tolerance, timeoutMicros, window);
    }

    WavePolicy withCheck() {
        return new WavePolicy(sizes, waveBy, canaryPer, soakMicros, true, tolerance, timeoutMicros, window);
    }

    WavePolicy withTolerance(long other) {
        return new WavePolicy(sizes, waveBy, canaryPer, soakMicros, hasCheck, other, timeoutMicros, window);
    }

    WavePolicy withTimeoutMicros(long other) {
        return new WavePolicy(sizes, waveBy, canaryPer, soakMicros, hasCheck, tolerance, other, window);
    }

    WavePolicy withWindow(String other) {
        return new WavePolicy(sizes, waveBy, canaryPer, soakMicros, hasCheck, tolerance, timeoutMicros, other);
    }

    /** Returns one of its times as an operator types it. */
    public static String text(long micros) {
        return Deadline.text(Duration.of(micros, ChronoUnit.MICROS));
    }
}
