package io.revtree.cli.write;

import io.revtree.service.request.Write;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code revert} command, which undoes the changes of commits. */
@Command(
        name = "revert",
        description = {
            "Revert one or several commits with one new commit.",
            "The command prints the id of the new commit.",
            "If a later commit changed the same fields or nodes, commit nothing and print the conflicts as merge does."
        },
        footer = {"", "Examples:", "  revtree revert main~2", "  revtree revert main~2 main~5"})
public final class RevertCommand extends MergingCommand {

    @Parameters(index = "0", paramLabel = "REV", description = "The commit to revert.")
    private String first = "";

    @Parameters(
            index = "1..*",
            paramLabel = "MORE",
            description = "Further commits, up to 100 in all, in any order. They are reverted newest first.")
    private List<String> more = List.of();

    @Override
    Request prepare() {
        return tree ->
                new Write.Revert(Stream.concat(Stream.of(first), more.stream()).toList());
    }
}
