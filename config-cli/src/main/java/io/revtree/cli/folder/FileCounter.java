package io.revtree.cli.folder;

import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.Text;

/** The number of files that one step has handled, which a long step prints as progress. Thread-safe. */
final class FileCounter {

    private final ProgressPrinter<Integer> printer;
    private int files;

    /** @param done the participle that follows the number, such as "read" */
    FileCounter(Terminal terminal, String done) {
        this.printer = new ProgressPrinter<>(terminal, count -> Text.count(count, "file", "files") + " " + done);
    }

    synchronized void count() {
        printer.accept(++files);
    }

    synchronized void reach(int count) {
        files = count;
        printer.accept(count);
    }
}
