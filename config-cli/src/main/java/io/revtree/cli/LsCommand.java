package io.revtree.cli;

import io.revtree.ConfigSnapshot;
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
final class LsCommand extends ReadCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The container or node; by default /.")
    private String path = "/";

    @Option(names = "--count", description = "Print only the number of keys or names.")
    private boolean count;

    @Override
    void read(OpenTree tree, ConfigSnapshot state, Output out) {
        if (count && PathType.of(state, path).container()) {
            out.line(Long.toString(state.count(path)));
            return;
        }
        try (Stream<String> names = ChildNames.of(state, path)) {
            if (count) {
                out.line(Long.toString(names.count()));
            } else {
                names.forEach(out::line);
            }
        }
    }
}
