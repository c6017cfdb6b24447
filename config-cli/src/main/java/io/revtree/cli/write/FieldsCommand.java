package io.revtree.cli.write;

import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.FormatConverter;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.EmptyLists;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteInput;
import io.revtree.service.text.Format;
import io.revtree.service.text.TextInput;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Request;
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
                        + " A path leads to any depth: values.image.tag=v1, routes[2].cluster=a, routes[name=web].cluster=a;"
                        + " routes[+] appends an element."
                        + " Write lists, whole maps and messages as JSON. The value null removes an entry or an element, and clears a field, except for a text field.",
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
            converter = FormatConverter.class,
            description = "The format of stdin: json or yaml; by default json.")
    private Format format = Format.JSON;

    private @Nullable SourceMap map;

    @Override
    final Request prepare() {
        int sources = (arguments.isEmpty() ? 0 : 1) + (json == null ? 0 : 1) + (yaml == null ? 0 : 1);
        if (sources > 1) {
            throw usage("give either FIELD=VALUE, --json or --yaml");
        }
        if (!arguments.isEmpty()) {
            return tree -> write(edit(arguments, tree), tree);
        }
        if (json != null) {
            return request(Format.JSON.source(json), "--json");
        }
        return yaml != null
                ? request(Format.YAML.source(yaml + "\n"), "--yaml") // $(…) has dropped the last line break
                : request(format.source(TextInput.read("-", terminal().in())), "stdin");
    }

    private Request request(JsonSource object, String name) {
        return tree -> {
            Parsed parsed = edit(new SourceMap.Source(name, object, tree.head().schema()), tree);
            map = parsed.map();
            return write(parsed.edit(), tree);
        };
    }

    @Override
    protected final @Nullable SourceLocation locate(Violation violation) {
        return map == null || json != null || yaml != null ? null : map.locate(violation);
    }

    /** Returns the write of the edit. */
    Write write(Edit edit, TreeConnection tree) {
        return Write.Edits.of(edit);
    }

    /** An edit, with the map of the text that it was read from. */
    record Parsed(Edit edit, SourceMap map) {}

    /** Returns the edit for arguments of the form {@code FIELD=VALUE}. */
    abstract Edit edit(List<String> assignments, TreeConnection tree);

    /** Returns the edit for an object with the fields. */
    abstract Parsed edit(SourceMap.Source object, TreeConnection tree);

    @Override
    final WriteInput input(TreeConnection tree) {
        return WriteInput.NONE.with(
                EmptyLists.inTexts(Stream.ofNullable(map), tree.head().schema()));
    }
}
