package io.revtree.server;

import io.revtree.Commit;
import io.revtree.ConfigTransaction;
import io.revtree.PrunedRevisionException;
import io.revtree.json.JsonPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Commits: {@code POST /v1/commits} with several edits, and {@code GET /v1/commits/ID}. */
final class CommitsResource {

    static final String PREFIX = "/v1/commits";

    private static final int EDITS_MAX = 10_000;

    private final ServedTree tree;
    private final Committer committer;

    CommitsResource(ServedTree tree, Committer committer) {
        this.tree = tree;
        this.committer = committer;
    }

    Reply reply(Call call) {
        String rest = call.path().substring(PREFIX.length());
        if (rest.isEmpty()) {
            if (!call.method().equals("POST")) {
                throw HttpFault.notAllowed(call.method(), "POST");
            }
            return commit(call);
        }
        call.parameters().refuseOthers();
        Commit commit = tree.root().at(call.nameBelow(PREFIX)).commit();
        FirstChanges changes = changes(commit);
        if (changes == null) {
            return Reply.json(out -> TreeJson.commit(out, commit));
        }
        TreeJson json = tree.json();
        return Reply.json(out -> json.commit(out, commit, changes));
    }

    /** Returns what a commit changed in its first parent; null for the first commit, and if the parent was pruned. */
    @Nullable
    FirstChanges changes(Commit commit) {
        if (commit.parents().isEmpty()) {
            return null;
        }
        try {
            return FirstChanges.of(tree.root()
                    .diff(commit.parents().get(0).toString(), commit.id().toString()));
        } catch (PrunedRevisionException e) {
            return null;
        }
    }

    /** One edit of a commit, already parsed. */
    @FunctionalInterface
    interface Edit {
        void apply(ConfigTransaction transaction);

        /** Makes the commit depend on what the edit replaces. Called before all edits, unless they are to be merged. */
        default void requireReplaced(ConfigTransaction transaction) {}
    }

    private Reply commit(Call call) {
        JsonPart body = JsonBody.read(call, Reply.JSON, Map.of("$.edits", EDITS_MAX));
        body.refuseOthers("message", "base", "require", "edits");
        JsonPart message = body.member("message");
        JsonPart base = body.member("base");
        List<Edit> all = new ArrayList<>();
        if (message != null) {
            String text = message.text();
            String parameter = call.parameters().text("message");
            if (parameter != null && !parameter.equals(text)) {
                throw message.refusal("the parameter message has another text; give one of them");
            }
            all.add(transaction -> transaction.message(text));
        }
        all.addAll(new JsonEdits(tree.json(), tree.newest(call)).read(body));
        CommitOutcome outcome = commit(call, base == null ? null : base.text(), all);
        return outcome.reply(tree.json()).with(outcome.commit() == null ? 200 : 201);
    }

    /**
     * Makes one commit of several edits.
     *
     * @param base the commit that the client had read, with whose successors the edits are merged; null for the newest
     */
    CommitOutcome commit(Call call, @Nullable String base, List<Edit> edits) {
        Preconditions.refuse(call, "give base, the commit that was read, and require for places that must not change");
        Consumer<ConfigTransaction> all = transaction -> edits.forEach(edit -> edit.apply(transaction));
        if (base != null) {
            return committer.editSince(call, base, all);
        }
        ConflictParameters.of(call).refuseWithoutBase();
        return committer.edit(call, transaction -> {
            edits.forEach(edit -> edit.requireReplaced(transaction));
            all.accept(transaction);
        });
    }

    /** Refuses a commit without edits, or with too many. */
    static void checkCount(int edits) {
        if (edits == 0 || edits > EDITS_MAX) {
            throw HttpFault.badRequest("a commit has 1 to " + EDITS_MAX + " edits, not " + edits);
        }
    }
}
