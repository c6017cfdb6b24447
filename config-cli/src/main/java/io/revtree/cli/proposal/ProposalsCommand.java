package io.revtree.cli.proposal;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.JsonLine;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.json.TreeJson;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code proposals} command, which lists the proposals, or shows one for a review. */
@Command(
        name = "proposals",
        description = {
            "List the open proposals, or show one with its change, comments and approvals.",
            "The newest proposal is listed first.",
            "Each line of the list has the id, the state, the time, the proposer, the branch, its destination, the title"
                    + " and the status: needs approval, ready, conflicts, blocked, unconfirmed or rolled back."
                    + " For one proposal, the line that begins with change has the id that approve expects."
        },
        footer = {"", "Examples:", "  revtree proposals", "  revtree proposals 7"})
public final class ProposalsCommand extends ProposalCommand {

    @Parameters(arity = "0..1", paramLabel = "PROPOSAL", description = "The id of one proposal, which may have ended.")
    private @Nullable Long id;

    @Option(names = "--all", description = "Also list the proposals that have landed or were rejected.")
    private boolean hasEnded;

    @Option(names = "--json", description = "Print a JSON object for each proposal.")
    private boolean isJson;

    @Override
    protected boolean isPaged() {
        return !isJson;
    }

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = openToRead(author())) {
            if (id == null) {
                list(tree, out);
                return;
            }
            Review review = review(tree, id, Integer.MAX_VALUE);
            if (isJson) {
                out.line(JsonLine.whole(line -> new TreeJson(tree.service()).value(line, review)));
            } else {
                new ReviewPrinter(tree, out).print(review);
            }
        }
    }

    private void list(TreeConnection tree, Output out) {
        List<Proposal> selected = tree.service().proposals().list(hasEnded, null, true).stream()
                .filter(this::isSelected)
                .toList();
        if (selected.isEmpty()) {
            note(hasEnded ? "there are no proposals" : "no proposal is open");
        }
        if (isJson) {
            selected.forEach(proposal -> out.line(JsonLine.whole(line -> TreeJson.PLAIN.value(line, proposal))));
            return;
        }
        try (Table table = new Table(out, "ID", "STATE", "TIME", "PROPOSER", "BRANCH", "INTO", "TITLE", "STATUS")) {
            selected.forEach(proposal -> table.line(ProposalLines.line(proposal, out.style())));
        }
    }
}
