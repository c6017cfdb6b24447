package io.revtree.cli.proposal;

import io.revtree.ChangeId;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.write.RefusalPrinter;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.text.Text;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.TypeConversionException;

/** A command about the proposals for all branches, or with {@code --branch} for one. */
abstract class ProposalCommand extends ServiceCommand {

    @Mixin
    private Author author = new Author();

    /** Returns who the caller is on a store. */
    final Author author() {
        return author;
    }

    /** Returns whether {@code --branch} leaves a proposal in. */
    final boolean isSelected(Proposal proposal) {
        return namedBranch() == null || proposal.into().equals(namedBranch());
    }

    /** Returns the review of a proposal, and refuses one for another branch than {@code --branch}. */
    final Review review(TreeConnection tree, long id, int changesMax) {
        if (id < 1) {
            throw usage("the id of a proposal is 1 or more; " + nextCommand("proposals") + " lists them");
        }
        Review review = tree.service().proposals().review(id, changesMax);
        if (!isSelected(review.proposal())) {
            throw new CommandFault("proposal " + id + " is for the branch "
                    + Text.plain(review.proposal().into()) + "; leave out --branch");
        }
        return review;
    }

    /** Returns the printer for refusals of a request about a proposal. */
    final RefusalPrinter refusals(TreeConnection tree, Output out, Proposal proposal) {
        String advice =
                "Merge " + proposal.into() + " into the branch " + proposal.branch() + ", or propose the change again";
        return new RefusalPrinter(tree, out, terminal(), advice, conflict -> null, violation -> null);
    }

    /** Reads the id of a proposal's change. */
    static final class ProposedChange implements ITypeConverter<ChangeId> {

        @Override
        public ChangeId convert(String text) {
            try {
                return ChangeId.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage()
                        + ": revtree proposals PROPOSAL prints it in the line that begins with 'change'");
            }
        }
    }
}
