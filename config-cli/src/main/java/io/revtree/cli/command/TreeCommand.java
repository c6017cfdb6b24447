package io.revtree.cli.command;

import io.revtree.NodeNotFoundException;
import io.revtree.RevisionNotFoundException;
import io.revtree.cli.format.DeadlineLines;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.service.value.Arguments;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.InvalidStoreUrlException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that works on one branch of one tree. */
public abstract class TreeCommand extends Subcommand {

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "The URL of the store, such as rocksdb:./inventory; by default that in REVTREE_STORE.")
    private @Nullable String store;

    @Option(
            names = "--branch",
            paramLabel = "BRANCH",
            description =
                    "The branch to work on; by default main, or the one that a server serves. Commands that list or act on existing"
                            + " reconcilers, waiting commits or proposals consider all branches by default.")
    private @Nullable String branch;

    private @Nullable TreeAddress address;
    private boolean hasLookedForOverdue;

    TreeCommand() {}

    /** Returns the value of {@code --server}. */
    abstract @Nullable String server();

    /** Returns the value of {@code --token-file}. */
    abstract @Nullable String tokenFile();

    @Override
    public final Integer call() {
        try {
            return super.call();
        } catch (InvalidStoreUrlException e) {
            String message = String.valueOf(e.getMessage());
            throw usage(address instanceof StoreAddress given ? given.asGiven(message) : message);
        } catch (NodeNotFoundException | RevisionNotFoundException e) {
            throw NearMatches.addedTo(
                    e, spec(), () -> address().open(branch, null, warning -> {}), revisionRead(), suggestsAdd());
        }
    }

    /** Returns whether the error for a missing node names the command that creates one. */
    protected boolean suggestsAdd() {
        return false;
    }

    /** Returns the revision in which the command looks for nodes; null for the head of its branch. */
    protected @Nullable String revisionRead() {
        return null;
    }

    /** Returns the store or the server that options and variables have chosen. */
    protected final TreeAddress address() {
        if (address == null) {
            try {
                address = TreeAddress.of(store, server(), tokenFile(), terminal());
            } catch (UsageFault e) {
                throw usage(String.valueOf(e.getMessage()));
            }
        }
        return address;
    }

    /**
     * Returns the address of the store, and refuses that of a server.
     *
     * @param task the words that the user has typed for the task, such as {@code gc}
     */
    protected final StoreAddress storeFor(String task) {
        if (address() instanceof StoreAddress given) {
            return given;
        }
        throw usage(
                task + " needs the store itself, and does not work with "
                        + (server() == null ? "REVTREE_SERVER" : "--server")
                        + "; give --store URL, or with a token of the role admin --store https://HOST?token='${env:REVTREE_TOKEN}'");
    }

    /** Returns whether the command rolls overdue commits back, so that it need not ask the user to. */
    protected boolean keepsDeadlines() {
        return false;
    }

    /** Names the overdue commits of a store on stderr, once. If no commit waits, that is one call of the store. Never fails. */
    final void noteOverdue(Supplier<Confirmations> confirmations) {
        if (hasLookedForOverdue || keepsDeadlines()) {
            return;
        }
        hasLookedForOverdue = true;
        try {
            List<DeadlineStatus> overdue = confirmations.get().unconfirmed().stream()
                    .filter(DeadlineStatus::isOverdue)
                    .toList();
            if (!overdue.isEmpty()) {
                note(DeadlineLines.ids(overdue)
                        + (overdue.size() == 1
                                ? " was not confirmed in time, and is"
                                : " were not confirmed in time, and are")
                        + " overdue; " + nextCommand("unconfirmed")
                        + " rolls back overdue commits. If the store was restored from a snapshot, drop its deadlines"
                        + " with revtree copy instead");
            }
        } catch (RuntimeException e) {
            // The command was asked for something else, which may work without these records.
        }
    }

    /** Returns the value of {@code --branch}. */
    protected final @Nullable String namedBranch() {
        return branch;
    }

    /** Returns a command that the user can type to go on with the same tree. It has no secret, and nothing that variables give. */
    protected final String nextCommand(String arguments) {
        boolean hasOptions = store != null || server() != null || tokenFile() != null;
        return terminal().command() + " " + arguments
                + (hasOptions ? " " + address().options() : "");
    }

    /** Does the same for a command that concerns the same branch. */
    protected final String onBranch(String arguments) {
        return nextCommand(branch == null ? arguments : arguments + " --branch " + Arguments.quoted(branch));
    }
}
