package io.revtree.service.review;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.NodeReader;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.Unrevealed;
import io.revtree.service.UpgradedState;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Choices;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.Format;
import io.revtree.service.text.Json;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A proposed extension of the schema that is proposed again, with numbers that are free on the target branch. Two teams that add a field at
 * the same time take the same number, and their schemas do not merge. The values move by their names. It needs only the caller's ordinary
 * requests, so the usual rights apply. Used once.
 */
public final class RenewedProposal {

    private final TreeService tree;
    private final Proposal proposal;
    private final TreeHead target;
    private final TreeState base;
    private final TreeState proposed;
    private final UpgradedState renewed;
    private final List<Edit> edits = new ArrayList<>();

    private RenewedProposal(TreeService tree, Proposal proposal, CommitId base, CommitId head) {
        this.tree = tree;
        this.proposal = proposal;
        this.target = tree.head(proposal.into());
        this.base = tree.at(base.toString());
        this.proposed = tree.at(head.toString());
        if (proposed.schema().files().equals(this.base.schema().files())
                || Bridge.beyondExtension(this.base.schema(), proposed.schema()) != null) {
            throw RequestException.unfit(
                    "the change of proposal " + proposal.id() + " is not one that only adds fields to the schema;"
                            + " merge " + proposal.into() + " into its branch, or repeat the command that made it");
        }
        Schema stored = target.schema();
        this.renewed = UpgradedState.of(
                target,
                SchemaWrite.builder(stored, Bridge.renumbered(this.base.schema(), proposed.schema(), stored), null)
                        .build());
    }

    /**
     * Proposes the change of an open proposal anew, and rejects the old one. The new one needs its own approvals.
     *
     * @param caller the name of the caller, who must be the only author; any other could then approve their own change
     * @param failOn the advice that refuses the new proposal, and leaves the old one open
     * @return the outcome with the new proposal; without one if the target has all of the change
     */
    public static Outcome of(TreeService tree, Review review, String caller, Set<AdviceCode> failOn) {
        Proposal old = review.proposal();
        CommitId base = review.mergeBase();
        CommitId head = review.head();
        if (old.state() != Proposal.State.OPEN || base == null || head == null) {
            throw RequestException.unfit(
                    "proposal " + old.id() + " has ended or lost its branch; repeat the command that made it");
        } else if (!caller.equals(old.proposer())) {
            throw RequestException.forbidden("only " + old.proposer() + " may propose proposal " + old.id()
                    + " anew, so that it stays their change");
        } else if (review.hasHidden()
                || review.commitCount() > review.commits().size()
                || review.commits().stream().anyMatch(commit -> !commit.author().equals(caller))) {
            throw RequestException.forbidden("proposal " + old.id()
                    + " has hidden parts or commits of others; reject it, and let them make the change again");
        }
        Outcome outcome = new RenewedProposal(tree, old, base, head).propose(failOn);
        Proposal opened = outcome.proposal();
        int comments = review.comments().size() + review.hiddenComments();
        if (opened != null && opened.id() != old.id() && comments > 0) {
            tree.proposals()
                    .comment(
                            opened.id(),
                            "This replaces proposal " + old.id() + ", which has "
                                    + Text.count(comments, "comment", "comments")
                                    + ". Read that first: revtree proposals " + old.id(),
                            null,
                            true);
        }
        if (opened == null || opened.id() != old.id()) {
            tree.proposals()
                    .reject(
                            old.id(),
                            opened == null ? old.into() + " has this change" : "proposed anew as " + opened.id());
        }
        return outcome;
    }

    private Outcome propose(Set<AdviceCode> failOn) {
        tree.diff(new DiffRequest(
                        base.commit().id().toString(), proposed.commit().id().toString(), null, false))
                .changes()
                .forEach(this::repeat);
        return target.changeSchema(
                        new SchemaWrite(
                                renewed.schema(),
                                null,
                                new Write.Edits(
                                        edits, List.of(), target.commit().id().toString())),
                        new WriteOptions(proposal.title(), false, null, Choices.NONE, 0, null)
                                .by(Passage.PROPOSAL)
                                .failingOn(failOn),
                        nodes -> {})
                .outcome();
    }

    private void repeat(ConfigChange change) {
        String path = change.path();
        switch (change.kind()) {
            case LIST -> {
                requireUnchanged(path);
                try (Stream<Message> children =
                        readerFor(Objects.requireNonNull(change.after())).list(path, -1)) {
                    edits.add(new Edit.PutChildren(
                            path,
                            children.map(child -> parse(path, json(child, proposed)))
                                    .toList()));
                }
            }
            case REMOVE -> {
                boolean isBelowRemoved = !edits.isEmpty()
                        && edits.get(edits.size() - 1) instanceof Edit.Remove above
                        && path.startsWith(above.path() + "/");
                if (!isBelowRemoved && target.exists(path)) {
                    requireUnchanged(path);
                    edits.add(new Edit.Remove(path));
                }
            }
            default -> edits.add(new Edit.Put(path, parse(path, merged(change)), false));
        }
    }

    /** Returns the target's node with the fields that the proposal has changed. */
    private JsonObject merged(ConfigChange change) {
        String path = change.path();
        Message node = Objects.requireNonNull(change.after());
        boolean exists = target.exists(path);
        if (!exists && change.before() != null) {
            throw conflict(path);
        }
        JsonObject before = json(change.before() == null ? null : base.get(path, 0), base);
        JsonObject after = json(node, proposed);
        NodeReader reader = readerFor(node);
        @SuppressWarnings("ReferenceEquality") // the same reader would read the same node
        JsonObject plain = reader == proposed ? after : json(reader.get(path, 0), proposed);
        JsonObject now = json(exists ? target.get(path, 0) : null, target);
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        for (String name : names) {
            JsonElement present = now.get(name);
            if (Objects.equals(before.get(name), after.get(name)) || Objects.equals(present, after.get(name))) {
                continue;
            } else if (!Objects.equals(present, before.get(name))) {
                throw conflict(path + " " + name);
            }
            now.remove(name);
            if (after.has(name)) {
                now.add(name, plain.get(name));
            }
        }
        return now;
    }

    private void requireUnchanged(String path) {
        if (!base.tag(path, -1).content().equals(target.tag(path, -1).content())) {
            throw conflict(path);
        }
    }

    private RuntimeException conflict(String place) {
        return StoredProposals.conflict(place + " has also changed on branch '" + proposal.into()
                + "'; reject proposal " + proposal.id() + ", and make its change again on the present values");
    }

    /** A sealed text is bound to the number of its field, so one in a new field must be revealed and sealed again. */
    private NodeReader readerFor(Message node) {
        return Bridge.hasNewSecret(base.schema(), proposed.schema(), node)
                ? proposed.revealing(new Unrevealed())
                : proposed;
    }

    private static JsonObject json(@Nullable Message node, TreeState state) {
        return node == null
                ? new JsonObject()
                : JsonParser.parseString(new Json(UpgradedState.codecOf(state.schema())).whole(node, Format.JSON))
                        .getAsJsonObject();
    }

    private Message parse(String path, JsonObject node) {
        return new Json(UpgradedState.codecOf(renewed.schema()))
                .parseWhole(
                        Format.JSON.source(node.toString()), renewed.place(path).type(), path);
    }
}
