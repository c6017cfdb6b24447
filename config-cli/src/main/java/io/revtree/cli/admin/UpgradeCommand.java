package io.revtree.cli.admin;

import io.revtree.ConfigRoot;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.terminal.Output;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code upgrade} command, which gives a tree the newest format version. */
@Command(
        name = "upgrade",
        description = {
            "Upgrade the tree to format version 2.",
            "Version 2 adds an index of history, deep merges, rules, secrets, reconcilers, folders, confirmed commits and proposals.",
            "No object and no id changes, and other programs can use the tree meanwhile. It cannot be undone."
                    + " Running the command again completes the index."
        },
        footer = {"", "Examples:", "  revtree upgrade --dry-run", "  revtree upgrade --store rocksdb:./inventory"})
public final class UpgradeCommand extends StoreCommand {

    @Option(names = "--dry-run", description = "Write nothing, and print the format version of the tree.")
    private boolean dryRun;

    @Override
    protected void run(Output out) {
        try (KvStore store = KvStores.open(dryRun ? store().urlToRead() : store().urlToWrite())) {
            int version = ConfigRoot.formatVersion(store);
            if (dryRun) {
                out.line("the tree has format version " + version);
                return;
            }
            note("upgrading and indexing history; this can take minutes, and may be interrupted and repeated");
            out.line("the tree has format version 2 " + (ConfigRoot.upgrade(store) ? "now" : "already"));
        }
    }
}
