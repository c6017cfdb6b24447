package io.revtree.cli.terminal;

import io.revtree.service.text.Text;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The place where a waiting command asks, and the lines that are typed there. It may vanish at any time, which fails nothing. */
public final class Keyboard implements AutoCloseable {

    /** The controlling terminal, which is there also if stdin had a file, or stdout is a pipe. */
    private static final String DEVICE = "/dev/tty";

    private static final int LINE_CHARS_MAX = 200;

    private final InputStream in;
    private final OutputStream out;
    private final CountDownLatch closed = new CountDownLatch(1);

    private Keyboard(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    /**
     * Finds the terminal of a command.
     *
     * @param isNeeded whether stdin stands in for a missing terminal. Otherwise it is left alone, since it may be the rest of a script
     * @return null if there is no place to ask
     */
    public static @Nullable Keyboard of(Terminal terminal, boolean isNeeded) {
        if (terminal.isOfProcess()) {
            try {
                // Both stay open until the process ends, since a read of a terminal cannot be cancelled.
                return new Keyboard(new FileInputStream(DEVICE), new FileOutputStream(DEVICE));
            } catch (IOException e) {
                // The process has no controlling terminal.
            }
        }
        return terminal.interactive() || isNeeded ? new Keyboard(terminal.in(), terminal.err()) : null;
    }

    /** Shows a line. */
    public void show(String line) {
        write(line + "\n");
    }

    /** Asks a question, and returns whether the answer is yes. The end of the input means no. */
    public boolean agrees(String question) {
        write(question + " [y/N] ");
        String answer = readLine();
        return answer != null && answer.matches("(?i)y|yes");
    }

    private void write(String text) {
        try {
            out.write(Text.inStoredOrder(text).getBytes(StandardCharsets.UTF_8));
            out.flush();
        } catch (IOException e) {
            // The terminal has hung up.
        }
    }

    /** Hands each typed line to a consumer, in a thread of its own. */
    public void listen(Consumer<String> lines) {
        Thread reader = new Thread(() -> read(lines), "revtree-keyboard");
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Consumer<String> lines) {
        try {
            // Neither Ctrl-D nor the error that a job in the background gets is the end of a terminal.
            do {
                readToEnd(lines);
            } while (!closed.await(1, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void readToEnd(Consumer<String> lines) {
        for (String line = readLine(); line != null; line = readLine()) {
            lines.accept(line);
        }
    }

    /** Returns the next line; null if the input ends or fails before it is complete, or this is closed. */
    private @Nullable String readLine() {
        StringBuilder line = new StringBuilder();
        try {
            for (int next = in.read(); next >= 0 && closed.getCount() > 0; next = in.read()) {
                if (next == '\n') {
                    return line.toString().strip();
                } else if (line.length() < LINE_CHARS_MAX) {
                    line.append((char) next);
                }
            }
        } catch (IOException e) {
            // A listener reads again.
        }
        return null;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
