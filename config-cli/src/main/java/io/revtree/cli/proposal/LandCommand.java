package io.revtree.cli.proposal;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.advice.FailOnOption;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.confirm.ConfirmedCommit;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.AdviceException;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code land} command, which makes the merge commit of a proposal. */
@Command(
        name = "land",
        description = {
            "Merge a proposal that has its approvals.",
            "The command prints the id of the commit.",
            "Landing again changes nothing. If the proposal has a deadline, the command waits and asks with --store; with"
                    + " --server, it exits, and you run revtree confirm later."
        },
        footer = {"", "Examples:", "  revtree land 7"})
public final class LandCommand extends ProposalCommand {

    @Parameters(paramLabel = "PROPOSAL", description = "The id of the proposal.")
    private long id;

    @Option(
            names = "--expect",
            paramLabel = "CHANGE",
            converter = ProposalCommand.ProposedChange.class,
            description = "Land only if the change has this id; otherwise print the actual change.")
    private @Nullable ChangeId expect;

    @Option(
            names = "--detach",
            description = "Do not wait for the confirmation; leave the deadline to a running server or reconciler.")
    private boolean isDetached;

    @Mixin
    private FailOnOption failOn = new FailOnOption();

    @Mixin
    private KeyFileOption key = new KeyFileOption();

    @Override
    protected void run(Output out) {
        Set<AdviceCode> codes = failOn.codes(terminal());
        try (TreeConnection tree = openToCommit(author(), key, false)) {
            Proposal proposal = review(tree, id, 0).proposal();
            Supplier<Outcome> landing = () -> tree.service().proposals().land(id, expect, codes, 0);
            refusals(tree, out, proposal).run(() -> {
                // The landing of an ended proposal only reads, and tells whether its commit still waits.
                if (proposal.deadline() == null
                        || (proposal.state() != Proposal.State.OPEN
                                && landing.get().deadline() == null)) {
                    print(landing.get(), out);
                } else {
                    new ConfirmedCommit(tree.service(), address(), terminal(), this::nextCommand)
                            .make(landing, isDetached, outcome -> print(outcome, out));
                }
            });
        } catch (AdviceException e) {
            throw new AdviceLines(terminal(), this::nextCommand).refusal(e);
        }
    }

    private void print(Outcome outcome, Output out) {
        Commit commit = outcome.commit();
        Proposal proposal = outcome.proposal();
        if (commit != null) {
            landed("commit " + commit.id() + " was made");
            out.line(commit.id().toString());
            out.flush();
            new AdviceLines(terminal(), this::nextCommand).print(outcome.advice());
        } else {
            note("nothing changed"
                    + (proposal == null || proposal.state() == Proposal.State.OPEN
                            ? ""
                            : "; proposal " + id + " was " + ProposalLines.end(proposal)));
        }
    }
}
