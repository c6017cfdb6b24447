package io.revtree.cli.admin;

import io.revtree.Commit;
import io.revtree.cli.command.OpenTree;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Output;
import io.revtree.folder.FolderStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code folders} command, which lists and forgets the bases of folders. */
@Command(
        name = "folders",
        description = {
            "List the folders of files that the tree remembers, or forget one.",
            "Each line names a commit that prunes keep as the base of a folder: that of its last apply to a branch, or"
                    + " that of an export which has not been applied yet."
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
            for (FolderStatus folder : tree.root().folders().list()) {
                for (FolderStatus.Base base : folder.bases()) {
                    out.line(folder.name() + " " + CommitLines.shortId(base.commit()) + " applied to " + base.branch());
                }
                Commit exported = folder.exported();
                if (exported != null) {
                    out.line(folder.name() + " " + CommitLines.shortId(exported) + " exported");
                }
            }
        }
    }
}
