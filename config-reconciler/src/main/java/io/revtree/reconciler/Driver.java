package io.revtree.reconciler;

import com.google.protobuf.Message;

/**
 * The function that brings one target to its device. It runs in several threads at once, but never twice at once for one target.
 *
 * @param <M> the type of the targets
 */
@FunctionalInterface
public interface Driver<M extends Message> {

    /**
     * Applies a target. The same state may be given more than once. The thread is interrupted when the call's time is up.
     *
     * @param target the state to apply
     * @throws PermanentFailure if trying again does not help until the target changes
     * @throws Exception to be called again after a backoff
     */
    void apply(Target<M> target) throws Exception;
}
