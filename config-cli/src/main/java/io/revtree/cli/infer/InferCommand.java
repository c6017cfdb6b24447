package io.revtree.cli.infer;

import io.revtree.cli.command.Subcommand;
import io.revtree.cli.terminal.Output;
import io.revtree.service.text.Text;
import io.revtree.service.value.Arguments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code infer} command, which prints a schema for existing files. It needs no store. */
@Command(
        name = "infer",
        description = {
            "Print a .proto schema that fits existing YAML, JSON and CSV files.",
            "Each directory or table becomes a container of the root config.Root, and the name of a file is its key.",
            "Likely secrets are marked. They, other findings and the next commands are named on stderr.",
            "Only names are printed, but the first full row of a table counts as names: give each table headings."
        },
        footer = {"", "Examples:", "  revtree infer devices links.csv > net.proto"})
public final class InferCommand extends Subcommand {
    @Parameters(
            paramLabel = "DIR",
            arity = "1..*",
            description = "A directory, which is read with its subdirectories, or a single file.")
    private List<Path> sources = new ArrayList<>();

    private final Map<InferenceNote, List<String>> notes = new EnumMap<>(InferenceNote.class);

    @Override
    protected void run(Output out) {
        List<InferredChild> children = new InputScan(terminal(), this::keep).read(sources);
        new SchemaInference(this::keep).proto(children).lines().forEach(out::line);
        out.flush();
        notes.forEach((kind, places) -> list(kind.heading, places));
        list("with the schema saved as net.proto and REVTREE_STORE set, the next commands are", nextCommands(children));
    }

    private void keep(InferenceNote note, String place) {
        notes.computeIfAbsent(note, unused -> new ArrayList<>()).add(place);
    }

    private List<String> nextCommands(List<InferredChild> children) {
        String init = "init --schema net.proto --root config.Root";
        return Stream.concat(
                        notes.containsKey(InferenceNote.SECRET)
                                ? Stream.of("keygen net.key", init + " --seal-with net.key")
                                : Stream.of(init),
                        children.stream()
                                .map(child -> "import "
                                        + Arguments.quoted(child.source().toString()) + " /" + child.name()))
                .map(arguments -> terminal().command() + " " + arguments)
                .toList();
    }

    private void list(String heading, List<String> lines) {
        note(heading + ":");
        lines.forEach(line -> terminal().errorLine("  " + Text.plain(line)));
    }
}
