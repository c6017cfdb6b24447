package io.revtree.cli;

import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPreview;
import io.revtree.MergeConflictException;
import io.revtree.json.ChangeLines;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that makes one commit and prints its id, or with {@code --dry-run} prints what the commit would change. */
abstract class CommitCommand extends StoreCommand {

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit; by default the command, without values.")
    private @Nullable String message;

    @Mixin
    private Author author = new Author();

    @Option(
            names = "--dry-run",
            description = "Commit nothing; print what the commit would change, as diff does, and its conflicts.")
    private boolean dryRun;

    @Override
    final boolean isPaged() {
        return dryRun;
    }

    @Override
    void run(Output out) {
        // Input is read first, because an open store keeps other processes from writing.
        PlannedCommit planned = plan();
        if (planned == null) {
            note("nothing changed");
            return;
        }
        try (OpenTree tree = dryRun ? openToRead() : openToWrite(author.name(terminal()))) {
            ConfigBranch branch = message == null
                    ? tree.root()
                    : tree.root().with(CommitOptions.standard().message(message));
            if (dryRun) {
                ConfigPreview preview = planned.preview(tree, branch);
                explain();
                print(preview, tree, out);
                return;
            }
            Commit commit = planned.make(tree, branch);
            if (commit == null) {
                note("nothing changed");
            } else {
                landed("commit " + commit.id() + " was made");
                explain();
                out.line(commit.id().toString());
            }
        }
    }

    private void print(ConfigPreview preview, OpenTree tree, Output out) {
        ChangeLines lines = tree.json().changeLines(out);
        preview.changes().forEach(lines::print);
        if (!preview.conflicts().isEmpty()) {
            throw new MergeConflictException(preview.conflicts());
        }
        if (preview.changes().isEmpty()) {
            note("nothing would change");
        }
    }

    /** Tells the user what the commit does, if the arguments of the command do not say it. */
    void explain() {}

    /** Returns the message of the commit: the user's, or another one if there is none. */
    final String messageOr(String other) {
        return message == null ? other : message;
    }

    /** Returns whether nothing is to be committed. */
    final boolean isDryRun() {
        return dryRun;
    }

    /** Reads the input of the command; returns null if there is nothing to commit. */
    abstract @Nullable PlannedCommit plan();

    /** A commit that a command is about to make. */
    interface PlannedCommit {

        /** Makes the commit; returns null if there is nothing to change. */
        @Nullable
        Commit make(OpenTree tree, ConfigBranch branch);

        /** Returns what the commit would change. */
        ConfigPreview preview(OpenTree tree, ConfigBranch branch);
    }
}
