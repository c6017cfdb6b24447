package io.revtree.cli.write;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.FormatConverter;
import io.revtree.cli.infer.UnmarkedSecrets;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.Outcome;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import io.revtree.service.text.Format;
import io.revtree.service.text.TextInput;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that takes a path, and values for fields as arguments, as JSON or YAML, or on stdin. */
abstract class FieldsCommand extends WriteCommand {

    private static final int SEARCHED_NODES_MAX = 1_000;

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
    private boolean hasEmptyValue;

    @Override
    final Request prepare() {
        int sources = (arguments.isEmpty() ? 0 : 1) + (json == null ? 0 : 1) + (yaml == null ? 0 : 1);
        if (sources > 1) {
            throw usage("give either FIELD=VALUE, --json or --yaml");
        }
        if (!arguments.isEmpty()) {
            hasEmptyValue = arguments.stream().anyMatch(each -> each.endsWith("=") || each.contains("\"\""));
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
            hasEmptyValue = hasEmpty(object.parse());
            return write(parsed.edit(), tree);
        };
    }

    @Override
    protected final @Nullable SourceLocation locate(Violation violation) {
        return map == null || json != null || yaml != null ? null : map.locate(violation);
    }

    @Override
    protected final List<String> warnings(Outcome outcome, TreeConnection tree) {
        Schema schema = tree.head().schema();
        boolean mayEmpty = hasEmptyValue && !schema.secretFields().isEmpty();
        boolean hasGuessedMarks = FileForm.hasPlainSpelling(schema.root().getFile());
        if (!mayEmpty && !hasGuessedMarks) {
            return List.of();
        }
        try {
            Commit made = outcome.commit();
            List<ConfigChange> changes = (made == null
                            ? outcome.changes().shown()
                            : tree.service().summary(made, null, SEARCHED_NODES_MAX))
                    .stream().limit(SEARCHED_NODES_MAX).toList();
            List<String> warnings =
                    new ArrayList<>(hasGuessedMarks ? UnmarkedSecrets.addedBy(changes, schema) : List.of());
            if (mayEmpty) {
                warnings.addAll(EmptiedSecrets.of(changes, tree.service(), outcome, this::nextCommand));
            }
            return warnings;
        } catch (RuntimeException e) {
            return List.of(); // a commit that has landed must not appear to fail
        }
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

    private boolean hasEmpty(JsonElement value) {
        if (value instanceof JsonObject object) {
            return object.asMap().values().stream().anyMatch(this::hasEmpty);
        }
        if (value instanceof JsonArray list) {
            return list.asList().stream().anyMatch(this::hasEmpty);
        }
        // YAML reads a missing value as null.
        return value.isJsonNull()
                ? yaml != null || format == Format.YAML
                : value.getAsString().isEmpty();
    }

    @Override
    protected final Stream<SourceMap> sources() {
        return Stream.ofNullable(map);
    }
}
