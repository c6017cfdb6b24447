package io.revtree.cli.write;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.FoundNode;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Search;
import io.revtree.service.request.Write;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.SourceMap;
import io.revtree.service.value.ValueFilter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code set} command, which sets fields of a node. */
@Command(
        name = "set",
        description = {
            "Set fields of a node, or of all nodes that meet conditions.",
            "The command prints the id of the commit."
        },
        footer = {
            "",
            "Examples:",
            "  revtree set /devices/olt-01 vlan=7 labels.site=Faro -m 'move to Faro'",
            "  revtree set '/devices/*' --where labels.site=Faro --where 'vlan<100' vlan=100",
            "  revtree set /listeners/web 'routes[name=api].cluster=b' 'domains[+]=example.org'",
            "  echo '{\"vlan\": 7}' | revtree set /devices/olt-01"
        })
public final class SetCommand extends FieldsCommand {

    @Parameters(index = "0", paramLabel = "PATH", description = "The node.")
    private String path = "";

    @Option(
            names = "--field",
            paramLabel = "FIELD",
            description = "Set this one value to exactly what --json, --yaml or stdin has.")
    private @Nullable String field;

    @Mixin
    private WhereOption where = new WhereOption();

    @Override
    Write write(Edit edit, TreeConnection tree) {
        return where.write(List.of(edit), tree.head(), terminal());
    }

    /** Returns the node by which values are read: that of the path, or the first one that is selected. */
    private FoundNode sample(TreeState head) {
        if (!where.isGiven()) {
            return new FoundNode(head.place(path).path().toString(), head.get(path, 0));
        }

        try (Stream<FoundNode> nodes = head.find(new Search(path, where.conditions(), null))) {
            return nodes.findFirst()
                    .orElseThrow(() -> Write.Bulk.noMatch(
                            path,
                            TreeState.isPartial(head.commit()),
                            ValueFilter.noteOnInheritable(where.conditions(), path, head.schema())));
        }
    }

    @Override
    Edit edit(List<String> assignments, TreeConnection tree) {
        if (field != null) {
            throw usage("--field takes its value from --json, --yaml or stdin; leave out FIELD=VALUE");
        }
        return new Edit.Update(path, new Patch.Assigned(assignments));
    }

    @Override
    Parsed edit(SourceMap.Source object, TreeConnection tree) {
        if (field != null) {
            return editOfValue(NodeValues.path(field), object, tree);
        }
        TypedPath node = tree.head().place(where.isGiven() ? sample(tree.head()).path() : path);
        Descriptor type = where.isGiven() ? tree.head().typeOf(path) : node.type();
        Message values = tree.json().parse(object.text(), type, object.name());
        List<String> names = object.text().parse().getAsJsonObject().keySet().stream()
                .map(member -> tree.json().field(type, member))
                .filter(Objects::nonNull)
                .map(FieldDescriptor::getName)
                .toList();
        return new Parsed(new Edit.Update(path, new Patch.Fields(values, names)), object.ofFields(node.path(), values));
    }

    /** Returns the edit of one value. It is read here, since only the source knows its lines, and a server takes no YAML. */
    private Parsed editOfValue(FieldPath place, SourceMap.Source source, TreeConnection tree) {
        TreeState head = tree.head();
        FoundNode node = sample(head);
        NestedValue present = NodeValues.toEdit(NodeValues.of(head.schema(), node.message()), place);
        try {
            Object value = present.read(source.text());
            JsonSource json = value == null
                    ? null
                    : JsonSource.ofJson(present.holding(value).json());
            return new Parsed(
                    new Edit.Update(path, new Patch.Value(place, json)),
                    source.ofValue(ConfigPath.parse(node.path()), present, value));
        } catch (InvalidJsonException e) {
            throw new CommandFault(source.name() + ", " + e.getMessage(), e);
        }
    }

    @Override
    protected boolean suggestsAdd() {
        return !where.isGiven();
    }

    @Override
    protected String conflictRemedy() {
        return where.isGiven() ? WhereOption.CONFLICT_ADVICE : super.conflictRemedy();
    }
}
