package io.revtree.cli.terminal;

import io.revtree.service.text.Text;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Writes lines in UTF-8 that end with a line feed on every platform. Not thread-safe. */
public final class Output {

    /** Control characters that JSON may contain as they are. Some terminals obey them like an escape character. */
    private static final Pattern CONTROL = Pattern.compile("[\\x7f-\\x9f]");

    private final Writer writer;
    private final Style style;
    private final Consumer<String> watcher;
    private final boolean isForPeople;

    public Output(OutputStream stream) {
        this(stream, Style.PLAIN);
    }

    public Output(OutputStream stream, Style style) {
        this(new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8)), style, text -> {}, false);
    }

    private Output(Writer writer, Style style, Consumer<String> watcher, boolean isForPeople) {
        this.writer = writer;
        this.style = style;
        this.watcher = watcher;
        this.isForPeople = isForPeople;
    }

    /** Returns the same output with a listener for all texts. */
    public Output watchedBy(Consumer<String> listener) {
        return new Output(writer, style, listener, isForPeople);
    }

    /** Returns the same output for lines that people read, in which no text of a user may reorder the rest. */
    public Output forPeople() {
        return new Output(writer, style, watcher, true);
    }

    /** Returns how the lines are to look. */
    public Style style() {
        return style;
    }

    public void line(String line) {
        watcher.accept(line);
        try {
            writer.write(escaped(line));
            writer.write('\n');
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Returns a text as a line shows it. */
    String escaped(String text) {
        return CONTROL.matcher(isForPeople ? Text.inStoredOrder(text) : text)
                .replaceAll(
                        control -> "\\\\u%04x".formatted((int) control.group().charAt(0)));
    }

    /** Writes data without an escape or a further line feed, for a file or a program. */
    public void exact(String data) {
        watcher.accept(data);
        try {
            writer.write(data);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    public void flush() {
        try {
            writer.flush();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private static RuntimeException failed(IOException e) {
        String reason = String.valueOf(e.getMessage());
        // The JDK has no type for this: "Broken pipe" on Linux and macOS, "The pipe is being closed" on Windows.
        return reason.toLowerCase(Locale.ROOT).contains("pipe")
                ? new ReaderGoneException()
                : new NotWrittenException("the results cannot be written: " + reason, e);
    }

    /** Thrown when stdout takes no more results, as on a full disk. */
    public static final class NotWrittenException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NotWrittenException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Thrown when the reader of stdout has closed the pipe, as {@code head} does. This is not an error. */
    public static final class ReaderGoneException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        ReaderGoneException() {
            super("the reader of the results closed the pipe");
        }
    }
}
