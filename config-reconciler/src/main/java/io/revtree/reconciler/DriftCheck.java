package io.revtree.reconciler;

import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * The function that finds out whether a device still has its applied state. It never runs beside another call for the same target.
 *
 * @param <M> the type of the targets
 */
@FunctionalInterface
public interface DriftCheck<M extends Message> {

    /**
     * Compares a device with its target.
     *
     * @param target an applied target
     * @return a description of the difference; null if there is none. A description that quotes a secret is left out
     * @throws Exception if the device cannot be asked; this is logged, and changes nothing
     */
    @Nullable
    String drift(Target<M> target) throws Exception;
}
