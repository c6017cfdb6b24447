package io.revtree.status;

import io.revtree.CommitId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of a halt for an operator: the failure, the suspect commits, the changes that wait, and the commands that end it. Immutable.
 *
 * @param number its number among the halts of its reconciler; 0 if the absence of a failed target is all that halts the roll-outs
 * @param rollouts the numbers of the halted roll-outs, in ascending order
 * @param title these roll-outs with the names of their changes, and the reason, for people
 * @param error the error of the check, or else that of the first failed target; null for none
 * @param failed the number of targets that have caused it
 * @param causes the paths of the first five of them
 * @param suspects the commits whose changes the failed targets have received and not passed, the newest first; at most 50
 * @param passedBefore after a failed check, the last commits that had passed at these targets, the newest first. Their harm may show only now
 * @param held the number of sound targets that it holds
 * @param heldPlaces the fields and containers in which it holds all changes, for people
 * @param heldCommits the newest other commits that wait for its end
 * @param note a further fact that decides among the remedies, such as the reason why a revert is not among them; null for none
 * @param remedies the commands that end it, the recommended one first. None removes a target
 */
public record RolloutHalt(
        long number,
        List<Long> rollouts,
        String title,
        @Nullable String error,
        long failed,
        List<String> causes,
        List<CommitSummary> suspects,
        List<CommitSummary> passedBefore,
        long held,
        List<String> heldPlaces,
        List<CommitSummary> heldCommits,
        @Nullable String note,
        List<Remedy> remedies) {

    /**
     * A commit in one line.
     *
     * @param commit its id
     * @param author its author
     * @param subject the first line of its message
     * @param paths the first three nodes that it has edited
     * @param hasMorePaths whether it has edited further nodes
     */
    public record CommitSummary(
            CommitId commit, String author, String subject, List<String> paths, boolean hasMorePaths) {}

    /**
     * A command that ends a halt, or is the next step to its end.
     *
     * @param purpose its effect and its condition, for people, such as {@code to revert the suspect}
     * @param action the first word of the command, such as {@code revert}, {@code rollback}, {@code restore}, {@code retry} or {@code rollout}
     * @param command all words after {@code revtree}, quoted for a POSIX shell
     * @param commits the commits whose changes it reverses, the newest first
     */
    public record Remedy(String purpose, String action, String command, List<CommitId> commits) {}
}
