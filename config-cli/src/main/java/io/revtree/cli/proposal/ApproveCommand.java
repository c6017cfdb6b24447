package io.revtree.cli.proposal;

import io.revtree.ChangeId;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Keyboard;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code approve} command, which approves the one change of a proposal that the user has seen. */
@Command(
        name = "approve",
        description = {
            "Approve the change of a proposal.",
            "The approval becomes void if the change is altered. Without --expect, the command needs a terminal, where it shows"
                    + " the change and asks."
        },
        footer = {
            "",
            "Examples:",
            "  revtree approve 7",
            "  revtree approve 7 --expect \"$change\"",
            "  revtree approve 7 --withdraw"
        })
public final class ApproveCommand extends ProposalCommand {

    @Parameters(paramLabel = "PROPOSAL", description = "The id of the proposal.")
    private long id;

    @Option(
            names = "--expect",
            paramLabel = "CHANGE",
            converter = ProposalCommand.ProposedChange.class,
            description = "The id of the change that you have reviewed, as revtree proposals PROPOSAL prints it.")
    private @Nullable ChangeId expect;

    @Option(
            names = "--reads",
            paramLabel = "PATH",
            description =
                    "A node or container that you have tested the change with. The approval is void once it changes on the destination branch.")
    private List<String> reads = List.of();

    @Option(names = "--withdraw", description = "Withdraw your approval.")
    private boolean withdraws;

    @Override
    protected void run(Output out) {
        if (withdraws) {
            withdraw();
            return;
        }
        ChangeId seen = expect == null ? ask(out) : expect;
        try (TreeConnection tree = openToWrite(author())) {
            Proposal proposal = review(tree, id, 0).proposal();
            refusals(tree, out, proposal)
                    .run(() -> tell(tree.service().proposals().approve(id, seen, reads, 0)));
        }
    }

    private void withdraw() {
        if (expect != null || !reads.isEmpty()) {
            throw usage("--withdraw removes your approval of any change; leave out --expect and --reads");
        }
        try (TreeConnection tree = openToWrite(author())) {
            Review _ = review(tree, id, 0); // checks the id and --branch
            Review left = tree.service().proposals().withdrawApproval(id, 0);
            note("proposal " + id + " does not have your approval; " + ProposalLines.state(left));
        }
    }

    /** Shows the change, and returns its id if the user approves. The store is closed while the user thinks. */
    private ChangeId ask(Output out) {
        try (Keyboard keyboard = terminal().interactive() ? Keyboard.of(terminal(), true) : null) {
            if (keyboard == null) {
                throw usage("--expect is needed without a terminal; " + nextCommand("proposals " + id)
                        + " shows the change and its id");
            }
            ChangeId shown = show(out);
            if (!keyboard.agrees("Approve this change?")) {
                throw new CommandFault("proposal " + id + " was not approved");
            }
            return shown;
        }
    }

    private ChangeId show(Output out) {
        try (TreeConnection tree = openToRead(author())) {
            Review review = review(tree, id, Integer.MAX_VALUE);
            new ReviewPrinter(tree, out).print(review);
            out.flush();
            ChangeId shown = review.change().changeId();
            if (review.whyNotApprove() != null || shown == null) {
                throw new CommandFault(Objects.requireNonNullElse(
                        review.whyNotApprove(), "proposal " + id + " has no change that can be approved"));
            }
            return shown;
        }
    }

    private void tell(Review approved) {
        note("proposal " + id + " has your approval; "
                + (approved.whyNotLand() == null
                        ? "to land it: " + nextCommand("land " + id)
                        : ProposalLines.state(approved)));
    }
}
