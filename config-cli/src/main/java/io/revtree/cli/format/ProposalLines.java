package io.revtree.cli.format;

import io.revtree.CommitId;
import io.revtree.cli.terminal.Style;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.text.Text;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Formats proposals and their states. */
public final class ProposalLines {

    private ProposalLines() {}

    /** Returns a line with the id, state, time, proposer, branch, target, title and any status, separated by tabs. */
    public static String line(Proposal proposal, Style style) {
        return String.join(
                "\t",
                style.id(Long.toString(proposal.id())),
                proposal.state().name().toLowerCase(Locale.ROOT),
                style.time(proposal.time()),
                Text.plain(proposal.proposer()),
                Text.plain(proposal.branch()),
                Text.plain(proposal.into()),
                Text.plain(proposal.title()) + status("\t", proposal, style.isForReader()));
    }

    /** A pipe gets "taken back" for a rollback, which the manual promises to scripts. */
    private static String status(String separator, Proposal proposal, boolean isForReader) {
        Proposal.Status status = proposal.status();
        if (isForReader && status == Proposal.Status.TAKEN_BACK) {
            return separator + "rolled back";
        }
        return status == null
                ? ""
                : separator + status.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * Returns the note for a new proposal.
     *
     * @param nextCommand turns arguments into a command that the user can type for the same tree
     */
    public static String opened(Proposal proposal, UnaryOperator<String> nextCommand) {
        return Text.plain("proposal " + proposal.id() + " is open, and " + proposal.into()
                + " is unchanged until it lands; to review it: " + nextCommand.apply("proposals " + proposal.id()));
    }

    /** Returns how a proposal has ended, or what it lacks to land. */
    public static String state(Review review) {
        Proposal proposal = review.proposal();
        if (proposal.state() != Proposal.State.OPEN) {
            return end(proposal);
        }
        if (review.whyNotLand() != null) {
            String verdict = proposal.status() == Proposal.Status.READY ? "ready to land, but " : "cannot land: ";
            return Text.plain(verdict + review.whyNotLand());
        }
        return "ready to land";
    }

    /** Returns who has ended a proposal, with the commit or the reason. */
    public static String end(Proposal proposal) {
        CommitId commit = proposal.commit();
        return Text.plain(proposal.state().name().toLowerCase(Locale.ROOT) + " by " + proposal.endedBy()
                + (commit == null ? "" : " as commit " + CommitLines.shortId(commit)) + status(", ", proposal, true)
                + (proposal.reason() == null ? "" : ": " + proposal.reason()));
    }
}
