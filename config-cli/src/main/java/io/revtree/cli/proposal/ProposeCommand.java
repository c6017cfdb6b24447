package io.revtree.cli.proposal;

import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.advice.FailOnOption;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.command.ServerAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.confirm.DeadlineOptions;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.AdviceException;
import io.revtree.service.review.RenewedProposal;
import io.revtree.service.text.Text;
import io.revtree.status.Deadline;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code propose} command, which asks for a branch to be merged after a review. */
@Command(
        name = "propose",
        description = {
            "Ask for a branch to be merged after a review.",
            "The command prints the id of the proposal.",
            "Later commits on the branch belong to the proposal too. A deadline begins when the proposal lands. For a"
                    + " single change, add --propose to the command that makes it."
        },
        footer = {
            "",
            "Examples:",
            "  revtree propose faster-gold -m 'raise the rate of gold'",
            "  revtree propose --anew 7"
        })
public final class ProposeCommand extends ProposalCommand {

    @Parameters(arity = "0..1", paramLabel = "BRANCH", description = "The branch that has the change.")
    private @Nullable String source;

    @Option(
            names = "--into",
            paramLabel = "BRANCH",
            description = "The branch to merge into; by default that of --branch.")
    private @Nullable String into;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TITLE",
            description = "The purpose of the change.")
    private @Nullable String title;

    @Option(
            names = "--anew",
            paramLabel = "PROPOSAL",
            description = "Replace a proposal whose new fields have numbers that were taken meanwhile.")
    private @Nullable Long outdated;

    @Mixin
    private KeyFileOption key = new KeyFileOption();

    @Mixin
    private DeadlineOptions deadline = new DeadlineOptions();

    @Override
    protected void run(Output out) {
        if (outdated != null) {
            renew(outdated, out);
            return;
        } else if (source == null || title == null) {
            throw usage(
                    source == null
                            ? "the branch is missing; name the one that has the change"
                            : "the title is missing; give it with -m");
        }
        if (into != null && namedBranch() != null && !into.equals(namedBranch())) {
            throw usage("--into and --branch name different destinations; give one of them");
        }
        Deadline within = deadline.ofProposal();
        try (TreeConnection tree = openToWrite(author())) {
            print(tree.service().proposals().propose(source, into == null ? tree.branch() : into, title, within), out);
        }
    }

    private void renew(long id, Output out) {
        if (source != null || into != null || title != null || deadline.ofProposal() != null) {
            throw usage("--anew keeps the branch and the title of the proposal; give nothing but its id");
        }
        Set<AdviceCode> failOn = new FailOnOption().codes(terminal());
        AdviceLines advice = new AdviceLines(terminal(), this::nextCommand);
        try (TreeConnection tree = openToCommit(author(), key, false)) {
            Review review = review(tree, id, 0);
            String caller =
                    address() instanceof ServerAddress server ? server.caller().name() : author().name(terminal());
            refusals(tree, out, review.proposal()).run(() -> {
                Outcome outcome = RenewedProposal.of(tree.service(), review, caller, failOn);
                Proposal opened = outcome.proposal();
                advice.print(outcome.advice());
                if (opened == null) {
                    note(Text.plain(review.proposal().into()) + " has all of the change, so proposal " + id
                            + " is closed");
                } else {
                    print(opened, out);
                }
            });
        } catch (AdviceException e) {
            advice.print(e.advice());
            throw new CommandFault(
                    "stopped by " + e.codes() + "; proposal " + id
                            + " stays open. To allow the change, leave that out of REVTREE_FAIL_ON",
                    e);
        }
    }

    private void print(Proposal opened, Output out) {
        landed("proposal " + opened.id() + " is open");
        out.line(Long.toString(opened.id()));
        note(ProposalLines.opened(opened, this::nextCommand));
    }
}
