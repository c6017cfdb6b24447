package io.revtree;

/**
 * A change that is ready to be previewed or committed: a transaction, edits, a merge, a revert, a cherry-pick or an
 * upgrade of the schema. A program that offers dry runs handles all of them in one way.
 *
 * <pre>{@code
 * PreparedCommit merge = root.prepareMerge("next", conflict -> MergeChoice.LEAVE);
 * if (merge.preview().violations().isEmpty()) {
 *     CommitOutcome outcome = merge.submit();
 * }
 * }</pre>
 */
public interface PreparedCommit {

    /**
     * Returns the result that a commit would have now, on the newest state in the store. Before hooks and checks are
     * called, and nothing is written. An {@link CommitOptions#expect expected} change id has no effect on it.
     *
     * @return the changes, conflicts and violations, and the id of the change
     * @throws RejectedChangeException if a before hook refuses the change, or a check throws or takes too long
     */
    ConfigPreview preview();

    /**
     * Commits the change.
     *
     * @return the effect on the branch
     * @throws MergeConflictException if conflicts are left
     * @throws RuleViolationException if checks report violations
     * @throws UnexpectedChangeException if another change was {@link CommitOptions#expect expected}
     * @throws RejectedChangeException if a before hook refuses the change, or a check throws or takes too long
     */
    CommitOutcome submit();
}
