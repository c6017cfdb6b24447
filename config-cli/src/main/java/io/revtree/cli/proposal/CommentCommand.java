package io.revtree.cli.proposal;

import io.revtree.ChangeId;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.text.Text;
import io.revtree.service.text.TextInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code comment} command, which adds a remark to a proposal. */
@Command(
        name = "comment",
        description = {
            "Add a comment to an open proposal.",
            "Without --shared, only users who may read its whole change can write or read it. revtree proposals PROPOSAL shows the comments."
        },
        footer = {
            "",
            "Examples:",
            "  revtree comment 7 'not before Friday'",
            "  revtree comment 7 --shared 'fine for the north'",
            "  revtree comment 7 - --expect \"$change\" <rendered.diff"
        })
public final class CommentCommand extends ProposalCommand {
    /** Room for the longest comment in UTF-16, with its byte-order mark. */
    private static final int INPUT_BYTES_MAX = 2 * Review.Comment.BYTES_MAX + 2;

    @Parameters(index = "0", paramLabel = "PROPOSAL", description = "The id of the proposal.")
    private long id;

    @Parameters(index = "1", paramLabel = "TEXT", description = "Plain text of up to 64 KiB, or - for stdin.")
    private String text = "";

    @Option(
            names = "--expect",
            paramLabel = "CHANGE",
            converter = ProposalCommand.ProposedChange.class,
            description = "Comment only if the change still has this id.")
    private @Nullable ChangeId expect;

    @Option(
            names = "--shared",
            description = "Show the comment to all who see the proposal, also to those who may read only a part.")
    private boolean isShared;

    @Override
    protected void run(Output out) {
        String comment = text.equals("-") ? stdin() : text;
        try (TreeConnection tree = openToWrite(author())) {
            Proposal proposal = review(tree, id, 0).proposal();
            refusals(tree, out, proposal).run(() -> tree.service().proposals().comment(id, comment, expect, isShared));
            note("proposal " + id + " has your comment");
        }
    }

    private String stdin() {
        try {
            byte[] bytes = terminal().in().readNBytes(INPUT_BYTES_MAX + 1);
            if (bytes.length > INPUT_BYTES_MAX) {
                throw Review.Comment.tooLong();
            }
            return TextInput.read("-", new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw new CommandFault("stdin cannot be read: " + Text.reason(e), e);
        }
    }
}
