package io.revtree.cli.read;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.Format;
import io.revtree.cli.terminal.Output;
import io.revtree.service.NodeReader;
import io.revtree.service.TreeState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code export} command, which prints a subtree as JSON or YAML. */
@Command(
        name = "export",
        description = {
            "Print a node with everything below it as JSON or YAML that import can read.",
            "The limit is 64 MiB of encoded fields; export a larger tree in parts."
        },
        footer = {
            "",
            "Examples:",
            "  revtree export --at before-upgrade > network.json",
            "  revtree export /devices/olt-01 --format yaml > olt.yaml"
        })
public final class ExportCommand extends RevealingCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The node; by default /.")
    private String path = "/";

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = Format.Converter.class,
            description = "json or yaml; by default json.")
    private Format format = Format.JSON;

    @Override
    void print(TreeConnection tree, TreeState state, NodeReader content, Output out) {
        out.line(tree.json().whole(content.get(path, -1), format));
    }
}
