package io.revtree;

/** Number of rounds of a random test: all with {@code -Drevtree.long=true}, a sixteenth in the quick tier, and otherwise an eighth. */
public final class Rounds {

    private static final boolean LONG = Boolean.getBoolean("revtree.long") || Boolean.getBoolean("revtree.it.long");
    private static final int DIVISOR = LONG ? 1 : Integer.getInteger("revtree.rounds.divisor", 8);

    private Rounds() {}

    /** Returns the rounds of this run, given those of a long run. */
    public static int of(int all) {
        return (all + DIVISOR - 1) / DIVISOR;
    }
}
