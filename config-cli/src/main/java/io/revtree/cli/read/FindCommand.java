package io.revtree.cli.read;

import io.revtree.FoundNode;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.service.TreeState;
import io.revtree.service.request.Search;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code find} command, which prints the nodes that match a pattern and have given values. */
@Command(
        name = "find",
        description = {
            "Print the nodes whose paths match a pattern, one per line: the path, a tab, and the node's own fields.",
            "With FIELD=VALUE, only nodes with these values are printed."
        },
        footer = {
            "",
            "PATTERN is a path in which * matches one segment and ** any number of them.",
            "",
            "Examples:",
            "  revtree find '/devices/*' vlan=7 labels.site=Faro",
            "  revtree find '/devices/*/ports/*' label=null"
        })
public final class FindCommand extends ReadCommand {

    @Parameters(index = "0", paramLabel = "PATTERN", description = "The paths to search.")
    private String pattern = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "FIELD=VALUE",
            description = "A field and its value, written as for set; the value null finds nodes without the field.")
    private List<String> arguments = List.of();

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        try (Stream<FoundNode> nodes = state.find(new Search(pattern, arguments, null))) {
            nodes.forEach(node -> out.line(node.path() + "\t" + tree.json().line(node.message())));
        }
    }
}
