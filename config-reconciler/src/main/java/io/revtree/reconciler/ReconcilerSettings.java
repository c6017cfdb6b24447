package io.revtree.reconciler;

import com.google.protobuf.Message;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The settings of one instance, as {@link Reconciler.Builder} describes them. */
record ReconcilerSettings<M extends Message>(
        Class<M> type,
        Driver<M> driver,
        String instance,
        CallLimits limits,
        boolean isSealed,

        @Nullable Observing<M> observing,
        @Nullable WaveCheck check) {

    record Observing<M extends Message>(Duration interval, Reconciler.OnDrift response, DriftCheck<M> check) {}
}
