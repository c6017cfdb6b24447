package io.revtree.reconciler;

import com.google.protobuf.Message;
import io.revtree.internal.util.thread.SystemCalls;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The settings of one instance, as {@link Reconciler.Builder} describes them. */
record ReconcilerSettings<M extends Message>(
        Class<M> type,
        Driver<M> driver,
        String instance,
        int concurrency,
        Duration timeout,
        Backoff backoff,
        Brakes brakes,
        boolean isSealed,
        boolean collectsGarbage,
        @Nullable Observing<M> observing,
        @Nullable WaveCheck check) {

    record Backoff(Duration first, Duration max) {

        /** Returns the pause after an attempt. Chance keeps targets that failed together from being retried together. */
        Duration after(int attempt) {
            double nanos = Math.min((double) max.toNanos(), Math.scalb((double) first.toNanos(), attempt - 1));
            return Duration.ofNanos((long) (nanos * (1 - Math.floorMod(SystemCalls.random(), 1_000) / 5_000.0)));
        }
    }

    record Brakes(double callsPerSecond, long failuresMax, boolean allowsMassRemoval) {}

    record Observing<M extends Message>(Duration interval, Reconciler.OnDrift response, DriftCheck<M> check) {}
}
