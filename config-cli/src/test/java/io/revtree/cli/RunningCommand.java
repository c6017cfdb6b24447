package io.revtree.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A command that runs in a thread of this JVM until it is closed, which ends it as Ctrl-C does. */
public final class RunningCommand implements AutoCloseable {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> code = new CompletableFuture<>();
    private final PrintStream stderr = System.err;
    private final Thread thread;
    private int expectedCode;

    RunningCommand(Map<String, String> environment, String... args) {
        Terminal terminal = new Terminal(InputStream.nullInputStream(), printed, printed, environment);
        thread = new Thread(() -> code.complete(Main.run(terminal, args)));
        System.setErr(new PrintStream(printed, true, UTF_8));
        thread.start();
    }

    /** Waits for a condition, with a limit that only a hang reaches. */
    public static void await(BooleanSupplier condition, Supplier<String> description) {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - began).as(description).isLessThan(TimeUnit.MINUTES.toNanos(2));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** Waits for a condition, and fails at once if the command ends before. */
    public void await(BooleanSupplier condition) {
        await(() -> code.isDone() || condition.getAsBoolean(), this::printed);
        assertThat(condition.getAsBoolean()).as(printed()).isTrue();
    }

    /** Waits until the command has printed a text. */
    public void awaitPrinted(String text) {
        await(() -> printed().contains(text));
    }

    /** Returns stdout, stderr and the log of this JVM so far. */
    public String printed() {
        return printed.toString(UTF_8);
    }

    /** Waits until the command ends by itself, and returns its exit code, which {@link #close} then accepts. */
    public int awaitExit() {
        expectedCode = code.orTimeout(2, TimeUnit.MINUTES).join();
        return expectedCode;
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            assertThat(code.orTimeout(2, TimeUnit.MINUTES).join()).as(printed()).isEqualTo(expectedCode);
        } finally {
            System.setErr(stderr);
        }
    }
}
