package io.revtree;

/**
 * The numbers of commits by which a revision is ahead of a base and behind it. They tell whether a branch has something to
 * merge, and whether it is out of date. Commits count over all parents; pruned ones do not count.
 *
 * <p>The count reads at most {@value #COUNTED_MAX} commits, newest first. A number that is not exact is a lower bound.
 *
 * @param ahead the number of commits that the revision has and the base lacks
 * @param behind the number of commits that the base has and the revision lacks
 * @param isAheadExact whether all commits ahead were counted
 * @param isBehindExact whether all commits behind were counted
 */
public record Divergence(int ahead, int behind, boolean isAheadExact, boolean isBehindExact) {

    /** Greatest number of commits that one count visits. */
    public static final int COUNTED_MAX = 2_000;

    /**
     * Returns whether the base is known to have every commit of the revision.
     *
     * @return true if a merge into the base would bring nothing
     */
    public boolean isMerged() {
        return ahead == 0 && isAheadExact;
    }
}
