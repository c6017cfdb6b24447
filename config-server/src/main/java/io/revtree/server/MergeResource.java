package io.revtree.server;

import io.revtree.Conflict;
import io.revtree.ConflictChoices;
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
            throw HttpApi.notAllowed(call, "POST");
        }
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
        Function<Conflict, MergeChoice> decide = choices.limit(
                ConflictChoices.parse(choices.take()).in(tree.root().head()), tree.root(), tree.branch(call));
        return switch (action) {
            case "merge" ->
                committer.make(
                        call,
                        branch -> branch.merge(revision, decide),
                        branch -> branch.previewMerge(revision, decide));
            case "revert" ->
                committer.make(
                        call,
                        branch -> branch.revert(revision, decide),
                        branch -> branch.previewRevert(revision, decide));
            default ->
                committer.make(
                        call,
                        branch -> branch.cherryPick(revision, decide),
                        branch -> branch.previewCherryPick(revision, decide));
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
}
