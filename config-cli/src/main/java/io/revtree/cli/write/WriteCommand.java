package io.revtree.cli.write;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.service.NodeSelection;
import io.revtree.service.Outcome;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.Text;

/** A command whose arguments translate to one {@link Write}. */
abstract class WriteCommand extends CommitCommand {

    @Override
    protected void run(Output out) {
        // Input is read first, because an open store keeps other processes from writing.
        Request request = prepare();
        WriteOptions options = options();
        try (TreeConnection tree = open()) {
            commit(tree, out, () -> {
                Write write = request.in(tree);

                Outcome outcome = tree.head().write(write, options.readFrom(input(tree)));
                NodeSelection selection = outcome.selection();
                if (selection != null) {
                    note(Text.count(selection.nodes(), "node matches", "nodes match")
                            + (selection.partial() ? "; only nodes that you may read were searched" : ""));
                }
                explain(outcome);
                return outcome;
            });
        }
    }

    /** Reads the input of the command. */
    abstract Request prepare();

    /** The input of a command, which becomes a write once the schema is known. */
    interface Request {
        Write in(TreeConnection tree);
    }

    /** Returns the options of the write. */
    WriteOptions options() {
        return options(typed(), Choices.NONE, false);
    }

    /** Returns the facts about the texts that the command has read. */
    WriteInput input(TreeConnection tree) {
        return WriteInput.NONE;
    }

    /** Tells the user about an effect of the write that the arguments do not show. */
    void explain(Outcome outcome) {}
}
