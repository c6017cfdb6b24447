package io.revtree;

/** Number of rounds of a random test: all with {@code -Drevtree.long=true}, one in 32 in the quick tier, and otherwise one in 8. */
public final class Rounds {

    private static final boolean LONG = Boolean.getBoolean("revtree.long") || Boolean.getBoolean("revtree.it.long");
    private static final int DIVISOR = LONG ? 1 : Integer.getInteger("revtree.rounds.divisor", 8);

    private Rounds() {}

    /** Returns the rounds of this run, given those of a long run. */
    public static int of(int all) {
        return (all + DIVISOR - 1) / DIVISOR;
    }
}
