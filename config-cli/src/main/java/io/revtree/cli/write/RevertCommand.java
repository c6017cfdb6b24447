package io.revtree.cli.write;

import io.revtree.service.request.Write;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code revert} command, which undoes the changes of commits. */
@Command(
        name = "revert",
        description = {
            "Undo the changes of commits with one new commit.",
            "The command prints the id of the new commit.",
            "If a later commit changed the same fields or nodes, commit nothing and print the conflicts as merge does."
        },
        footer = {"", "Examples:", "  revtree revert main~2", "  revtree revert main~2 main~5"})
public final class RevertCommand extends MergingCommand {

    @Parameters(
            index = "0..*",
            arity = "1..*",
            paramLabel = "REV",
            description = "The commits to undo, at most 100, in any order. They are undone newest first.")
    private List<String> revisions = List.of();

    @Override
    Request prepare() {
        return tree -> new Write.Revert(revisions);
    }
}
