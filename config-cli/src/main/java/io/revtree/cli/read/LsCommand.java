package io.revtree.cli.read;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.service.ChildSummary;
import io.revtree.service.TreeState;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ls} command, which prints the keys of a container or the names of the children of a node. */
@Command(
        name = "ls",
        description = {
            "Print the keys of a container, or the names of a node's children.",
            "Keys are printed as they are written in paths. Children without keys have positions instead."
        },
        footer = {"", "Example: revtree ls /devices --count"})
public final class LsCommand extends ReadCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The container or node; by default /.")
    private String path = "/";

    @Option(names = "--count", description = "Print only the number of keys or names.")
    private boolean count;

    @Override
    void read(TreeConnection tree, TreeState state, Output out) {
        if (count && state.place(path).isContainer()) {
            out.line(Long.toString(state.count(path)));
            return;
        }
        try (Stream<String> names = names(state, path)) {
            if (count) {
                out.line(Long.toString(names.count()));
            } else {
                names.forEach(out::line);
            }
        }
    }

    /**
     * Returns the segments that can follow a path. Of a node, these are all containers and single children, also unset ones,
     * since those can be read and set. The stream must be closed.
     */
    public static Stream<String> names(TreeState state, String path) {
        if (state.place(path).isContainer()) {
            return state.keys(path);
        }
        checkExists(state, path);
        return state.children(path).stream().map(ChildSummary::name);
    }
}
