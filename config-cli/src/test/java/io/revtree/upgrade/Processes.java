package io.revtree.upgrade;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.revtree.cli.RunningCommand;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The running processes of a test, by name. A process continues the log of the one that it replaces. */
final class Processes implements AutoCloseable {

    private final Path folder;
    private final Map<String, Process> running = new TreeMap<>();

    /** Ports begin below those of outgoing connections and of the integration tests, so that a stopped server's port stays free. */
    private int lastPort = ThreadLocalRandom.current().nextInt(10_000, 19_000);

    Processes(Path folder) {
        this.folder = folder;
    }

    /** Returns the file of a program, and skips the test if it is missing. */
    static String installed(String program) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":", -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElseGet(() -> Assumptions.abort(program + " is not installed"));
    }

    int freePort() {
        while (true) {
            try (ServerSocket socket = new ServerSocket(++lastPort, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException e) {
                assertThat(lastPort).as("no port is free: %s", e).isLessThan(20_000);
            }
        }
    }

    /** Starts a process, after stopping the one that has its name. Its stdout goes to {@code NAME.out}. */
    void start(String name, List<String> command, Map<String, String> environment)
            throws IOException, InterruptedException {
        stop(name);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(Redirect.appendTo(folder.resolve(name + ".out").toFile()))
                .redirectError(Redirect.appendTo(logFile(name)));
        builder.environment().keySet().removeIf(key -> key.startsWith("REVTREE_") || key.startsWith("ETCD_"));
        builder.environment().putAll(environment);
        running.put(name, builder.start());
    }

    /** Runs a command to its end, which must be a success. */
    void run(String name, List<String> command) throws IOException, InterruptedException {
        start(name, command, Map.of());
        Process process = requireNonNull(running.get(name));
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(this::logs).isTrue();
        assertThat(process.exitValue()).as(this::logs).isZero();
        running.remove(name);
    }

    /** Stops a process with SIGTERM if it runs, and waits for its end. */
    void stop(String name) throws InterruptedException {
        Process process = running.get(name);
        if (process != null) {
            assertThat(process.isAlive()).as(this::logs).isTrue();
            process.destroy();
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(this::logs).isTrue();
            running.remove(name);
        }
    }

    /** Waits for a condition, and fails at once if a process ends by itself. */
    void await(String what, BooleanSupplier condition) {
        RunningCommand.await(
                () -> {
                    running.forEach((name, process) -> assertThat(process.isAlive())
                            .as(() -> name + " runs" + logs())
                            .isTrue());
                    return condition.getAsBoolean();
                },
                () -> what + logs());
    }

    /** Waits until a port answers a request with 200. */
    void awaitOk(int port, String path) {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        await(uri + " answers", () -> {
            try {
                HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
                request.setRequestProperty("Connection", "close");
                return request.getResponseCode() == 200;
            } catch (IOException e) {
                return false;
            }
        });
    }

    private String log(String name) {
        return contentOf(logFile(name));
    }

    private File logFile(String name) {
        return folder.resolve(name + ".log").toFile();
    }

    private String logs() {
        return running.keySet().stream()
                .map(name -> {
                    String log = log(name);
                    return "\n--- " + name + "\n" + log.substring(Math.max(0, log.length() - 2000));
                })
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        for (Process process : running.values()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
