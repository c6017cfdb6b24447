package io.revtree.server;

import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import java.util.function.Function;

/**
 * Commits that are made from other commits: {@code POST} of {@code merge}, {@code revert}, {@code cherry-pick} and
 * {@code restore}.
 */
final class MergeResource {

    private final ServedTree tree;
    private final Committer committer;

    MergeResource(ServedTree tree, Committer committer) {
        this.tree = tree;
        this.committer = committer;
    }

    Reply reply(Call call, String action) {
        if (!call.method().equals("POST")) {
            throw HttpFault.notAllowed(call.method(), "POST");
        }
        JsonBody.refuse(call);
        return make(call, action).reply(tree.json());
    }

    /** Makes the commit that the parameters describe. */
    CommitOutcome make(Call call, String action) {
        String revision = call.parameters().required("rev");
        ConflictParameters choices = ConflictParameters.of(call);
        if (action.equals("restore")) {
            Preconditions.refuse(call, "give base, the commit that was read; it does for path what require does");
            return restore(call, revision, choices);
        }
        Preconditions.refuse(
                call, "changes by others are merged, or are conflicts; POST /v1/commits has base and require");
        return switch (action) {
            case "merge" -> make(call, revision, choices, ConfigBranch::merge, ConfigBranch::previewMerge);
            case "revert" -> make(call, revision, choices, ConfigBranch::revert, ConfigBranch::previewRevert);
            default -> make(call, revision, choices, ConfigBranch::cherryPick, ConfigBranch::previewCherryPick);
        };
    }

    private CommitOutcome restore(Call call, String revision, ConflictParameters choices) {
        String path = call.parameters().required("path");
        String base = call.parameters().text("base");
        if (base == null) {
            choices.refuseWithoutBase();
            return committer.edit(call, transaction -> transaction.restore(path, revision));
        }
        // A caller who decides conflicts gets a merge; for others, any change of the place is a conflict.
        return committer.editSince(
                call,
                base,
                transaction -> (choices.isGiven() ? transaction : transaction.require(path)).restore(path, revision));
    }

    private CommitOutcome make(
            Call call,
            String revision,
            ConflictParameters choices,
            Merging<Commit> commit,
            Merging<ConfigPreview> preview) {
        Function<ConfigBranch, Function<Conflict, MergeChoice>> decide = branch -> choices.decide(
                tree.root(), branch, () -> preview.apply(branch, revision, conflict -> MergeChoice.LEAVE));
        return committer.make(
                call,
                branch -> commit.apply(branch, revision, decide.apply(branch)),
                branch -> preview.apply(branch, revision, decide.apply(branch)));
    }

    /** A method of a branch that merges the changes of a revision, or previews that. */
    @FunctionalInterface
    private interface Merging<R> {
        R apply(ConfigBranch branch, String revision, Function<Conflict, MergeChoice> decide);
    }
}
