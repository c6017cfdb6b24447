package io.revtree.internal.workflow.reconciler.state;

/**
 * The news that a target's unsuccessful calls have for its next one. A driver notes work that a later call cannot find by itself, such as a
 * restart after the change of a file. Each call gets the last note and repeats whatever still holds, so only one is stored.
 */
public sealed interface CallNote {

    /** No call has reached the device since the last success. */
    record None() implements CallNote {}

    /** The last call that has reached the device has left this text, which may be empty. */
    record Text(String text) implements CallNote {}

    /** A call may have reached the device, and no note tells of it. */
    record Missing() implements CallNote {}
}
