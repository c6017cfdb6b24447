package io.revtree.examples.nginx;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One nginx daemon with a prefix folder of its own. Like a device, it outlives the program that configures it. The waits here have
 * no limit, because the reconciler interrupts a call at its time-out. One thread at a time for a folder.
 */
final class Nginx {

    private static final int POLL_MILLIS = 20;

    private final Path prefix;

    /** The prefix folder of the node {@code /servers/shop} is {@code servers-shop} in the given one. */
    Nginx(Path folder, String node) {
        prefix = folder.toAbsolutePath().resolve(node.substring(1).replace('/', '-'));
    }

    /** Finds the program. Debian has it in a folder that is only on the path of root. */
    static Optional<Path> program() {
        return Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "nginx"))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** Returns the words with which nginx refuses a configuration, or null if it accepts it. A running server is left alone. */
    @Nullable
    String test(Server server, Profile profile) throws IOException, InterruptedException {
        Files.createDirectories(prefix);
        Files.writeString(prefix.resolve("test.conf"), NginxConfig.of(server, profile, "test"));
        return run("-t", "-c", "test.conf");
    }

    /** Starts or reloads the server, and returns when every new request gets this configuration. */
    void serve(Server server, Profile profile) throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        Files.writeString(prefix.resolve("nginx.conf"), NginxConfig.of(server, profile, id));
        Path log = Files.writeString(prefix.resolve("error.log"), "");
        Optional<ProcessHandle> master = master();
        List<ProcessHandle> oldWorkers =
                master.stream().flatMap(ProcessHandle::children).toList();
        String failure = master.isEmpty() ? run("-c", "nginx.conf") : run("-c", "nginx.conf", "-s", "reload");
        // A reload is only a signal. The old workers answer until they end, and stay if it fails, as with a port that
        // is in use.
        while (failure == null && (oldWorkers.stream().anyMatch(ProcessHandle::isAlive) || !id.equals(servedId()))) {
            Thread.sleep(POLL_MILLIS);
            failure = emergency(log).orElse(null);
        }
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    /** Ends the server if it runs, and returns when its port is closed. */
    void stop() throws IOException, InterruptedException {
        master().ifPresent(ProcessHandle::destroy);
        while (master().isPresent()) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Leaves a running server to the next node that {@link #adopt adopts} its port. */
    void release(int port) throws IOException {
        if (master().isPresent()) {
            rename(prefix, released(port));
        }
    }

    /** Takes over the server that was released on a port, unless this node has one. */
    void adopt(int port) throws IOException {
        if (master().isEmpty() && Files.exists(released(port))) {
            rename(released(port), prefix);
        }
    }

    private Path released(int port) {
        return prefix.resolveSibling("released-" + port);
    }

    /** The prefix is the working directory of nginx, so it can be renamed. The folder of a stopped server gives way. */
    private static void rename(Path from, Path to) throws IOException {
        if (Files.exists(to)) {
            Files.move(to, to.resolveSibling("stopped-" + UUID.randomUUID()));
        }
        Files.move(from, to);
    }

    private Optional<ProcessHandle> master() throws IOException {
        try {
            String pid = Files.readString(prefix.resolve("nginx.pid")).strip(); // nginx -t leaves an empty file
            return (pid.isEmpty() ? Optional.<ProcessHandle>empty() : ProcessHandle.of(Long.parseLong(pid)))
                    .filter(process -> process.info().command().orElse("").contains("nginx"));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Prepares a request at the port that the server was given last. The tree may have a newer one, which a wave holds. */
    URLConnection request(String path) throws IOException {
        URI uri = URI.create("http://" + NginxConfig.address(Files.readString(prefix.resolve("nginx.conf"))) + path);
        URLConnection request = uri.toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestProperty("Connection", "close");
        request.setReadTimeout(10_000);
        return request;
    }

    private String servedId() throws IOException {
        try (InputStream body = request(NginxConfig.ID_PATH).getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    /** Runs the program. Returns its error, or null if it succeeds. */
    private @Nullable String run(String... arguments) throws IOException, InterruptedException {
        Path program = program().orElseThrow(() -> new IOException("nginx is not installed"));
        List<String> command = new ArrayList<>(List.of(program.toString(), "-p", ".", "-e", "error.log"));
        command.addAll(List.of(arguments));
        Path output = prefix.resolve("output.log");
        Process process = new ProcessBuilder(command)
                .directory(prefix.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (process.waitFor() == 0) {
                return null;
            }
        } finally {
            process.destroy();
        }
        // An end without a verdict, as by a signal, is not a refusal.
        return emergency(output).orElseThrow(() -> new IOException("nginx ended with " + process.exitValue()));
    }

    private static Optional<String> emergency(Path log) throws IOException {
        return new String(Files.readAllBytes(log), UTF_8)
                .lines()
                .filter(line -> line.contains("[emerg]"))
                .findFirst();
    }
}
