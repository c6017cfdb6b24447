package io.revtree.cli;

import static io.revtree.cli.RunnableJar.REVTREE;
import static io.revtree.cli.RunnableJar.assertEndsOnSignal;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for the runnable jar in a process of its own: its merged contents, its streams and its signals. */
class RunnableJarIT {

    @TempDir
    private static Path folder;

    @BeforeAll
    static void createTree() throws Exception {
        Path schema = Files.writeString(folder.resolve("network.proto"), CommandLineRun.NETWORK_SOURCE);
        Path inventory =
                Files.writeString(folder.resolve("inventory.json"), CommandLineRun.resource("/access/inventory.json"));
        Map<String, String> store = Map.of("REVTREE_STORE", "rocksdb:here/store");
        runJar(List.of("init", "--schema", schema.toString(), "--root", "access.Network"), store)
                .succeeds();
        runCommand(RunnableJar.archivingCommand(List.of("import", inventory.toString())), store)
                .succeeds();
    }

    @Test
    void theJarPrintsItsVersion() throws Exception {
        assertThat(run(List.of("--version")).succeeds().out()).matches("revtree \\d+\\.\\d+\\.\\d+\\S*\n");
    }

    @Test
    void theJarContainsEveryStore() throws Exception {
        Files.writeString(folder.resolve("a.proto"), "syntax = \"proto3\"; message Root { string name = 1; }");
        for (String url : List.of("memory:", "rocksdb:store")) {
            assertThat(run(List.of("init", "--store", url, "--schema", "a.proto", "--root", "Root"))
                            .succeeds()
                            .out())
                    .as(url)
                    .matches("[0-9a-f]{64}\n");
        }
        assertThat(run(List.of("log", "--store", "pigeon:")).err())
                .contains(
                        "cassandra, consul, consuls, etcd, etcds, http, https, memory, postgres, postgresql, redis, redis-cluster,"
                                + " redis-sentinel, rediss, rocksdb");
        try (Socket reserved = new Socket()) { // refuses connections, and keeps other servers from its port
            reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            assertEveryClientIsRefusedAt("127.0.0.1:" + reserved.getLocalPort());
        }
    }

    private static void assertEveryClientIsRefusedAt(String nobody) throws Exception {
        for (String url : List.of(
                "redis://" + nobody + "/t",
                "consul://" + nobody + "/t",
                "postgresql://" + nobody + "/t",
                "etcd://" + nobody + "/t",
                "cassandra://" + nobody + "/t?dc=here")) {
            ProgramRun refused = run(List.of("log", "--store", url));
            assertThat(refused.code()).as(refused.err()).isEqualTo(3);
            assertThat(refused.err()).startsWith("revtree: ").contains(nobody).hasLineCount(1);
        }
    }

    @Test
    void aWarningAboutTheSettingsOfAStoreReachesStderr() throws Exception {
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            List<String> log = List.of("log", "--store", "postgresql://127.0.0.1:" + reserved.getLocalPort() + "/t");
            assertThat(runJar(log, Map.of("PGOPTIONS", "-c search_path=cfg")).err())
                    .contains("ignores PGOPTIONS");
        }
    }

    @Test
    void resultsAreUtf8InAnyLocale() throws Exception {
        Map<String, String> ascii = Map.of("LC_ALL", "C", "REVTREE_STORE", "rocksdb:here/store");
        assertThat(runJar(List.of("get", "/adapters/olt-xgs"), ascii).succeeds().out())
                .contains("Lumen Söhne");
    }

    @Test
    void aClosedPipeIsNotAnError() throws Exception {
        ProgramRun piped = runCommand(
                        List.of("sh", "-c", REVTREE + "get /devices --deep | head -n 1"),
                        Map.of("REVTREE_STORE", "rocksdb:here/store"))
                .succeeds();
        assertThat(piped.out()).startsWith("{\"id\":\"olt-01\"").hasLineCount(1);
    }

    @Test
    void whileAnotherProcessWritesReadsWorkAndWritesAreRefused() throws Exception {
        Map<String, String> store = Map.of("REVTREE_STORE", "rocksdb:here/store");
        try (KvStore owner = KvStores.open("rocksdb:" + folder.resolve("here/store"))) {
            assertThat(owner.listRefs("heads/")).isNotEmpty();
            assertThat(runJar(List.of("ls", "/devices", "--count"), store)
                            .succeeds()
                            .out())
                    .isEqualTo("1000\n");
            ProgramRun refused = runJar(List.of("set", "/", "name=x"), store);
            assertThat(refused.code()).isEqualTo(3);
            assertThat(refused.err())
                    .startsWith("revtree: ")
                    .contains("process " + ProcessHandle.current().pid())
                    .hasLineCount(1);
        }
    }

    @Test
    void anInterruptEndsWatchAndRemovesItsTemporaryFiles() throws Exception {
        Files.createDirectories(folder.resolve("scratch"));
        ProcessBuilder builder = new ProcessBuilder(RunnableJar.command(
                        List.of("watch", "/devices/olt-01", "--state", "--store", "rocksdb:here/store"),
                        "-Djava.io.tmpdir=" + folder.resolve("scratch")))
                .directory(folder.toFile())
                .redirectError(folder.resolve("err").toFile());
        Process process = builder.start();
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            assertThat(lines.readLine()).contains("\"kind\":\"STATE\"");
            assertThat(lines.readLine()).contains("\"kind\":\"RESYNC\"");
            assertThat(folder.resolve("scratch")).isDirectoryContaining("glob:**revtree-reader-*");
            assertEndsOnSignal(process);
            assertThat(folder.resolve("err")).isEmptyFile();
            assertThat(folder.resolve("scratch")).isDirectoryNotContaining("glob:**revtree-reader-*");
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void whenTheProcessIsEndedAnEditLeavesOnlyWhatWasTyped() throws Exception {
        Path scratch = Files.createDirectories(folder.resolve("edited"));
        // $PPID is the command. The editor lives longer, so that nothing is committed.
        String end = "kill $PPID; while kill -0 $PPID 2>/dev/null; do :; done; :";
        Map<String, String> environment = new HashMap<>(
                Map.of("REVTREE_STORE", "rocksdb:here/store", "TMPDIR", scratch.toString(), "EDITOR", end));
        assertThat(runJar(List.of("edit", "/devices/olt-01"), environment).code())
                .isEqualTo(143);
        assertThat(scratch).isEmptyDirectory();
        environment.put("EDITOR", "type() { echo >>\"$1\" typed; " + end + "; }; type");
        assertThat(runJar(List.of("edit", "/devices/olt-01"), environment).err())
                .contains("your text is kept in " + scratch);
        assertThat(scratch).isDirectoryContaining("regex:.*/revtree-.*json");
    }

    @Test
    void theServerAnswersUntilItIsEnded() throws Exception {
        Process process = new ProcessBuilder(RunnableJar.command(List.of(
                        "serve",
                        "--listen",
                        "0",
                        "--retention",
                        "30d",
                        "--tokens",
                        "tokens",
                        "--store",
                        "rocksdb:here/store")))
                .directory(folder.toFile())
                .redirectError(folder.resolve("log").toFile())
                .start();
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            HttpClient browser = HttpClient.newBuilder()
                    .cookieHandler(new CookieManager())
                    .followRedirects(Redirect.ALWAYS)
                    .build();
            URI login = URI.create(Objects.requireNonNull(lines.readLine()));
            assertThat(browser.send(HttpRequest.newBuilder(login).build(), BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
            HttpResponse<String> metrics = browser.send(
                    HttpRequest.newBuilder(login.resolve("/metrics")).build(), BodyHandlers.ofString());
            assertThat(metrics.body())
                    .contains(
                            "revtree_store_calls_seconds_count",
                            "revtree_server_watches 0",
                            "revtree_reconcilers ",
                            "revtree_unconfirmed_waiting ",
                            "jvm_memory_used_bytes");
            process.destroy();
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(folder.resolve("log")).content().contains(" GET /metrics 200 ");
        } finally {
            process.destroyForcibly();
        }
    }

    private static ProgramRun run(List<String> args) throws IOException, InterruptedException {
        return runJar(args, Map.of());
    }

    private static ProgramRun runJar(List<String> args, Map<String, String> environment)
            throws IOException, InterruptedException {
        return runCommand(RunnableJar.command(args), environment);
    }

    private static ProgramRun runCommand(List<String> command, Map<String, String> environment)
            throws IOException, InterruptedException {
        return ProgramRun.of(folder, command, environment);
    }
}
