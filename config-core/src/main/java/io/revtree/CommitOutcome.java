package io.revtree;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The effect that a submitted change had on its branch. Later commits of others have no part in it.
 * {@link ConfigRoot#diff(CommitOutcome)} returns its changes. Immutable.
 */
public final class CommitOutcome {

    /** The way in which a branch moved. */
    public enum Kind {

        /** A new commit was made. */
        COMMITTED,

        /** A merge moved the branch to an existing commit. */
        FAST_FORWARDED,

        /** The branch had the change already, and did not move. */
        UNCHANGED
    }

    private final Kind kind;
    private final Commit commit;
    private final CommitId previous;

    /** An opaque token by which the root that made the commit finds its changes in memory. */
    private final @Nullable Object receipt;

    /**
     * Creates an outcome.
     *
     * @param kind how the branch moved
     * @param commit the head of the branch after the change
     * @param previous the head on which the change landed; the id of {@code commit} if nothing changed
     */
    public CommitOutcome(Kind kind, Commit commit, CommitId previous) {
        this(kind, commit, previous, null);
    }

    private CommitOutcome(Kind kind, Commit commit, CommitId previous, @Nullable Object receipt) {
        this.kind = kind;
        this.commit = commit;
        this.previous = previous;
        this.receipt = receipt;
    }

    /**
     * Returns how the branch moved.
     *
     * @return the kind of the move
     */
    public Kind kind() {
        return kind;
    }

    /**
     * Returns the head of the branch after the change.
     *
     * @return the commit
     */
    public Commit commit() {
        return commit;
    }

    /**
     * Returns the head on which the change landed.
     *
     * @return its id; that of {@link #commit} if nothing changed
     */
    public CommitId previous() {
        return previous;
    }

    CommitOutcome withReceipt(Object token) {
        return new CommitOutcome(kind, commit, previous, token);
    }

    @Nullable
    Object receipt() {
        return receipt;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof CommitOutcome other
                && kind == other.kind
                && commit.equals(other.commit)
                && previous.equals(other.previous);
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind, commit, previous);
    }

    @Override
    public String toString() {
        return kind + " from " + previous + " to " + commit.id();
    }
}
