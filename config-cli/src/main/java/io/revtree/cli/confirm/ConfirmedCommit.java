package io.revtree.cli.confirm;

import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TreeAddress;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.format.DeadlineLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Keyboard;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.text.Text;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.UnknownOutcomeException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A commit with a deadline, which this class never leaves without a keeper: a server, the holder of the lease, or this process. */
public final class ConfirmedCommit {

    private final TreeService service;
    private final TreeAddress address;
    private final Terminal terminal;
    private final UnaryOperator<String> nextCommand;
    private final Notes notes;

    /**
     * Prepares the commit.
     *
     * @param nextCommand turns arguments into a command that the user can type for the same tree
     */
    public ConfirmedCommit(
            TreeService service, TreeAddress address, Terminal terminal, UnaryOperator<String> nextCommand) {
        this.service = service;
        this.address = address;
        this.terminal = terminal;
        this.nextCommand = nextCommand;
        this.notes = new Notes(terminal, service);
    }

    /**
     * Makes the commit. If this process is its keeper, this returns once the commit is confirmed.
     *
     * @param write the write, whose options have the deadline
     * @param isDetached whether another process on the store is to keep the deadline
     * @param printer prints the outcome of the write
     * @throws CommandFault if the commit was rolled back, or was not made for want of a keeper
     */
    public void make(Supplier<Outcome> write, boolean isDetached, Consumer<Outcome> printer) {
        if (!(address instanceof StoreAddress store)) {
            leaveTo("the server", commit(write, printer));
        } else if (isDetached) {
            String keeper = keeper(store);
            leaveTo(keeper, commit(write, printer));
        } else {
            // Asking can take 15 s after a keeper has died, so it must not delay a rollback by Ctrl-C.
            boolean isOnlyKeeper =
                    !store.hasOneWriter() && service.confirmations().keeper() == null;
            // The guard comes first, since the commit itself may cut the line to the terminal.
            try (StopSignals signals = new StopSignals(terminal, unkept())) {
                DeadlineStatus waiting = commit(write, printer);
                if (waiting != null) {
                    keep(waiting, store, isOnlyKeeper, signals);
                }
            }
        }
    }

    private String keeper(StoreAddress store) {
        String keeper = store.hasOneWriter() ? null : service.confirmations().keeper();
        if (keeper == null) {
            throw new CommandFault("--detach needs a process that keeps the deadline, and "
                    + (store.hasOneWriter()
                            ? "a RocksDB store has one writer at a time; leave out --detach, or run revtree serve and use --server"
                            : "none runs on this store; leave out --detach, or start revtree serve or a reconciler")
                    + ". Nothing was committed");
        }
        return Text.plain(keeper);
    }

    /** Writes, and prints the outcome. Returns the state of the commit; null if nothing waits. */
    private @Nullable DeadlineStatus commit(Supplier<Outcome> write, Consumer<Outcome> printer) {
        Outcome outcome;
        try {
            outcome = write.get();
        } catch (UnknownOutcomeException e) {
            notes.tell(unkept());
            throw e;
        }
        DeadlineStatus waiting = outcome.deadline();
        try {
            printer.accept(outcome);
        } catch (Output.NotWrittenException | Output.ReaderGoneException e) {
            // The commit has landed, and the notes name it.
        }
        return waiting;
    }

    private String unkept() {
        return "a commit may be waiting for a confirmation, and this command will not roll it back; "
                + nextCommand.apply("unconfirmed") + " lists it";
    }

    private void leaveTo(String keeper, @Nullable DeadlineStatus waiting) {
        if (waiting == null) {
            return;
        }
        if (isDecided(waiting)) {
            notes.tell(waiting);
        } else {
            notes.tell(DeadlineLines.sentence(waiting) + "; " + keeper + " keeps the deadline");
            tellHowToConfirm("to confirm it", waiting);
        }
    }

    /** Returns whether there is nothing to confirm. A quick reconciler decides before the write has returned. */
    private static boolean isDecided(DeadlineStatus status) {
        return status.state() != DeadlineStatus.State.WAITING;
    }

    private void keep(DeadlineStatus waiting, StoreAddress store, boolean isOnlyKeeper, StopSignals signals) {
        if (!isDecided(waiting)) {
            announceWait(waiting, store);
            if (isOnlyKeeper) {
                notes.tell("no server or reconciler keeps deadlines on this store, so the commit stays if this command"
                        + " is killed or cut off from the store; start revtree serve where the change cannot reach it");
            }
        }
        try (Keyboard keyboard = Keyboard.of(terminal, store.hasOneWriter())) {
            notes.conclude(new ForegroundWait(service.confirmations(), waiting, keyboard, signals, notes).run());
        }
    }

    private void announceWait(DeadlineStatus waiting, StoreAddress store) {
        notes.tell(DeadlineLines.sentence(waiting) + "; this command waits for that, even if its terminal hangs up");
        if (store.hasOneWriter()) {
            notes.tell("the RocksDB store is locked meanwhile, so only an answer here can confirm the commit");
        } else {
            tellHowToConfirm("to confirm it from elsewhere", waiting);
        }
    }

    private void tellHowToConfirm(String purpose, DeadlineStatus waiting) {
        notes.tell(purpose + ": " + nextCommand.apply("confirm " + CommitLines.shortId(waiting.commit())));
    }
}
