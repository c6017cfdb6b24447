package io.revtree.cli.terminal;

import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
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
        this.err = new Output(terminal.err()).forPeople();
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

    /** Returns the listener that prints the progress of work on a folder, and the errors of its files. */
    public static InputListener ofFolders(Terminal terminal) {
        return of(terminal, "file", "files");
    }

    /** Returns the listener that prints the progress of work on the parts of an input, and their errors. */
    public static InputListener of(Terminal terminal, String one, String many) {
        return new InputListener(
                done -> new ProgressPrinter<Integer>(terminal, count -> Text.count(count, one, many) + " " + done)
                        ::accept,
                errors -> {
                    Output err = new Output(terminal.err()).forPeople();
                    errors.forEach(error -> err.line(Text.plain(error)));
                    err.flush();
                });
    }
}
