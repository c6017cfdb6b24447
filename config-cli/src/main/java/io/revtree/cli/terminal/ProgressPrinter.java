package io.revtree.cli.terminal;

import java.util.function.Consumer;
import java.util.function.Function;

/** Prints the progress of a long command on stderr at intervals. Not thread-safe. */
public final class ProgressPrinter<P> implements Consumer<P> {

    private final Function<P, String> text;
    private final Output err;
    private final long everyNanos;
    private long lastNanos = System.nanoTime();

    public ProgressPrinter(Terminal terminal, Function<P, String> text) {
        this.text = text;
        this.err = new Output(terminal.err());
        this.everyNanos = terminal.progressInterval().toNanos();
    }

    @Override
    public void accept(P progress) {
        long now = System.nanoTime();
        if (now - lastNanos >= everyNanos) {
            lastNanos = now;
            err.line("revtree: " + text.apply(progress));
            err.flush();
        }
    }
}
