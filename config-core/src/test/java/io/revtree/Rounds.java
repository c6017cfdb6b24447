package io.revtree;

/** Number of rounds of a random test: all with {@code -Drevtree.long=true}, otherwise a quarter. */
public final class Rounds {

    private static final boolean LONG = Boolean.getBoolean("revtree.long") || Boolean.getBoolean("revtree.it.long");

    private Rounds() {}

    /** Returns the rounds of this run, given those of a long run. */
    public static int of(int all) {
        return LONG ? all : (all + 3) / 4;
    }
}
