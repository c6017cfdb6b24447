package io.revtree.cli.write;

import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.FormatConverter;
import io.revtree.cli.terminal.Output;
import io.revtree.service.request.Choices;
import io.revtree.service.text.Format;
import io.revtree.service.text.TextInput;
import io.revtree.service.value.SourceLocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code import} command, which replaces a subtree with the content of a JSON or YAML file. */
@Command(
        name = "import",
        description = {
            "Replace the tree or a part of it with a JSON or YAML file.",
            "The command prints the id of the commit.",
            "Fields and children that are not in the file are removed. Equal ones stay unchanged. The limit is 64 MiB;"
                    + " import a larger tree in parts."
        },
        footer = {
            "",
            "Examples:",
            "  revtree import network.yaml -m 'first inventory'",
            "  revtree import olt.json /devices/olt-01"
        })
public final class ImportCommand extends CommitCommand {

    @Parameters(index = "0", paramLabel = "FILE", description = "The JSON or YAML file, or - for stdin.")
    private String file = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATH",
            description = "The node to replace or to add, or a container whose children FILE lists; by default /.")
    private @Nullable String path;

    @Option(names = "--at-path", paramLabel = "PATH", description = "The same as PATH behind FILE.")
    private @Nullable String atPath;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = FormatConverter.class,
            description = "json or yaml; by default yaml for a FILE that ends in .yaml or .yml, and json for others.")
    private @Nullable Format format;

    private @Nullable SubtreeText input;

    @Override
    protected void run(Output out) {
        if (path != null && atPath != null) {
            throw usage("give the path once, behind FILE or with --at-path");
        }
        String place = path != null ? path : atPath != null ? atPath : "/";
        Format syntax = format == null ? Format.ofFile(file) : format;
        SubtreeText text = new SubtreeText(
                syntax.source(TextInput.read(file, terminal().in())), file.equals("-") ? "stdin" : file);
        input = text;
        try (TreeConnection tree = open()) {
            String base = tree.head().commit().id().toString();
            commit(tree, out, () -> text.put(place, base, tree, options(typed(), Choices.NONE, false)));
        }
    }

    @Override
    protected @Nullable SourceLocation locate(Violation violation) {
        return input == null ? null : input.locate(violation);
    }
}
