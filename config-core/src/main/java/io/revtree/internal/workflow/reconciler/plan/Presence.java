package io.revtree.internal.workflow.reconciler.plan;

/** The chance that a call reaches the device of a target. Apart from retries of failed targets, a wave waits only for present ones. */
public enum Presence {
    PRESENT,
    /** Its agent has just returned, and may be one that asks only every few minutes. */
    JUST_RETURNED,
    ABSENT
}
