package io.revtree.service;

import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.UnexpectedChangeException;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;

/** The newest state of a branch when it was asked for. A front end reads a request by its schema, and then writes. */
public interface TreeHead extends TreeState {

    /** Returns the name of the branch. */
    String branch();

    /**
     * Makes one commit on the branch, or previews it. The branch may have moved on since this state.
     *
     * @throws MergeConflictException if conflicts are left undecided; a dry run returns them instead
     * @throws RuleViolationException if checks refuse the commit; a dry run returns the violations instead
     * @throws UnexpectedChangeException if the change is not the expected one
     * @throws RequestException if the request makes no sense, or one of its conditions does not hold
     */
    Outcome write(Write write, WriteOptions options);
}
