package io.revtree.cli.command;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that translates to the service, and so works with {@code --store} and {@code --server} alike. */
public abstract class ServiceCommand extends TreeCommand {

    @Option(
            names = "--server",
            paramLabel = "URL",
            description =
                    "The URL of a server to ask instead of a store, such as https://config.example; by default that in"
                            + " REVTREE_SERVER.")
    private @Nullable String server;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The file with your token for the server; by default the token is in REVTREE_TOKEN.")
    private @Nullable String tokenFile;

    /** Creates a command, whose options picocli sets. */
    protected ServiceCommand() {}

    @Override
    final @Nullable String server() {
        return server;
    }

    @Override
    final @Nullable String tokenFile() {
        return tokenFile;
    }

    /** Opens the tree for reading, which works while another process writes to it. */
    protected final TreeConnection openToRead() {
        return address().open(namedBranch(), null, this::note);
    }

    /** Opens the tree for a change of tags or branches, which has no author. */
    protected final TreeConnection openToWrite() {
        return address().open(namedBranch(), "", this::note);
    }

    /** Opens the tree for a commit, or for its dry run. */
    protected final TreeConnection openToCommit(Author author, boolean isDryRun) {
        if (author.isGiven() && address() instanceof ServerAddress) {
            throw usage("at a server, the owner of the token is the author; leave out --author");
        }
        return address().open(namedBranch(), isDryRun ? null : author.name(terminal()), this::note);
    }
}
