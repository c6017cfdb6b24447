package io.revtree.cli;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigTransaction;
import io.revtree.json.JsonSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that takes a path, and values for fields as arguments, as JSON or YAML, or on stdin. */
abstract class FieldsCommand extends WriteCommand {

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "FIELD=VALUE",
            description = {
                "A field and its value, such as vlan=7, config.log_level=DEBUG or labels.site=Faro, where labels is a map."
                        + " Dots lead into free JSON too: values.image.tag=v1."
                        + " Write lists, whole maps and messages as JSON. The value null clears a field, except for a text field.",
                "Without fields, --json and --yaml, the command reads an object from stdin."
            })
    private List<String> arguments = List.of();

    @Option(
            names = "--json",
            paramLabel = "JSON",
            description =
                    "A JSON object with the fields. The value null clears a field; a message in it is replaced as a whole.")
    private @Nullable String json;

    @Option(names = "--yaml", paramLabel = "YAML", description = "The same as a YAML mapping.")
    private @Nullable String yaml;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = Format.Converter.class,
            description = "The format of stdin: json or yaml; by default json.")
    private Format format = Format.JSON;

    @Override
    final Edit prepare() {
        int sources = (arguments.isEmpty() ? 0 : 1) + (json == null ? 0 : 1) + (yaml == null ? 0 : 1);
        if (sources > 1) {
            throw usage("give either FIELD=VALUE, --json or --yaml");
        }
        if (!arguments.isEmpty()) {
            return (tree, transaction) -> {
                Message present = present(transaction, type(tree));
                FieldUpdate fields = FieldUpdate.ofArguments(arguments, present, true, tree.json());
                noteTextNull(fields, tree.json());
                apply(transaction, fields);
            };
        }
        if (json != null) {
            return edit(Format.JSON.source(json), "--json");
        }
        return yaml != null
                ? edit(Format.YAML.source(yaml), "--yaml")
                : edit(format.source(TextInput.read("-", terminal().in())), "stdin");
    }

    /** Tells users who want to clear a text field with null that they have not. */
    private void noteTextNull(FieldUpdate fields, Json json) {
        for (int i = 0; i < arguments.size(); i++) {
            String field = fields.mask().getPaths(i);
            if (arguments.get(i).endsWith("=null")
                    && json.value(fields.message(), field).equals("\"null\"")) {
                note(field + " gets the text \"null\"; to empty it, write " + field + "=");
            }
        }
    }

    private Edit edit(JsonSource text, String name) {
        return (tree, transaction) -> apply(transaction, FieldUpdate.ofObject(text, type(tree), tree.json(), name));
    }

    /** Returns the type of the node that the fields are for. */
    Descriptor type(OpenTree tree) {
        return PathType.of(tree, path()).type();
    }

    abstract String path();

    /** Returns the node as it is before the command. */
    abstract Message present(ConfigTransaction transaction, Descriptor type);

    abstract void apply(ConfigTransaction transaction, FieldUpdate fields);
}
