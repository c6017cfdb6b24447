package io.revtree.internal.commit.branch;

import io.revtree.internal.commit.graph.CommitObject;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A change that a caller wants to commit to a branch, whatever its head is by then. */
public interface CommitAttempt {

    /**
     * Applies the change to a head. This runs in the committing thread while it builds its draft, and again on a newer
     * head whenever another writer commits first.
     *
     * @param head the head to commit on, which may itself be a draft
     * @return the update of the branch
     * @throws RuntimeException to refuse the head; the commit fails with it if the head is confirmed
     */
    BranchUpdate onto(BranchHead head);

    /**
     * Returns the commit whose tree was edited, so that the change is merged with all later commits. It is null for a
     * change that is made anew on each head.
     */
    default @Nullable CommitObject madeOn() {
        return null;
    }

    /**
     * Returns the function that records a draft elsewhere before it is sent to the store; null for none. It is called anew for each
     * draft that moves the branch. Such a draft is published alone, so its base is in the store. If the function throws, the commit
     * fails without having been sent.
     */
    default @Nullable Consumer<Draft> announcer() {
        return null;
    }

    /**
     * Reports that the commit has landed. This is called once, in the order of the commits of this process, by the
     * thread that published the commit. It must be quick and throw nothing.
     *
     * @param before the head that the commit was made on
     * @param after the head that it became
     */
    default void landed(BranchHead before, BranchHead after) {}
}
