package io.revtree.cli.admin;

import io.revtree.Commit;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.folder.FolderStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code folders} command, which lists and forgets the bases of folders. */
@Command(
        name = "folders",
        description = {
            "List the folders of files that the tree remembers, or forget one.",
            "Each line names the base of a folder: the commit of its last apply to a branch, or of an export that"
                    + " has not been applied yet. A prune keeps these commits."
        },
        footer = {"", "Examples:", "  revtree folders", "  revtree folders --forget config"})
public final class FoldersCommand extends StoreCommand {

    @Option(
            names = "--forget",
            paramLabel = "NAME",
            description = "Delete the bases of a folder. Export it again before its next apply.")
    private @Nullable String forget;

    @Override
    protected void run(Output out) {
        try (OpenTree tree = open(forget == null)) {
            if (forget != null) {
                tree.root().folders().forget(forget);
                landed("the folder was forgotten");
                out.line("forgot the folder " + forget);
                return;
            }
            try (Table table = new Table(out, "FOLDER", "COMMIT", "STATE")) {
                tree.root().folders().list().forEach(folder -> print(folder, table));
            }
        }
    }

    private static void print(FolderStatus folder, Table table) {
        for (FolderStatus.Base base : folder.bases()) {
            table.line(String.join(
                    "\t", folder.name(), CommitLines.shortId(base.commit()), "applied to " + base.branch()));
        }
        Commit exported = folder.exported();
        if (exported != null) {
            table.line(String.join("\t", folder.name(), CommitLines.shortId(exported), "exported"));
        }
    }
}
