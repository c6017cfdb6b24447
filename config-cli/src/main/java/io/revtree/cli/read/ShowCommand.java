package io.revtree.cli.read;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.SchemaChange;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.format.SchemaLines;
import io.revtree.cli.terminal.Output;
import io.revtree.service.FirstChanges;
import io.revtree.service.text.Text;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code show} command, which prints one commit with its changes. */
@Command(
        name = "show",
        description = {
            "Print a commit and its changes.",
            "The output has its id, parents, author, time and message, and the changes as diff prints them.",
            "For a merge, these are the changes against the branch that it was merged into."
        },
        footer = {"", "Examples:", "  revtree show", "  revtree show main~3"})
public final class ShowCommand extends ServiceCommand {

    @Parameters(
            paramLabel = "REV",
            arity = "0..1",
            description = "The branch, tag or commit; by default the newest commit of --branch.")
    private String rev = "";

    @Mixin
    private DiffStyle style = new DiffStyle();

    @Override
    protected boolean isPaged() {
        return true;
    }

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = openToRead()) {
            Consumer<ConfigChange> printer = style.printer(tree, out);
            Commit commit = tree.at(rev.isEmpty() ? null : rev).commit();
            out.line("commit " + commit.id());
            commit.parents().forEach(parent -> out.line("parent " + parent));
            if (CommitLines.isHidden(commit)) {
                List<SchemaChange> ofSchema = tree.service().schemaChanges(commit);
                SchemaLines.print(ofSchema, out);
                out.line("-- you may read nothing " + (ofSchema.isEmpty() ? "" : "else ")
                        + "that this commit has changed");
                return;
            }
            out.line("author " + Text.plain(commit.author()));
            out.line("time   " + commit.time());
            commit.message().lines().forEach(line -> out.line("    " + Text.plain(line)));
            if (!commit.parents().isEmpty()) {
                printChanges(commit, tree, printer, out);
            }
        }
    }

    private static void printChanges(Commit commit, TreeConnection tree, Consumer<ConfigChange> printer, Output out) {
        FirstChanges changes = tree.service().changes(commit, Integer.MAX_VALUE);
        if (changes == null) {
            out.line("-- the parent was pruned, so the changes are not known");
        } else {
            SchemaLines.print(changes.schema(), out);
            changes.shown().forEach(printer);
        }
    }
}
