package io.revtree.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.revtree.cli.CommandLineRun.Result;
import io.revtree.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A command that runs in a thread of this JVM, and gets its stdin line by line. */
final class AskingCommand implements AutoCloseable {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> code = new CompletableFuture<>();
    private final Pipe keys = Pipe.open();
    private final String command;
    private final Thread thread;

    AskingCommand(String store, boolean hasTerminal, String... args) throws IOException {
        Terminal terminal = new Terminal(
                Channels.newInputStream(keys.source()),
                out,
                err,
                Map.of("REVTREE_STORE", store, "REVTREE_AUTHOR", "tester"),
                Duration.ofHours(1),
                hasTerminal);
        command = String.join(" ", args);
        thread = new Thread(() -> code.complete(Main.run(terminal, args)));
        thread.start();
    }

    /** Waits for the id of the commit. */
    String commit() {
        RunningCommand.await(() -> code.isDone() || out.size() > 0, this::told);
        return out.toString(UTF_8).strip();
    }

    void type(String line) throws IOException {
        keys.sink().write(ByteBuffer.wrap((line + "\n").getBytes(UTF_8)));
    }

    /** Waits until stderr has a text so many times. */
    void awaitTold(String text, int times) {
        RunningCommand.await(
                () -> code.isDone()
                        || told().lines().filter(line -> line.contains(text)).count() >= times,
                this::told);
    }

    private String told() {
        return err.toString(UTF_8);
    }

    /** Does what Ctrl-C does. */
    void interrupt() {
        thread.interrupt();
    }

    /** Waits for the end of the command. */
    Result end() {
        return new Result(command, code.orTimeout(2, TimeUnit.MINUTES).join(), out.toString(UTF_8), told());
    }

    @Override
    public void close() throws IOException {
        interrupt();
        end();
        keys.sink().close();
        keys.source().close();
    }
}
