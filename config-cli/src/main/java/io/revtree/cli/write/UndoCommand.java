package io.revtree.cli.write;

import io.revtree.Commit;
import io.revtree.ShiftedElementException;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Outcome;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.Text;
import io.revtree.service.value.Arguments;
import io.revtree.service.value.NodeValues;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code undo} command, which undoes the newest change of a subtree. */
@Command(
        name = "undo",
        description = {
            "Undo the newest change of a subtree or a field.",
            "The command reverses what the newest commit that changed this place did there, and prints the id of"
                    + " the new commit.",
            "A note on stderr names that commit. Its changes elsewhere stay. Another undo goes one commit"
                    + " further back; to reverse an undo, use revert."
        },
        footer = {
            "",
            "Examples:",
            "  revtree undo /devices/olt-01 --dry-run",
            "  revtree undo /devices/olt-01",
            "  revtree undo /listeners/web 'routes[name=api].cluster'"
        })
public final class UndoCommand extends WriteCommand {

    @Parameters(
            index = "0",
            paramLabel = "PATH",
            arity = "0..1",
            description = "The node or container, with everything below it; by default the whole tree.")
    private String path = "/";

    @Parameters(
            index = "1",
            paramLabel = "FIELD",
            arity = "0..1",
            description = "One value of the node, such as routes[2].cluster, to undo only that value.")
    private @Nullable String field;

    @Override
    protected void run(Output out) {
        try {
            super.run(out);
        } catch (ShiftedElementException e) {
            if (!e.container().startsWith("/")) {
                throw e; // a list in the node, for which the message has the remedy
            }
            throw new CommandFault(
                    path + ": the elements of " + e.container() + " have no keys and have changed their positions,"
                            + " so this may be another element; undo the change of the list with "
                            + nextCommand("undo " + Arguments.quoted(e.container())),
                    e);
        }
    }

    @Override
    Request prepare() {
        return tree -> new Write.Undo(path, field == null ? null : NodeValues.path(field));
    }

    @Override
    WriteOptions options() {
        return options(null, Choices.NONE, true);
    }

    @Override
    void explain(Outcome outcome) {
        Commit undone = outcome.undone();
        if (undone != null && outcome.kind() != Outcome.Kind.UNCHANGED) {
            String subject = undone.message().lines().findFirst().orElse("");
            note(Text.plain((isDryRun() || outcome.proposal() != null ? "would undo " : "undid ")
                    + Text.count(outcome.changes().count(), "change", "changes") + " by " + undone.author()
                    + " in commit " + CommitLines.shortId(undone) + (subject.isEmpty() ? "" : ": " + subject)));
        }
    }
}
