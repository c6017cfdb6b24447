package io.revtree.cli;

import static io.revtree.cli.RunnableJar.REVTREE;
import static io.revtree.cli.RunnableJar.assertEndsOnSignal;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for {@code revtree demo}, run from the jar. */
class DemonstrationIT {

    @TempDir
    private static Path folder;

    private static String shown = "";

    @BeforeAll
    static void runDemo() throws Exception {
        shown = ProgramRun.of(folder, RunnableJar.archivingCommand(List.of("demo", "here")), Map.of())
                .succeeds()
                .out();
    }

    @Test
    @Tag("full")
    void theDemonstrationSucceedsTwiceInTheSameFolder() throws Exception {
        ProgramRun second = run(List.of("demo", "here")).succeeds();
        assertThat(second.err()).doesNotContain("io.revtree");
        String again = second.out();
        assertThat(shown).startsWith("# Created: here");
        assertThat(again).startsWith("# Created again: here");
        assertThat(List.of(shown, again)).allMatch(output -> output.contains("\n# All checks passed."));
        assertThat(run(List.of("ls", "/devices", "--count", "--store", "rocksdb:here/store"))
                        .succeeds()
                        .out())
                .isEqualTo("1000\n");
    }

    @Test
    void theDemonstrationTellsItsStoryOnTwoScreens() {
        assertThat(shown).contains("\n# All checks passed.");
        assertThat(shown.lines()).hasSizeLessThanOrEqualTo(60);
        assertThat(shown.lines().filter(line -> line.length() > 120)).hasSizeLessThanOrEqualTo(4);
        assertThat(shown)
                .containsSubsequence(
                        "! /devices/onu-07-11 vlan = 5000: ",
                        "\tAnna\tMove to the business VLAN",
                        "simulated-devices: 1000 of 1000 applied",
                        "980 devices inherit",
                        "simulated-devices: 980 targets",
                        " was rolled back in commit ",
                        "the check failed",
                        "# Only /devices/onu-01-00 got the change",
                        "--store rocksdb:here/store",
                        "demo --page",
                        "docs/tutorial.md")
                .doesNotContain("The target was");
    }

    @Test
    @Tag("full")
    void thePageOfTheDemonstrationLeavesNothingBehind() throws Exception {
        Path empty = Files.createDirectories(folder.resolve("empty"));
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Process process = new ProcessBuilder(RunnableJar.command(
                        List.of("demo", "--page", "--port", String.valueOf(port)), "-Djava.io.tmpdir=" + empty))
                .directory(empty.toFile())
                .redirectError(folder.resolve("err-page").toFile())
                .start();
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            assertThat(lines.readLine()).startsWith("# ");
            URI login = URI.create(lines.readLine());
            HttpClient browser = HttpClient.newBuilder()
                    .cookieHandler(new CookieManager())
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .build();
            assertThat(get(browser, login)).contains("<title>Revtree</title>");
            assertThat(get(browser, login.resolve("/v1/log?path=/devices/onu-07-11")))
                    .contains("Anna", "planning", "night shift");
            String community = "/v1/tree/devices/onu-07-11?field=snmp_community";
            assertThat(get(browser, login.resolve(community))).contains("revtree:sealed:");
            assertThat(get(browser, login.resolve(community + "&reveal=true"))).contains("fjord-7Kq2");
            assertThat(get(browser, login.resolve("/v1/reconcilers"))).contains("simulated-devices", "revtree demo");
            assertThat(get(browser, login.resolve("/v1/reconcilers/simulated-devices/target?path=/devices/onu-01-02")))
                    .contains("applied_commit", "4010");
            assertThat(get(browser, login.resolve("/v1/proposals"))).contains("Move the bakery");
            assertThat(get(browser, login.resolve("/v1/tree/devices/onu-07-11?effective=true&field=config")))
                    .contains("ERROR");
            assertThat(login.getPort()).isEqualTo(port);
            assertThat(lines.readLine()).startsWith("# ");
            HttpRequest asBen = HttpRequest.newBuilder(login.resolve("/v1/caller"))
                    .header("Authorization", "Bearer " + lines.readLine().split("\t", -1)[2])
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(asBen, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("Ben", "write");
            assertEndsOnSignal(process);
            assertThat(Files.readAllLines(folder.resolve("err-page")))
                    .allMatch(line -> line.contains("io.revtree.server.audit"))
                    .filteredOn(line -> line.contains("\"event\":\"reveal\""))
                    .hasSize(1);
            assertThat(empty).isEmptyDirectory();
        } finally {
            process.destroyForcibly();
        }
    }

    private static String get(HttpClient browser, URI place) throws IOException, InterruptedException {
        return browser.send(HttpRequest.newBuilder(place).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void theDemonstrationDoesNotChangeAFolderWithOtherFiles() throws Exception {
        Files.createDirectories(folder.resolve("precious"));
        Files.writeString(folder.resolve("precious/file"), "keep");
        ProgramRun refused = run(List.of("demo", "precious"));
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).startsWith("revtree: precious is not empty");
        assertThat(folder.resolve("precious/file")).hasContent("keep");
    }

    @Test
    @Tag("full")
    void theCommandsOnTheStoreRunInAShell() throws Exception {
        String launcher = "revtree() { " + REVTREE + "\"$@\" 2>&1 || echo \"exit $? of $1\"; }\n";
        Files.writeString(
                folder.resolve("retyped.sh"),
                shown.lines()
                        .takeWhile(line -> !line.contains("REVTREE_SERVER"))
                        .filter(line -> line.startsWith("$ ") || line.startsWith("    --"))
                        .map(line -> line.substring(2).replace("rocksdb:here/store", "rocksdb:here/again"))
                        .reduce(launcher, (script, line) -> script + line + "\n"));
        ProgramRun retyped =
                ProgramRun.of(folder, List.of("sh", "retyped.sh"), Map.of()).succeeds();
        assertThat(retyped.out()).contains("~ /devices/onu-07-11 vlan: 13 -> 77", "\tAnna\t");
        assertThat(retyped.out().lines().filter(line -> line.startsWith("exit ")))
                .containsExactly("exit 1 of set");
    }

    private static ProgramRun run(List<String> args) throws IOException, InterruptedException {
        return ProgramRun.of(folder, RunnableJar.command(args), Map.of());
    }
}
