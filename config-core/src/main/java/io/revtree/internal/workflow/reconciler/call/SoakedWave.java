package io.revtree.internal.workflow.reconciler.call;

/**
 * A wave that waits for its check. A verdict counts only if the wave still equals the one that was checked.
 *
 * @param members the number of its targets, which falls if one leaves it during the check
 * @param soakSince the beginning of its soak, which differs if the wave has had to soak again
 */
public record SoakedWave(long number, long members, long soakSince) {}
