package io.revtree.cli;

import io.revtree.ConfigRoot;
import io.revtree.CopyProgress;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** The {@code copy} command, which copies a tree with its history to another store. */
@Command(
        name = "copy",
        description = {
            "Copy a tree with all commits, branches and tags to an empty store.",
            "The number of copied objects and bytes is printed. The stores can have different engines. All ids stay the"
                    + " same. Each object is checked before it is written, and is read back afterwards. To continue an"
                    + " interrupted copy, run the same command again; until it is complete, the target holds no tree.",
            "Other programs can use the source meanwhile; it is copied as it was at the start. No other program may"
                    + " write to the target."
        },
        footer = {"", "Example:", "  revtree copy --from rocksdb:./inventory --to redis://localhost/inventory"})
final class CopyCommand implements Callable<Integer> {

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Revtree revtree;

    @Option(names = "--from", required = true, paramLabel = "URL", description = "The store that holds the tree.")
    private String from = "";

    @Option(names = "--to", required = true, paramLabel = "URL", description = "The store to copy it to.")
    private String to = "";

    @Override
    public Integer call() {
        Output out = new Output(revtree.terminal().out());
        copy(StoreUrls.withOption(from, "readonly", "true"), StoreUrls.notFolder(to), revtree.terminal(), out);
        out.flush();
        return 0;
    }

    /** Copies a tree and prints what was copied. */
    static void copy(String from, String to, Terminal terminal, Output out) {
        try (KvStore source = KvStores.open(from);
                KvStore target = KvStores.open(to)) {
            CopyProgress copied = ConfigRoot.copy(
                    source,
                    target,
                    new ProgressPrinter<>(
                            terminal,
                            progress -> progress.written() + " objects copied, " + (progress.bytes() >> 20) + " MiB"));
            int branches = target.listRefs("heads/").size();
            int tags = target.listRefs("tags/").size();
            out.line(Text.count(branches, "branch", "branches") + " and " + Text.count(tags, "tag", "tags") + ": "
                    + Text.count(copied.written(), "object", "objects") + ", "
                    + Text.count(copied.bytes(), "byte", "bytes")
                    + (copied.found() == 0 ? "" : ", in addition to those of an interrupted copy"));
        }
    }
}
