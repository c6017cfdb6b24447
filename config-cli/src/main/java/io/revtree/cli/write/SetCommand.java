package io.revtree.cli.write;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.cli.command.TreeConnection;
import io.revtree.json.JsonSource;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.FieldUpdate;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code set} command, which sets fields of a node. */
@Command(
        name = "set",
        description = "Set fields of a node, and print the id of the commit.",
        footer = {
            "",
            "Examples:",
            "  revtree set /devices/olt-01 vlan=7 labels.site=Faro -m 'move to Faro'",
            "  echo '{\"vlan\": 7}' | revtree set /devices/olt-01"
        })
public final class SetCommand extends FieldsCommand {

    @Parameters(index = "0", paramLabel = "PATH", description = "The node.")
    private String path = "";

    @Override
    Edit edit(List<String> assignments, TreeConnection tree) {
        assignments.stream().filter(each -> each.endsWith("=null")).forEach(each -> noteTextNull(each, tree));
        return new Edit.Update(path, new Patch.Assigned(assignments));
    }

    @Override
    Edit edit(JsonSource object, String name, TreeConnection tree) {
        Descriptor type = tree.head().place(path).type();
        Message values = tree.json().parse(object, type, name);
        List<String> names = object.parse().getAsJsonObject().keySet().stream()
                .map(member -> tree.json().field(type, member))
                .filter(Objects::nonNull)
                .map(FieldDescriptor::getName)
                .toList();
        return new Edit.Update(path, new Patch.Fields(values, names));
    }

    /** Tells users who want to clear a text field with null that they have not. */
    private void noteTextNull(String assignment, TreeConnection tree) {
        FieldUpdate update = Assignments.toSet(
                List.of(assignment), tree.head().get(path, 0), tree.service().codec());
        String field = update.mask().getPaths(0);
        if (tree.json().value(update.message(), field).equals("\"null\"")) {
            note(field + " gets the text \"null\"; to empty it, write " + field + "=");
        }
    }
}
