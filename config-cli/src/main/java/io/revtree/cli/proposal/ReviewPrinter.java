package io.revtree.cli.proposal;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.format.ConflictLines;
import io.revtree.cli.format.HeirLines;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.format.SchemaLines;
import io.revtree.cli.format.SummaryLines;
import io.revtree.cli.format.ViolationLines;
import io.revtree.cli.terminal.Output;
import io.revtree.internal.proto.value.ChangeLines;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.request.Advice;
import io.revtree.service.request.TimeText;
import io.revtree.service.summary.ChangeGroup;
import io.revtree.service.summary.ChangeSummary;
import io.revtree.service.text.Text;
import io.revtree.status.Deadline;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Printer of a proposal for its reviewer: who asks for what, the change, the comments and the approvals. No line begins with a user's text, so that no
 * title can pass for a change or its id.
 */
record ReviewPrinter(TreeConnection tree, Output out) {

    private static final int CHANGE_DIGITS = 12;

    /** The characters that move a terminal's cursor. A tab stays, since a comment may be a diff. */
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\t]]");

    ReviewPrinter {
        out = out.forPeople();
    }

    void print(Review review) {
        printHeading(review);
        printCommits(review);
        out.line("");
        printChange(review);
        out.line("");
        printAdvice(review.change().advice());
        review.comments().forEach(this::printComment);
        if (review.hiddenComments() > 0) {
            line("(" + Text.count(review.hiddenComments(), "comment", "comments") + " that you may not read)");
            out.line("");
        }
        printState(review);
    }

    private void printHeading(Review review) {
        Proposal proposal = review.proposal();
        out.line(out.style()
                .heading(("proposal " + proposal.id()
                                + (proposal.title().isEmpty() && review.hasHidden()
                                        ? ", whose title is hidden because you may read only a part"
                                        : ": " + Text.plain(proposal.title())))
                        .strip()));
        line("proposed by " + proposal.proposer() + " " + out.style().moment(proposal.time()));
        line("merges " + proposal.branch() + commit(" at ", review.head()) + " into " + proposal.into()
                + commit(", merge base ", review.mergeBase()));
        Deadline deadline = proposal.deadline();
        if (deadline != null) {
            line("deadline " + TimeText.of(deadline.within()) + " after landing"
                    + (deadline.reconciler() == null
                            ? ""
                            : ", confirmed once " + deadline.reconciler() + " has applied it"));
        }
        ChangeId id = review.change().changeId();
        if (id != null) {
            line("change " + id);
        }
    }

    private void printCommits(Review review) {
        for (Commit commit : review.commits()) {
            line(commit("commit ", commit.id())
                    + (CommitLines.isHidden(commit)
                            ? ""
                            : " by " + commit.author() + " " + out.style().moment(commit.time())));
            commit.message().lines().forEach(text -> line(("  | " + text).stripTrailing()));
        }
        int unlisted = review.commitCount() - review.commits().size();
        if (unlisted > 0) {
            line("(" + Text.count(unlisted, "further commit", "further commits") + ")");
        }
    }

    /** Prints the changes by group. A move is one line, and equal edits stand together below their number. */
    private void printNodes(Review review) {
        FirstChanges changes = review.change().changes();
        ChangeLines printer = tree.changeLines(out, false);
        ChangeSummary summary = ChangeSummary.of(tree.service(), changes);
        if (summary != null && changes.count() > 1) {
            line("nodes: " + SummaryLines.counts(summary));
        }
        review.change().reach().forEach(each -> line("reconciler " + SummaryLines.reach(each)));
        if (summary == null) {
            changes.shown().forEach(printer::print);
            return;
        }
        Iterator<ConfigChange> ordered = summary.at(summary.groups().stream()
                        .filter(group -> group.kind() != ChangeGroup.Kind.MOVE)
                        .flatMap(group -> group.positions().stream())
                        .toList())
                .iterator();
        for (ChangeGroup group : summary.groups()) {
            if (group.kind() == ChangeGroup.Kind.MOVE) {
                line(SummaryLines.move(group));
                continue;
            } else if (group.kind() == ChangeGroup.Kind.UPDATE && group.count() > 1) {
                line("the same edit in " + group.count() + " nodes:");
            }
            group.positions().forEach(position -> printer.print(ordered.next()));
        }
    }

    private void printChange(Review review) {
        Outcome change = review.change();
        SchemaLines.print(change.changes().schema(), out);
        printNodes(review);
        HeirLines.print(change.heirs(), tree.service(), out::line);
        int conflicts = new ConflictLines(tree.json(), out).print(change.conflicts(), conflict -> null);
        change.violations().forEach(new ViolationLines(out)::print);
        long unshown = change.violationCount() - change.violations().size();
        if (unshown > 0) {
            line("(" + Text.count(unshown, "further violation", "further violations") + ")");
        }
        if (review.hasHidden()) {
            line("(parts that you may not read are left out)");
        } else if (change.changes().isEmpty() && conflicts == 0) {
            line("(no changes)");
        }
    }

    private void printAdvice(List<Advice> advice) {
        advice.forEach(each -> out.line(out.style().conflict("warning: " + AdviceLines.line(each))));
        if (!advice.isEmpty()) {
            out.line("");
        }
    }

    private void printComment(Review.Comment comment) {
        ChangeId change = comment.change();
        line((comment.isShared() ? "shared " : "") + "comment by " + comment.author() + " "
                + out.style().moment(comment.time())
                + (change == null ? "" : " on change " + change.toString().substring(0, CHANGE_DIGITS))
                + (comment.isOutdated() ? " (an earlier change)" : ""));
        comment.text()
                .lines()
                .forEach(text -> out.line("  | " + CONTROLS.matcher(text).replaceAll(" ")));
        out.line("");
    }

    private void printState(Review review) {
        for (Review.Approval approval : review.approvals()) {
            String who = approval.approver() + " " + out.style().moment(approval.time()) + " for change "
                    + approval.change().toString().substring(0, CHANGE_DIGITS);
            line(
                    approval.whyVoid() == null
                            ? "approved by " + who
                            : "void approval by " + who + ": " + approval.whyVoid());
        }
        review.waiting().forEach(paths -> line("not approved: " + paths.sentence()));
        line(ProposalLines.state(review));
    }

    private static String commit(String before, @Nullable CommitId id) {
        return id == null ? "" : before + CommitLines.shortId(id);
    }

    private void line(String text) {
        out.line(Text.plain(text));
    }
}
