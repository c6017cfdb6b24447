package io.revtree.cli.confirm;

import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.cli.format.DeadlineLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.TreeService;
import io.revtree.service.text.Text;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;

/** The notes on stderr about commits with a deadline. A closed stderr fails none of them, since a deadline outlives its terminal. */
final class Notes {

    private final Terminal terminal;
    private final TreeService service;

    Notes(Terminal terminal, TreeService service) {
        this.terminal = terminal;
        this.service = service;
    }

    void tell(String text) {
        terminal.errorLineIfOpen("revtree: " + text);
    }

    /** Tells the state of a commit, and what stays of one that was rolled back. */
    void tell(DeadlineStatus status) {
        tell(DeadlineLines.sentence(status));
        tellRemains(status);
    }

    /** Ends a wait: tells that a commit stays, or throws that it does not. */
    void conclude(DeadlineStatus status) {
        if (status.state() == DeadlineStatus.State.CONFIRMED || status.state() == DeadlineStatus.State.CONFIRMING) {
            tell(status);
            return;
        }
        tellRemains(status);
        throw new CommandFault(DeadlineLines.sentence(status));
    }

    /** Tells what a rollback has left: the values that stay, and the violations that remain. */
    private void tellRemains(DeadlineStatus status) {
        CommitId result = status.result();
        if (result == null || status.state() != DeadlineStatus.State.TAKEN_BACK) {
            return;
        }
        try {
            Bridge.listsOfRollback(service.at(result.toString()).commit())
                    .forEach(line -> terminal.errorLineIfOpen(Text.plain(line)));
        } catch (ConfigException | StoreException e) {
            tell("the message of commit " + result + " lists what stays, but cannot be read: " + reason(e));
        }
    }

    /** Returns the message of an exception on one line. */
    static String reason(RuntimeException fault) {
        return Text.plain(String.valueOf(fault.getMessage()));
    }
}
