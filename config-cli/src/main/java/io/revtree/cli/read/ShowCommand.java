package io.revtree.cli.read;

import io.revtree.Commit;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Text;
import io.revtree.service.FirstChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code show} command, which prints one commit with its changes. */
@Command(
        name = "show",
        description = {
            "Print a commit: its id, parents, author, time and message, and the changes as diff prints them.",
            "For a merge, these are the changes against the branch that it was merged into."
        },
        footer = {"", "Examples:", "  revtree show", "  revtree show main~3"})
public final class ShowCommand extends ServiceCommand {

    @Parameters(
            paramLabel = "REV",
            arity = "0..1",
            description = "The branch, tag or commit; by default the newest commit of --branch.")
    private String rev = "";

    @Option(names = "--whole", description = "Print a changed list, map, Struct or Any whole, instead of its leaves.")
    private boolean isWhole;

    @Override
    protected boolean isPaged() {
        return true;
    }

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = openToRead()) {
            Commit commit = tree.at(rev.isEmpty() ? null : rev).commit();
            out.line("commit " + commit.id());
            commit.parents().forEach(parent -> out.line("parent " + parent));
            out.line("author " + Text.plain(commit.author()));
            out.line("time   " + commit.time());
            commit.message().lines().forEach(line -> out.line("    " + Text.plain(line)));
            if (!commit.parents().isEmpty()) {
                printChanges(commit, tree, out);
            }
        }
    }

    private void printChanges(Commit commit, TreeConnection tree, Output out) {
        FirstChanges changes = tree.service().changes(commit, Integer.MAX_VALUE);
        if (changes == null) {
            out.line("-- the parent was pruned, so the changes are not known");
        } else {
            changes.shown().forEach(tree.changeLines(out, isWhole)::print);
        }
    }
}
