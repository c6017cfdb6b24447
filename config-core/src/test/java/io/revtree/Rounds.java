package io.revtree;

/**
 * The effort of random tests. The property {@code revtree.rounds} is a factor for their rounds: 1 by default, and 16 in the tier
 * {@code full}. Modules without this class multiply by the property themselves.
 */
public final class Rounds {

    private static final int FULL = 16;
    private static final int FACTOR = Integer.getInteger("revtree.rounds", 1);

    private Rounds() {}

    /** Returns the rounds of this run, given those of the full tier. */
    public static int of(int full) {
        return Math.ceilDiv(full * FACTOR, FULL);
    }

    /** Returns whether this run has at least the rounds of the full tier. */
    public static boolean areFull() {
        return FACTOR >= FULL;
    }
}
