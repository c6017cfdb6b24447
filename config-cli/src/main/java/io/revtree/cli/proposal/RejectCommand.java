package io.revtree.cli.proposal;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Proposal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code reject} command, which ends a proposal without landing it. */
@Command(
        name = "reject",
        description = {"End a proposal without landing it.", "Its proposer, an approver or an admin may do so."},
        footer = {"", "Examples:", "  revtree reject 7 -m 'the uplinks cannot carry that'"})
public final class RejectCommand extends ProposalCommand {

    @Parameters(paramLabel = "PROPOSAL", description = "The id of the proposal.")
    private long id;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The reason, which the proposal keeps.")
    private @Nullable String reason;

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = openToWrite(author())) {
            Proposal selected = review(tree, id, 0).proposal();
            Proposal rejected = tree.service().proposals().reject(selected.id(), reason);
            note("proposal " + id + " was " + ProposalLines.end(rejected));
        }
    }
}
