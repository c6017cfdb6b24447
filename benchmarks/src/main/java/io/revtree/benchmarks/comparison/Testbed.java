package io.revtree.benchmarks.comparison;

import io.revtree.benchmarks.FreshStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A temporary folder with the processes that run in it. Closing it, or the end of this JVM, removes both. Thread-safe. */
final class Testbed implements AutoCloseable {

    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final int IDLE_MILLIS = 50;
    private static final int IDLE_ATTEMPTS = 20;
    private static final int LOG_LINES = 30;

    private final Path folder = FreshStore.newFolder().toAbsolutePath();
    private final List<Process> processes = new ArrayList<>();

    Testbed() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    /** Starts a process without the caller's settings of Revtree, which could name a real store or server. */
    synchronized Process start(List<String> command, Map<String, String> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectError(file("stderr").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("REVTREE_"));
        builder.environment().put("XDG_CONFIG_HOME", folder.toString());
        builder.environment().putAll(variables);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    /** Returns the next line that a process prints, and fails if the process ends instead. */
    String readLine(Process process, String name) throws IOException {
        String line = process.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null) {
            throw failure(name);
        }
        return line;
    }

    /** Returns an exception with the end of the last process's stderr. */
    IllegalStateException failure(String name) throws IOException {
        List<String> log = Files.readAllLines(file("stderr"));
        return new IllegalStateException(name + " has failed:\n"
                + String.join("\n", log.subList(Math.max(0, log.size() - LOG_LINES), log.size())));
    }

    /** Waits up to a second until no process of any testbed still compiles code or collects garbage from its last turn. */
    static void awaitIdle() throws InterruptedException {
        for (int attempt = 0; attempt < IDLE_ATTEMPTS; attempt++) {
            long before = processorMillis();
            Thread.sleep(IDLE_MILLIS);
            if (processorMillis() - before <= IDLE_MILLIS / 5) {
                return;
            }
        }
    }

    private static long processorMillis() {
        return ProcessHandle.current()
                .children()
                .flatMap(child -> child.info().totalCpuDuration().stream())
                .mapToLong(Duration::toMillis)
                .sum();
    }

    @Override
    public synchronized void close() {
        for (Process process : processes) {
            process.destroy();
            process.onExit().join();
        }
        if (Files.exists(folder)) {
            FreshStore.delete(folder);
        }
    }
}
