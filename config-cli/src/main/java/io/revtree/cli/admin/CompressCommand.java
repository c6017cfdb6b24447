package io.revtree.cli.admin;

import io.revtree.Maintenance;
import io.revtree.cli.command.StoreCommand;
import io.revtree.cli.terminal.Output;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code compress} command, which turns the compression of new objects on or off. */
@Command(
        name = "compress",
        description = {
            "Compress new objects with zstd, or stop compressing them with --off.",
            "An object is compressed only if this makes it smaller. The setting applies to programs that open the tree"
                    + " afterwards. Existing objects do not change, and ids do not depend on compression."
        },
        footer = {"", "Example:", "  revtree compress --store rocksdb:./inventory"})
public final class CompressCommand extends StoreCommand {

    @Option(names = "--off", description = "Store new objects uncompressed.")
    private boolean off;

    @Override
    protected void run(Output out) {
        try (KvStore store = KvStores.open(store().urlToWrite())) {
            Maintenance.compress(store, !off);
        }
    }
}
