package io.revtree.cli.command;

import io.revtree.ConfigObserver;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that needs the store itself. It has the options for a server only to explain that. */
public abstract class StoreCommand extends TreeCommand {

    @Option(names = "--server", hidden = true)
    private @Nullable String server;

    @Option(names = "--token-file", hidden = true)
    private @Nullable String tokenFile;

    /** Creates a command, whose options picocli sets. */
    protected StoreCommand() {}

    @Override
    final @Nullable String server() {
        return server;
    }

    @Override
    final @Nullable String tokenFile() {
        return tokenFile;
    }

    protected final StoreAddress store() {
        return storeFor(spec().name());
    }

    /** Returns the branch to work on. */
    protected final String branch() {
        return Objects.requireNonNullElse(namedBranch(), StoreAddress.MAIN);
    }

    /** Opens the tree for work that makes no commit; for a dry run, only to read. */
    protected final OpenTree open(boolean isDryRun) {
        OpenTree tree = OpenTree.load(
                isDryRun ? store().urlToRead() : store().urlToWrite(), branch(), "", null, new ConfigObserver() {});
        noteOverdue(() -> tree.service().confirmations());
        return tree;
    }
}
