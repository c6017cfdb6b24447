package io.revtree.it.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.it.stand.TcpGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running {@link PushProgram}, which reaches its server through a gate of its own. One thread at a time. */
final class PushProcess implements AutoCloseable {

    final TcpGate gate;
    private final Path log;
    private final Process process;

    PushProcess(String name, String url, int serverPort, Path folder) throws IOException {
        gate = new TcpGate(serverPort);
        log = folder.resolve(name + ".log");
        process = java(PushProgram.class, url.replace(":" + serverPort, ":" + gate.port()), folder.toString(), name)
                .redirectError(log.toFile())
                .start();
    }

    /** Returns the command for a program of the tests. */
    static ProcessBuilder java(Class<?> program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                program.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    void awaitStart() throws IOException {
        String line = process.inputReader().readLine();
        assertThat(line).as(log()).isEqualTo("started");
    }

    /** Stops it in order. */
    void stop() throws IOException, InterruptedException {
        process.getOutputStream().close();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(log()).isTrue();
        assertThat(process.exitValue()).as(log()).isZero();
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /** Kills it like {@code kill -9}. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        gate.close();
    }
}
