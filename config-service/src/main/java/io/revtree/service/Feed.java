package io.revtree.service;

import io.revtree.CommitId;
import io.revtree.Registration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The changes of one branch that match one pattern. A feed costs nothing until it is watched. Thread-safe. */
public interface Feed {

    /** Returns the name of the branch. */
    String branch();

    /**
     * Returns the commit after which a watch begins.
     *
     * @param from a revision, or the id of a pruned commit, whose watch begins with the state; null for the newest commit
     *     when the feed was made
     */
    CommitId start(@Nullable String from);

    /**
     * Begins to watch. The listener is called for one event at a time.
     *
     * @param after the last commit that the listener knows; null to begin with the state
     */
    Watch watch(@Nullable CommitId after, Consumer<WatchEvent> listener);

    /** Returns whether the branch is known to be deleted. Listeners are not told of that. */
    boolean isDeleted();

    /** Returns whether the caller may still read anything that the pattern can match. Otherwise, its watches get no events. */
    default boolean isPermitted() {
        return true;
    }

    /** A running watch. */
    interface Watch extends Registration {

        /** Returns the last commit that the listener is done with, or that did not concern it; null before its first state. */
        @Nullable
        CommitId position();

        /** Sets the action for a server's refusal to go on for want of rights, after which no event comes. */
        default void onRefusal(Consumer<RuntimeException> action) {}
    }
}
