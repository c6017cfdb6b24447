package io.revtree.cli.read;

import com.google.protobuf.Message;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.Format;
import io.revtree.cli.format.Json;
import io.revtree.cli.terminal.Output;
import io.revtree.service.TreeState;
import java.util.stream.Stream;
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
        footer = {"", "Example: revtree get /devices/olt-01 --deep"})
public final class GetCommand extends ReadCommand {

    @Parameters(paramLabel = "PATH", description = "The node or container.")
    private String path = "";

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = Format.Converter.class,
            description = "json or yaml; by default json.")
    private Format format = Format.JSON;

    @ArgGroup
    private Depth depth = new Depth();

    private static final class Depth {
        @Option(names = "--depth", paramLabel = "N", description = "Print N levels of children too.")
        private int levels;

        @Option(names = "--deep", description = "Print all levels of children too.")
        private boolean deep;
    }

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        if (depth.levels < 0) {
            throw usage("--depth must be 0 or more, not " + depth.levels);
        }
        int levels = depth.deep ? -1 : depth.levels;
        Json json = tree.json();
        if (!state.place(path).isContainer()) {
            out.line(json.pretty(state.get(path, levels), format));
            return;
        }
        try (Stream<Message> children = state.list(path, levels)) {
            children.forEach(child -> out.line(format == Format.YAML ? json.yamlElement(child) : json.line(child)));
        }
    }
}
