package io.revtree.cli.proposal;

import io.revtree.cli.command.Author;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.confirm.DeadlineOptions;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Proposal;
import io.revtree.status.Deadline;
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
        footer = {"", "Examples:", "  revtree propose faster-gold -m 'raise the rate of gold'"})
public final class ProposeCommand extends ServiceCommand {

    @Parameters(paramLabel = "BRANCH", description = "The branch that has the change.")
    private String source = "";

    @Option(
            names = "--into",
            paramLabel = "BRANCH",
            description = "The branch to merge into; by default that of --branch.")
    private @Nullable String into;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TITLE",
            required = true,
            description = "The purpose of the change.")
    private String title = "";

    @Mixin
    private Author author = new Author();

    @Mixin
    private DeadlineOptions deadline = new DeadlineOptions();

    @Override
    protected void run(Output out) {
        if (into != null && namedBranch() != null && !into.equals(namedBranch())) {
            throw usage("--into and --branch name different targets; give one of them");
        }
        Deadline within = deadline.ofProposal();
        try (TreeConnection tree = openToWrite(author)) {
            Proposal opened =
                    tree.service().proposals().propose(source, into == null ? tree.branch() : into, title, within);
            landed("proposal " + opened.id() + " is open");
            out.line(Long.toString(opened.id()));
            note(ProposalLines.opened(opened, this::nextCommand));
        }
    }
}
