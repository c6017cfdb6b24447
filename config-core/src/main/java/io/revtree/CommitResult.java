package io.revtree;

import java.util.Optional;

/**
 * The value that the function of {@link ConfigBranch#commit} has returned, together with the commit of its edits.
 *
 * @param <R> the type of the value
 * @param value the result of the function's last run
 * @param outcome the effect on the branch, whose changes {@link ConfigRoot#diff(CommitOutcome)} returns
 */
public record CommitResult<R>(R value, CommitOutcome outcome) {

    /**
     * Returns the commit of the edits.
     *
     * @return the commit; empty if the function has changed nothing, as when a request is repeated
     */
    public Optional<Commit> commit() {
        return outcome.kind() == CommitOutcome.Kind.UNCHANGED ? Optional.empty() : Optional.of(outcome.commit());
    }
}
