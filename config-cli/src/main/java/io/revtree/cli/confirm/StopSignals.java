package io.revtree.cli.confirm;

import io.revtree.Registration;
import io.revtree.cli.terminal.Signals;
import io.revtree.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Guard against the signals that would end or suspend a process while it keeps a deadline. Those of its terminal are ignored. Ctrl-C and
 * SIGTERM become a request to roll the commit back. A second one ends the process, since the store may not answer.
 */
final class StopSignals implements AutoCloseable {

    /** A hang-up, Ctrl-Z, and the use of the terminal by a job in the background. */
    private static final List<String> OF_TERMINAL = List.of("HUP", "TSTP", "TTIN", "TTOU");

    private static final int INTERRUPTED = 130;
    private static final int TERMINATED = 143;

    private final List<Registration> handlers = new ArrayList<>();
    private final AtomicBoolean isRequested = new AtomicBoolean();

    /**
     * Begins to guard the process, if the command has it to itself.
     *
     * @param lastWords the note of a process that ends without having rolled its commit back
     */
    StopSignals(Terminal terminal, String lastWords) {
        if (terminal.isOfProcess()) {
            OF_TERMINAL.forEach(name -> handlers.add(Signals.ignore(name)));
            handlers.add(Signals.handle("INT", () -> stop(terminal, lastWords, INTERRUPTED)));
            handlers.add(Signals.handle("TERM", () -> stop(terminal, lastWords, TERMINATED)));
        }
    }

    private void stop(Terminal terminal, String lastWords, int exitCode) {
        if (isRequested.getAndSet(true)) {
            terminal.errorLineIfOpen("revtree: " + lastWords);
            System.exit(exitCode);
        }
        terminal.errorLineIfOpen("revtree: rolling the commit back; a second Ctrl-C exits without waiting for that");
    }

    /** Returns whether the commit is to be rolled back now. An interrupt of the calling thread asks for that too, and is cleared. */
    boolean isRequested() {
        if (Thread.interrupted()) {
            isRequested.set(true);
        }
        return isRequested.get();
    }

    @Override
    public void close() {
        handlers.forEach(Registration::close);
    }
}
