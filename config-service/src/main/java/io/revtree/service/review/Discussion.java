package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.ChangedPlace;
import io.revtree.internal.bridge.CommitGuard.Change;
import io.revtree.proposal.CommentProtos.StoredComment;
import io.revtree.service.Review.Comment;
import io.revtree.service.access.Identity;
import io.revtree.service.request.RequestException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The comments on a proposal, for one caller. A comment can quote any part of the change that its author saw, so its reader must be allowed
 * to read both that change and the present one, with their heirs. A shared comment is for all who see the proposal. Immutable.
 *
 * @param change the present change
 * @param changeId its id; empty if it has none
 */
record Discussion(ConfigRoot root, ProposalView view, Change change, String changeId) {
    /** The comments that the caller may read, and the number of the others. */
    record Shown(List<Comment> readable, int hidden) {}

    Shown comments() {
        List<StoredComment> all = Bridge.CORE.proposalRecords(root).comments().on(view.entry());
        boolean mayRead = !all.isEmpty() && mayRead();
        Map<String, Boolean> byCommits = new HashMap<>();
        Predicate<StoredComment> readsItsChange = each -> view.permit().readsAll()
                || (!changeId.isEmpty() && changeId.equals(each.getChange()))
                || byCommits.computeIfAbsent(each.getBase() + each.getHead(), _ -> readsChangeOf(each));
        List<Comment> readable = all.stream()
                .filter(each -> each.getIsShared() || (mayRead && readsItsChange.test(each)))
                .map(this::shown)
                .toList();
        return new Shown(readable, all.size() - readable.size());
    }

    private boolean mayRead() {
        return view.permit().readsAll() || (view.isAllReadable() && reads(change));
    }

    private boolean reads(Change some) {
        return some.firstEffectiveChange(Region.ALL, view.permit().readable()) == null;
    }

    private boolean readsChangeOf(StoredComment comment) {
        try {
            return !comment.getBase().isEmpty()
                    && reads(Bridge.CORE.asChange(root.diff(comment.getBase(), comment.getHead())));
        } catch (RevisionNotFoundException | SchemaMismatchException e) {
            return false; // the commits are gone, so the change could have been anywhere
        }
    }

    /** Refuses a caller who may not comment. */
    void checkWriter(boolean isShared) {
        Identity caller = view.permit().caller();
        if (caller.ceiling() == Identity.Ceiling.READ) {
            throw RequestException.forbidden(caller.name() + " has the role read, and commenting needs the role write");
        } else if (!isShared && !mayRead()) {
            throw RequestException.forbidden(caller.name() + " may not read all nodes that proposal "
                    + view.entry().getId() + " changes; comment with --shared, for all who see the proposal");
        }
    }

    /** Adds the comment of a caller who has passed {@link #checkWriter}. */
    Comment add(String text, boolean isShared) {
        StoredComment comment = StoredComment.newBuilder()
                .setAuthor(view.permit().caller().name())
                .setText(text)
                .setIsShared(isShared)
                .setChange(changeId)
                .setHead(StoredProposals.text(view.diff().head()))
                .setBase(isWithinBranch() ? StoredProposals.text(view.diff().base()) : "")
                .build();
        return shown(Bridge.CORE.proposalRecords(root).comments().add(view.entry(), comment));
    }

    /** The merge can reach further than the branch, such as to heirs that the target has gained since. */
    private boolean isWithinBranch() {
        return paths(view.diff().forRights(root)).containsAll(paths(change));
    }

    private static Set<ConfigPath> paths(Change some) {
        return Bridge.CORE.places(some, Region.ALL).stream()
                .map(ChangedPlace::path)
                .collect(Collectors.toSet());
    }

    private Comment shown(StoredComment stored) {
        String about = stored.getChange();
        boolean isCurrent = changeId.isEmpty()
                ? stored.getHead().equals(StoredProposals.text(view.diff().head()))
                : about.equals(changeId);
        return new Comment(
                stored.getAuthor(),
                StoredProposals.instant(stored.getTime()),
                about.isEmpty() ? null : ChangeId.parse(about),
                !isCurrent,
                stored.getText(),
                stored.getIsShared());
    }
}
