package io.revtree.cli.admin;

import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.command.StoreUrls;
import io.revtree.cli.terminal.Output;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code backup} command, which copies the whole tree to a new folder. */
@Command(
        name = "backup",
        description = {
            "Back up the tree with all commits, branches and tags to a new folder.",
            "The folder becomes a RocksDB store of its own, whatever the engine of the store: every command can read it"
                    + " with --store rocksdb:FOLDER, and copy restores it. Each object is checked before it is written,"
                    + " and is read back afterwards. To continue an interrupted backup, run the same command again.",
            "Other programs can use the store meanwhile; the backup has the tree as it was at the start."
        },
        footer = {
            "",
            "Examples:",
            "  revtree backup /backups/monday",
            "  revtree copy --from rocksdb:/backups/monday --to redis://localhost/inventory"
        })
public final class BackupCommand extends StoreCommand {

    @Parameters(paramLabel = "FOLDER", description = "The folder for the backup; it must be new or empty.")
    private String folder = "";

    @Override
    protected void run(Output out) {
        if (StoreUrls.isUrl(folder) && Files.notExists(Path.of(folder))) {
            throw usage(folder + " is the URL of a store, not a folder; use copy --to " + folder
                    + ", or write ./ before a folder of this name");
        }
        CopyCommand.copy(store().urlToRead(), StoreUrls.ofFolder(folder), true, terminal(), out);
    }
}
