package io.revtree.internal.workflow.proposal;

import io.revtree.ConfigPath;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.proposal.CommentProtos.CommentRecords;
import io.revtree.proposal.CommentProtos.StoredComment;
import io.revtree.proposal.ProposalProtos.Entry;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The side branch with the comments on proposals. It stands apart, so that a list of proposals loads no comment, and release 0.4 never
 * rewrites one. Thread-safe.
 */
public final class ProposalComments {
    /** The greatest length of a comment in UTF-8. */
    public static final int TEXT_BYTES_MAX = 64 << 10;

    private static final int PROPOSAL_BYTES_MAX = 1 << 20;
    private static final int COMMENTS_MAX = 1_000;

    /** The number of comments on which a receiver of notifications can catch up. */
    private static final int RECENT_MAX = 200;

    private final Repository repository;
    private final ProposalEntries entries;
    private final SideBranch<Tree> side;

    public ProposalComments(Repository repository, ProposalEntries entries) {
        this.repository = repository;
        this.entries = entries;
        this.side = SideBranch.ofTree(repository, SideRefs.COMMENTS, CommentRecords.getDefaultInstance());
    }

    /** Returns the comments on a proposal, oldest first. */
    public List<StoredComment> on(Entry entry) {
        return side.read(tree -> tree == null ? List.of() : on(tree, entry.getToken()));
    }

    private static List<StoredComment> on(Tree tree, long proposal) {
        return table(tree).range(hex(proposal), "").toList();
    }

    /** Returns the newest comments on all proposals without their texts, oldest first. */
    public List<StoredComment> recent() {
        return side.read(tree -> tree == null ? List.of() : header(tree).getRecentList());
    }

    /**
     * Adds a comment, and returns it with its time.
     *
     * @param given the author, the text, and the ids of the change and its commits
     * @throws LimitExceededException if the proposal has no room for it
     */
    public StoredComment add(Entry entry, StoredComment given) {
        StoredComment notice = StoredComment.newBuilder()
                .setProposal(entry.getToken())
                .setToken(SystemCalls.random())
                .setAuthor(given.getAuthor())
                .setTime(repository.now())
                .build();
        Tree _ = side.commit(tree -> {
            List<StoredComment> earlier = on(tree, entry.getToken());
            if (earlier.stream().anyMatch(each -> each.getToken() == notice.getToken())) {
                return tree;
            }
            checkRoom(entry, earlier, given.getTextBytes().size());
            return append(withoutOrphans(tree), notice, given);
        });
        return given.toBuilder().mergeFrom(notice).build();
    }

    private static void checkRoom(Entry entry, List<StoredComment> earlier, int bytes) {
        int room = PROPOSAL_BYTES_MAX
                - earlier.stream().mapToInt(each -> each.getTextBytes().size()).sum();
        if (earlier.size() >= COMMENTS_MAX) {
            throw new LimitExceededException(
                    "/",
                    "proposal " + entry.getId() + " has " + COMMENTS_MAX
                            + " comments, and takes no more; it can still be approved and landed");
        } else if (bytes > room) {
            throw new LimitExceededException(
                    "/",
                    "the comment has " + bytes + " bytes, and proposal " + entry.getId() + " has only " + room
                            + " left of its 1 MiB for comments; shorten it, or go on without it");
        }
    }

    private static Tree append(Tree tree, StoredComment notice, StoredComment given) {
        CommentRecords.Builder header = header(tree).toBuilder();
        int count = header.getRecentCount();
        long serial = count == 0 ? 1 : header.getRecent(count - 1).getSerial() + 1;
        StoredComment numbered = notice.toBuilder().setSerial(serial).build();
        header.addRecent(numbered);
        if (count >= RECENT_MAX) {
            header.removeRecent(0);
        }
        if (!header.getProposalsList().contains(notice.getProposal())) {
            header.addProposals(notice.getProposal());
        }
        return table(tree)
                .put(given.toBuilder()
                        .mergeFrom(numbered)
                        .setKey(hex(notice.getProposal()) + hex(serial))
                        .build())
                .writeTo(tree.update(ConfigPath.ROOT, header.build(), false));
    }

    /** Removes the comments of proposals that are not remembered any more. */
    public void removeOrphans() {
        Tree _ = side.commitIfExists(this::withoutOrphans);
    }

    /** The entries are read after the comments, so an absent one is gone for good. */
    private Tree withoutOrphans(Tree tree) {
        Set<Long> kept = entries.all().stream().map(Entry::getToken).collect(Collectors.toSet());
        CommentRecords.Builder header = header(tree).toBuilder().clearProposals();
        SideTable<StoredComment> table = table(tree);
        for (long proposal : header(tree).getProposalsList()) {
            if (kept.contains(proposal)) {
                header.addProposals(proposal);
            } else {
                on(tree, proposal).forEach(table::remove);
            }
        }
        return table.writeTo(tree.update(ConfigPath.ROOT, header.build(), false));
    }

    private static CommentRecords header(Tree tree) {
        return (CommentRecords) tree.root().message();
    }

    private static SideTable<StoredComment> table(Tree tree) {
        return new SideTable<>(tree, CommentRecords.COMMENTS_FIELD_NUMBER, StoredComment.class);
    }

    private static String hex(long number) {
        return HexFormat.of().toHexDigits(number);
    }
}
