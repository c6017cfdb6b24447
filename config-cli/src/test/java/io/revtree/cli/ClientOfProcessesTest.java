package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.client.Live;
import io.revtree.client.RevtreeClient;
import io.revtree.examples.access.Device;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests config-client against processes of {@code revtree serve}. */
@Tag("ci")
@DisabledOnOs(OS.WINDOWS) // it has no SIGSTOP
class ClientOfProcessesTest {
    private static final String OLT = "/devices/olt-1";

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private Path token;

    private record Server(Process process, String url) {
        void kill() throws InterruptedException {
            process.destroyForcibly().waitFor();
        }

        void signal(String name) throws IOException, InterruptedException {
            assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                            .start()
                            .waitFor())
                    .isZero();
        }
    }

    @BeforeEach
    void createTreeAndBackup() throws IOException {
        revtree = new CommandLineRun(folder).initSmall();
        token = Files.writeString(
                folder.resolve("token"), new TokenFile(folder.resolve("tokens")).add("reader", Role.READ));
        assertThat(revtree.run("backup", folder.resolve("backup").toString()).code())
                .isZero();
        assertThat(revtree.run(
                                "copy",
                                "--from",
                                "rocksdb:" + folder.resolve("backup"),
                                "--to",
                                "rocksdb:" + folder.resolve("restored"))
                        .code())
                .isZero();
    }

    @AfterEach
    void killServers() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    private Server serve(String store, int port) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = List.of(
                java,
                "-Djava.io.tmpdir=" + folder,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "serve",
                "--store",
                "rocksdb:" + folder.resolve(store),
                "--tokens",
                folder.resolve("tokens").toString(),
                "--listen",
                "127.0.0.1:" + port);
        Path log = folder.resolve("log" + processes.size());
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("REVTREE_"));
        Process process = builder.start();
        processes.add(process);
        String line = process.inputReader(StandardCharsets.UTF_8).readLine();
        assertThat(line).as(Files.readString(log)).isNotNull();
        return new Server(process, "http://127.0.0.1:" + URI.create(line).getPort());
    }

    private static void await(Live<Device> device, int vlan, boolean isStale) {
        long began = System.nanoTime();
        while (device.get().getVlan() != vlan || device.staleSince().isPresent() != isStale) {
            assertThat(System.nanoTime() - began)
                    .as("vlan %d, %s", device.get().getVlan(), device.staleReason())
                    .isLessThan(TimeUnit.MINUTES.toNanos(2));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Test
    void aClientOutlastsAKillStartsFromItsCacheAndFollowsARestore() throws Exception {
        Server server = serve("store", 0);
        int port = URI.create(server.url).getPort();
        try (RevtreeClient client =
                RevtreeClient.to(server.url).tokenFile(token).cache(folder.resolve("cache"))) {
            Live<Device> running = client.watch(OLT, Device.class);
            server.kill();
            await(running, 5, true);

            revtree.run("set", OLT, "vlan=6").commit();
            server = serve("store", port);
            await(running, 6, false);

            server.kill();
            await(running, 6, true);
            Live<Device> restarted = client.watch(OLT, Device.class);
            await(restarted, 6, true);

            serve("restored", port);
            await(running, 5, false);
            await(restarted, 5, false);
        }
    }

    @Test
    @Tag("full")
    void aFrozenServerIsNoticedAndLeft() throws Exception {
        revtree.run("set", OLT, "vlan=6").commit();
        Server first = serve("restored", 0);
        Server second = serve("store", 0);
        try (RevtreeClient one = RevtreeClient.to(first.url).tokenFile(token);
                RevtreeClient both = RevtreeClient.to(first.url, second.url).tokenFile(token)) {
            one.watch(OLT, Device.class).close(); // the first answer of a new JVM may need more than the short timeout
            Live<Device> staying = one.timeout(Duration.ofSeconds(5)).watch(OLT, Device.class);
            Live<Device> leaving = both.timeout(Duration.ofSeconds(5)).watch(OLT, Device.class);

            first.signal("STOP");
            assertThatThrownBy(() -> one.timeout(Duration.ofSeconds(3)).watch(OLT, Device.class))
                    .hasMessageContaining("no server answers");
            await(staying, 5, true);
            await(leaving, 6, false);

            first.signal("CONT");
            await(staying, 5, false);
        }
    }
}
