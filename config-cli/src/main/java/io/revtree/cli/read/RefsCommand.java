package io.revtree.cli.read;

import io.revtree.Reference;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.service.TreeState;
import io.revtree.service.text.Text;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code refs} command, which prints the references to a place. */
@Command(
        name = "refs",
        description = {
            "Print the references to a node and to the nodes below it.",
            "A line has the path of the node that refers, its field, and the path of the target, separated by tabs."
                    + " A reference is a value of a field with the rule refers_to."
        },
        footer = {"", "Example: revtree refs /profiles/gold"})
public final class RefsCommand extends ReadCommand {

    @Parameters(paramLabel = "PATH", description = "The node or container.")
    private String path = "";

    @Option(names = "--outgoing", description = "Print the references from the node's own fields instead.")
    private boolean isOutgoing;

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        checkExists(state, path);
        try (Table table = new Table(out, "PATH", "FIELD", "TARGET")) {
            print(state, table);
        }
    }

    private void print(TreeState state, Table table) {
        Consumer<Reference> print = reference ->
                table.line(reference.path() + "\t" + Text.cell(reference.field()) + "\t" + reference.target());
        if (!state.schema().hasRules()) {
            note("this tree has no rules, so no field is a reference; schema --refers-to declares one");
        } else if (isOutgoing) {
            if (state.place(path).isContainer()) {
                throw new CommandFault(
                        path + " is a container, which has no fields; name one child at " + path + "/KEY");
            }
            state.referencesFrom(path).forEach(print);
        } else {
            state.referencesTo(path, Integer.MAX_VALUE, print);
        }
    }
}
