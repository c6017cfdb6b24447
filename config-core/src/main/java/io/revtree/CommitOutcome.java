package io.revtree;

/**
 * The effect that a submitted change had on its branch. Later commits of others have no part in it. Immutable.
 *
 * @param kind how the branch moved
 * @param commit the head of the branch after the change
 * @param previous the head on which the change landed; the id of {@code commit} if nothing changed
 */
public record CommitOutcome(Kind kind, Commit commit, CommitId previous) {

    /** The way in which a branch moved. */
    public enum Kind {

        /** A new commit was made. */
        COMMITTED,

        /** A merge moved the branch to an existing commit. */
        FAST_FORWARDED,

        /** The branch had the change already, and did not move. */
        UNCHANGED
    }
}
