package io.revtree.cli.command;

import io.revtree.Keyring;
import io.revtree.cli.terminal.Terminal;
import java.util.function.Function;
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
            description =
                    "The file with your token for the server; by default that in REVTREE_TOKEN, or else that of your login.")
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
        return opened(address().open(namedBranch(), null, this::note));
    }

    /** Opens the tree for reading what depends on the caller, who on a store is the author. */
    protected final TreeConnection openToRead(Author author) {
        refuseAtServer(author);
        return address() instanceof StoreAddress store
                ? opened(store.openToRead(namedBranch(), author.name(terminal()), null, this::note))
                : openToRead();
    }

    /** Opens the tree for reading secrets: a store with the named key file, a server with its own. */
    protected final TreeConnection openToReveal(KeyFileOption key) {
        return open("", true, key, key::read);
    }

    /** Opens the tree for a change of tags, branches or reconcilers, which has no author. */
    protected final TreeConnection openToWrite() {
        return opened(address().open(namedBranch(), "", this::note));
    }

    /** Opens the tree for a change that has an author, but makes no commit on a branch. */
    protected final TreeConnection openToWrite(Author author) {
        refuseAtServer(author);
        return opened(address().open(namedBranch(), author.name(terminal()), this::note));
    }

    /** Opens the tree for a commit, or for its dry run. */
    protected final TreeConnection openToCommit(Author author, KeyFileOption key, boolean isDryRun) {
        refuseAtServer(author);
        TreeConnection tree = open(author.name(terminal()), isDryRun, key, key::readForCommit);
        try {
            if (key.namesFile()) {
                key.noteIfUseless(tree.head().schema(), this::note);
            }
            return tree;
        } catch (RuntimeException e) {
            tree.close();
            throw e;
        }
    }

    /** Opens the tree for a commit, or for its dry run. A store gets certain keys instead of those in the key file. */
    protected final TreeConnection openToCommit(Author author, KeyFileOption key, boolean isDryRun, Keyring keyring) {
        refuseAtServer(author);
        return open(author.name(terminal()), isDryRun, key, terminal -> {
            Keyring _ = key.readForCommit(terminal); // refuses an unusable file
            return keyring;
        });
    }

    private void refuseAtServer(Author author) {
        if (author.isGiven() && address() instanceof ServerAddress) {
            throw usage("at a server, the owner of the token is the author; leave out --author");
        }
    }

    /** @param isReadOnly whether nothing is committed. A dry run still has its author, since advice tells own commits from those of others */
    private TreeConnection open(
            String author, boolean isReadOnly, KeyFileOption key, Function<Terminal, @Nullable Keyring> reader) {
        if (address() instanceof StoreAddress store) {
            Keyring keyring = reader.apply(terminal());
            return opened(
                    isReadOnly
                            ? store.openToRead(namedBranch(), author, keyring, this::note)
                            : store.open(namedBranch(), author, keyring, this::note));
        }
        if (key.isGiven()) {
            throw usage(
                    "a server uses the key file that it was started with, and yours is never sent to it; leave out --key-file");
        }
        return address().open(namedBranch(), isReadOnly ? null : author, this::note);
    }

    /** Returns a tree that was just opened. A server is not asked for overdue commits, since it rolls them back itself. */
    private TreeConnection opened(TreeConnection tree) {
        if (address() instanceof StoreAddress) {
            noteOverdue(tree.service()::confirmations);
        }
        return tree;
    }
}
