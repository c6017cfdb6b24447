package io.revtree.cli.read;

import com.google.gson.JsonElement;
import com.google.protobuf.Message;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.FormatConverter;
import io.revtree.cli.terminal.Output;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.NodeReader;
import io.revtree.service.TreeState;
import io.revtree.service.text.Format;
import io.revtree.service.text.Json;
import io.revtree.service.value.NodeValues;
import io.revtree.service.yaml.YamlWriter;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code get} command, which prints a node or the children of a container as JSON or YAML. */
@Command(
        name = "get",
        description = {
            "Print a node as JSON: its own fields and, with --depth or --deep, its children.",
            "For a container, print each child as one line of JSON, or as one element of a YAML list."
        },
        footer = {
            "",
            "Examples:",
            "  revtree get /devices/olt-01 --deep",
            "  revtree get /devices/olt-01 --field labels.site",
            "  revtree get /devices/olt-01 --field password --reveal --key-file tree.key"
        })
public final class GetCommand extends RevealingCommand {

    @Parameters(paramLabel = "PATH", description = "The node or container.")
    private String path = "";

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = FormatConverter.class,
            description = "json or yaml; by default json.")
    private @Nullable Format given;

    @Option(
            names = "--field",
            paramLabel = "FIELD",
            description =
                    "Print only this value of the node, such as routes[2].cluster. Without --format, a text has no quotes.")
    private @Nullable String field;

    @ArgGroup
    private Depth depth = new Depth();

    private static final class Depth {
        @Option(names = "--depth", paramLabel = "N", description = "Print N levels of children too.")
        private int levels;

        @Option(names = "--deep", description = "Print all levels of children too.")
        private boolean deep;
    }

    @Override
    void print(TreeConnection tree, TreeState state, NodeReader content, Output out) {
        if (depth.levels < 0) {
            throw usage("--depth must be 0 or more, not " + depth.levels);
        }
        int levels = depth.deep ? -1 : depth.levels;
        if (field != null) {
            if (levels != 0) {
                throw usage("--field names one of the node's own values; leave out --depth and --deep");
            }
            if (!isEffective()) {
EffectiveOption.noteUnset(state, path, field, this::note);
}
NestedValue value = content.get(path, NodeValues.path(field));
            JsonCodec codec = codec(tree, -1).asFile(false);
            out.line(
                    given == Format.YAML
                            ? yaml(value, codec)
                            : text(value.element(codec), terminal().hasReader()));
            return;
        }
        Format format = given == null ? Format.JSON : given;
        Json json = new Json(codec(tree, levels));
        if (!state.place(path).isContainer()) {
            out.line(json.pretty(content.get(path, levels), format));
            return;
        }
        Json items = json.asFile(false);
        try (Stream<Message> children = content.list(path, levels)) {
            children.forEach(
                    child -> out.line(format == Format.YAML ? items.yamlElement(child, false) : items.line(child)));
        }
    }

    /** Returns a value for printing. A text for a person keeps its quotes if it has characters that a terminal would obey. */
    private String text(JsonElement value, boolean isForPerson) {
        if (given == null && value.isJsonPrimitive()) {
            String text = value.getAsString();
            if (!isForPerson || text.chars().noneMatch(c -> c < ' ' && c != '\n' && c != '\t')) {
                return text;
            }
        }
        return JsonCodec.pretty(value);
    }

    private static String yaml(NestedValue value, JsonCodec codec) {
        YamlWriter yaml = new YamlWriter();
        value.write(codec, yaml);
        return yaml.toString();
    }
}
