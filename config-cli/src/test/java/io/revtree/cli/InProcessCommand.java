package io.revtree.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiFunction;

/** A script {@code revtree} that has this JVM run its command, which saves starting one. It takes one command at a time, in its own folder. */
final class InProcessCommand implements AutoCloseable {

    private static final String SCRIPT = """
            #!/bin/bash
            printf '%s\\0' "$@" >arguments; cat >stdin
            read -r code </dev/tcp/127.0.0.1/PORT
            cat stdout; cat stderr >&2; exit "$code"
            """;

    private final ServerSocket calls = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    /**
     * Writes the script into a folder.
     *
     * @param command runs a command, given its stdin and its arguments
     */
    InProcessCommand(Path folder, BiFunction<String, String[], CommandLineRun.Result> command) throws IOException {
        Path script = Files.writeString(
                folder.resolve("revtree"), SCRIPT.replace("PORT", Integer.toString(calls.getLocalPort())));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        new Thread(() -> answer(folder, command)).start();
    }

    private void answer(Path folder, BiFunction<String, String[], CommandLineRun.Result> command) {
        while (!calls.isClosed()) {
            try (Socket caller = calls.accept()) {
                CommandLineRun.Result result = command.apply(
                        Files.readString(folder.resolve("stdin")),
                        Files.readString(folder.resolve("arguments")).split("\0", 0));
                Files.writeString(folder.resolve("stdout"), result.out());
                Files.writeString(folder.resolve("stderr"), result.err());
                caller.getOutputStream().write((result.code() + "\n").getBytes(UTF_8));
            } catch (IOException e) {
                // The test has ended, or its script fails without the answer.
            }
        }
    }

    @Override
    public void close() throws IOException {
        calls.close();
    }
}
