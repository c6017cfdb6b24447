package io.revtree.cli;

import com.google.protobuf.Message;
import io.revtree.ConfigSnapshot;
import io.revtree.FoundNode;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
final class FindCommand extends ReadCommand {

    @Parameters(index = "0", paramLabel = "PATTERN", description = "The paths to search.")
    private String pattern = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "FIELD=VALUE",
            description = "A field and its value, written as for set; the value null finds nodes without the field.")
    private List<String> arguments = List.of();

    private boolean isFieldKnown;
    private @Nullable CommandFault unknownField;

    @Override
    void read(OpenTree tree, ConfigSnapshot state, Output out) {
        state.checkPattern(pattern);
        try (Stream<FoundNode> nodes = state.find(pattern)) {
            nodes.filter(node -> matches(node.message(), tree.json()))
                    .forEach(node -> out.line(node.path() + "\t" + tree.json().line(node.message())));
        }
        if (unknownField != null && !isFieldKnown) {
            throw unknownField;
        }
    }

    /** Returns whether a node would stay as it is if it got the values. */
    private boolean matches(Message node, Json json) {
        FieldUpdate wanted;
        try {
            wanted = FieldUpdate.ofArguments(arguments, node, false, json);
            isFieldKnown = true;
        } catch (CommandFault e) {
            unknownField = e; // Nodes of other types may have the field.
            return false;
        }
        return wanted.mask().getPathsList().stream()
                .allMatch(field -> json.value(node, field).equals(json.value(wanted.message(), field)));
    }
}
