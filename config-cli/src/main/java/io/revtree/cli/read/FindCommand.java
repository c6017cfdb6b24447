package io.revtree.cli.read;

import io.revtree.FoundNode;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.service.TextMatches;
import io.revtree.service.TreeState;
import io.revtree.service.request.Search;
import io.revtree.service.request.TextSearch;
import io.revtree.service.text.Text;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code find} command, which prints the nodes that match a pattern and have given values, or that have a text. */
@Command(
        name = "find",
        description = {
            "Print the nodes that match a pattern and field values, or that contain a text.",
            "Each node is one line: the path, a tab, and the node's own fields.",
            "With FIELD=VALUE, only nodes with these values are printed.",
            "With --text, print the nodes that have a text in a key or in a value at any depth: the path, the field"
                    + " and its value, separated by tabs."
        },
        footer = {
            "",
            "PATTERN is a path in which * matches one segment and ** any number of them.",
            "",
            "Examples:",
            "  revtree find '/devices/*' vlan=7 labels.site=Faro",
            "  revtree find '/devices/*/ports/*' label=null",
            "  revtree find '/listeners/*' 'routes[*].cluster=web'",
            "  revtree find --text 07-11 /devices"
        })
public final class FindCommand extends ReadCommand {

    private static final int MATCHES_AT_ONCE = 1_000;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PATTERN",
            description =
                    "The paths to search. With --text, the path of one place, which is searched with everything below it; by default the whole tree.")
    private @Nullable String pattern;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "FIELD=VALUE",
            description =
                    "A field and its value, written as for set; [*] stands for any element, and the value null finds nodes without the field.")
    private List<String> arguments = List.of();

    @Option(
            names = "--text",
            paramLabel = "TEXT",
            description = "Search for a part of any key or value, in upper or lower case. No character is special.")
    private @Nullable String text;

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        if (text != null) {
            if (!arguments.isEmpty() || (pattern != null && pattern.contains("*"))) {
                throw usage(
                        "--text searches one place with everything below it; give a path without * and without FIELD=VALUE");
            }
            printMatches(state, text, pattern == null ? "/" : pattern, out);
            return;
        }
        if (pattern == null) {
            throw usage("give a PATTERN such as '/**', or --text TEXT");
        }
        try (Stream<FoundNode> nodes = state.find(new Search(pattern, arguments, null))) {
            nodes.forEach(node -> out.line(node.path() + "\t" + tree.json().line(node.message())));
        }
    }

    private static void printMatches(TreeState state, String text, String path, Output out) {
        String after = null;
        do {
            TextMatches part = state.search(new TextSearch(text, path, after), MATCHES_AT_ONCE);
            part.items()
                    .forEach(match -> out.line(
                            match.path() + "\t" + Text.plain(match.field()) + "\t" + Text.plain(match.value())));
            after = part.after();
        } while (after != null);
    }
}
