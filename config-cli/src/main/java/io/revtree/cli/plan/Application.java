package io.revtree.cli.plan;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.FolderOutcome;
import io.revtree.service.request.WriteOptions;
import java.util.function.IntConsumer;

/** A folder with the options by which it is planned or applied. */
record Application(Folder folder, ApplyOptions how) {

    /** Makes the commit or its dry run, and prints its progress on stderr. */
    FolderOutcome run(TreeConnection tree, WriteOptions options, Terminal terminal) {
        return tree.head().apply(folder, how, options, progress(terminal));
    }

    /** Makes the plan, and prints its progress on stderr. */
    FolderOutcome plan(TreeConnection tree, WriteOptions dryRun, Terminal terminal) {
        return tree.head().plan(folder, how, dryRun, progress(terminal));
    }

    private IntConsumer progress(Terminal terminal) {
        ProgressPrinter<Integer> progress = new ProgressPrinter<>(
                terminal, count -> "compared " + count + " of " + folder.files().size() + " files");
        return progress::accept;
    }
}
