package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.gson.JsonObject;
import io.revtree.ConfigRoot;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for the calls of {@code reconcile}. */
@DisabledOnOs(OS.WINDOWS)
class ReconcileTest extends ReconciledLab {

    @Test
    void aChangeOfTheDeclaredReferencesMakesJustTheTargetsDueThatItConcerns() {
        cli.run("schema", "--refers-to", "lab.Port.profile=");
        try (RunningCommand push = start("/switches/*", RECORD, "--refs", "--concurrency", "1")) {
            awaitArrival(push);
            cli.run("schema", "--refers-to", "lab.Port.profile=/profiles");
            awaitArrival(push);
        }

        assertThat(calls())
                .map(call -> call.get("path").getAsString()
                        + call.getAsJsonObject("reads").keySet())
                .containsExactly(
                        "/switches/a[/profiles/office]",
                        "/switches/b[/profiles/guest]",
                        "/switches/a[/profiles/office, /profiles/guest]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--native", "--no-native"})
    @Tag("ci")
    void theScriptOfTheManualWritesNeitherZeroNorARoundedNumber(String form) throws IOException {
        assumeThat(ShellSession.isInstalled("jq")).as("jq is installed").isTrue();
        program("manual.sh", scriptOfTheManual());
        assertThat(cli.run(
                                "migrate",
                                "--schema",
                                cli.file("lab.proto", PROTO.replace("uint32 vlan", "uint64 vlan"))
                                        .toString())
                        .code())
                .isZero();

        try (RunningCommand push = start("/switches/*", "./manual.sh .", "--refs", form)) {
            awaitArrival(push);
            cli.run("set", "/profiles/office", "vlan=0");
            cli.run("set", "/profiles/guest", "vlan=9007199254740993");
            awaitState(push, "/switches/a", State.FAILED);
            awaitState(push, "/switches/b", State.FAILED);
        }

        assertThat(folder.resolve("a.conf")).hasContent("vlan 10");
        assertThat(folder.resolve("b.conf")).hasContent("vlan 20");
    }

    @Test
    @Tag("ci")
    void metricsAndHealthAreServed() {
        root.branch("lab", "main");
        try (RunningCommand push = start("/switches/*", "true", "--listen", "0", "--branch", "lab")) {
            awaitArrival(push);
            String port = push.printed().replaceFirst("(?s).*at port (\\d+).*", "$1");
            push.await(() -> get(port, "/metrics").contains("revtree_reconciler_"));
            assertThat(get(port, "/readyz")).contains(" 200 ");
            assertThat(cli.run("reconcile", "other", "/switches/*", "--listen", port, "--", "true")
                            .err())
                    .contains("cannot listen at " + port);

            root.deleteBranch("lab");

            push.await(() -> get(port, "/readyz").contains(" 503 "));
            assertThat(get(port, "/healthz")).contains(" 200 ");
        }
    }

    private static String scriptOfTheManual() throws IOException {
        return Files.readString(Path.of("../docs/guides/drivers.md"))
                .split("```sh\n", 2)[1]
                .split("```", 2)[0];
    }

    private static String get(String port, String path) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port))) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Tag("ci")
    void aWaitOutlastsTheRestartOfItsServer() throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = cli.file("token", tokens.add("ci", Role.READ)).toString();
        int port;
        try (RevtreeServer server =
                TestServers.builder(root).tokens(tokens).port(0).start()) {
            port = server.uri().getPort();
        }
        try (RunningCommand push = start("/switches/*", "true")) {
            awaitArrival(push);
        }
        try (RunningCommand wait =
                cli.start("status", "--wait", "main", "--server", "http://127.0.0.1:" + port, "--token-file", token)) {
            wait.awaitPrinted("trying again for up to 5m");
            try (RevtreeServer server =
                    TestServers.builder(root).tokens(tokens).port(port).start()) {
                assertThat(wait.awaitExit())
                        .as("the exit code with %s", server.uri())
                        .isZero();
            }
        }
    }

    @Test
    void aTargetThatMovesAlongWithItsProfileGetsBothPathsAndTheStateThatWasTried() {
        root.move("/switches/a", "/switches/office");
        root.remove("/switches/b");
        cli.run("schema", "--refers-to", "lab.Switch.name=/profiles");
        root.refresh();
        try (RunningCommand push = start("/switches/*", RECORD + "; [ $(wc -l <calls) -gt 1 ] || exit 65")) {
            awaitState(push, "/switches/office", State.FAILED);
            root.move("/profiles/office", "/profiles/desk");
            awaitArrival(push);
        }

        List<JsonObject> calls = calls();
        assertThat(calls).hasSize(3);
        assertMembers(calls.get(1), "{removed: true, applied: null, moved_to: '/switches/desk'}");
        assertThat(calls.get(1).get("tried")).isEqualTo(calls.get(0).get("wanted"));
        assertMembers(calls.get(2), "{path: '/switches/desk', moved_from: '/switches/office'}");
    }

    @Test
    @Tag("ci")
    void theScriptOfTheManualWorksBesideAServerOnRocksDb() throws IOException {
        assumeThat(ShellSession.isInstalled("jq")).as("jq is installed").isTrue();
        String script = program("push.sh", scriptOfTheManual());
        String shown = Files.readAllLines(Path.of("../docs/guides/reconcilers.md")).stream()
                .filter(line -> line.contains("--store 'http"))
                .findFirst()
                .orElseThrow();
        close();
        open("rocksdb:" + folder.resolve("store"));
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = tokens.add("push", Role.ADMIN);

        try (RevtreeServer server =
                TestServers.builder(root).store(store).tokens(tokens).port(0).start()) {
            String url = "http://" + server.uri().getAuthority();
            try (RunningCommand push = cli.start(ShownCommand.arguments(shown.replace("http://localhost:7380", url)
                    .replace("${env:REVTREE_TOKEN}", token)
                    .replace("./push.sh /srv/switches", "'" + script + "' '" + folder + "'")))) {
                awaitArrival(push);
                assertThat(folder.resolve("a.conf")).hasContent("vlan 10");
                assertThat(folder.resolve("b.conf")).hasContent("vlan 20");

                root.move("/switches/b", "/switches/c");
                awaitArrival(push);
                assertThat(folder.resolve("b.conf")).doesNotExist();
                assertThat(folder.resolve("c.conf")).hasContent("vlan 20");

                root.setField("/profiles/office", "vlan", 0);
                assertThat(awaitState(push, "/switches/a", State.FAILED).error())
                        .isEqualTo("exit code 65: the profile has no VLAN");
                root.remove("/switches/a");
                awaitArrival(push);

                assertThat(folder.resolve("a.conf")).doesNotExist();
                assertThat(push.printed())
                        .containsOnlyOnce("push: /switches/b is applied\n")
                        .contains("push: /switches/a is removed\n");
            }
            cli.run(
                            "reconcile",
                            "--forget",
                            "push",
                            "--server",
                            url,
                            "--token-file",
                            cli.file("token", token).toString())
                    .isNote(
                            "push is forgotten; a reconciler with this name calls every target again. It was: revtree reconcile push '/switches/*' --refs --waves 1,10%,100% --soak 0s --tolerate 0 --wave-timeout 10m -- COMMAND");
            assertThat(root.reconcilers().list()).isEmpty();
        }
    }

    @Test
    void stdinHasTheTargetAndWhatItReads() {
        try (RunningCommand push =
                start("/switches/a", RECORD, "--refs", "--read", "/profiles/new", "--read", "/switches/b/ports")) {
            awaitArrival(push);
            cli.run("add", "/profiles", "name=new").commit();
            awaitArrival(push);
            root.remove("/switches/a");
            awaitArrival(push);
        }

        String node = "{name: a, profile: office, ports: [{number: 1, profile: guest}]}";
        List<JsonObject> calls = calls();
        assertThat(calls).hasSize(3);
        assertMembers(calls.get(0), """
                {path: '/switches/a', wanted: %s, applied: null, removed: false, certain: false, attempt: 1,
                 reads: {'/profiles/new': null, '/switches/b/ports': [],
                         '/profiles/office': {name: office, vlan: 10}, '/profiles/guest': {name: guest, vlan: 20}}}
                """.formatted(node));
        assertMembers(calls.get(1).getAsJsonObject("reads"), "{'/profiles/new': {name: new}}");
        assertMembers(
                calls.get(2),
                "{wanted: null, applied: %s, removed: true, certain: true, commit: '%s'}"
                        .formatted(node, root.head().commit().id()));
        assertThat(calls).map(call -> call.get("number").getAsLong()).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aFailedCallIsTriedAgainAndHasNoVariableOfRevtree() {
        cli.with("REVTREE_TOKEN", "t").with("SITE", "Faro");
        String script =
                RECORD + "\n[ -e up ] || { echo \"$SITE is\ndown${REVTREE_TOKEN:-}${REVTREE_STORE:-}\"; exit 7; }";
        try (RunningCommand push = start("/switches/b", script, "--backoff", "1h,1h", "--instance", "here")) {
            assertThat(awaitState(push, "/switches/b", State.RETRYING).error()).isEqualTo("exit code 7: Faro is\ndown");
            assertThat(root.reconcilers().status("push").instance()).isEqualTo("here");
            cli.file("up", "");
            root.reconcilers().retry("push", "/switches/b");
            awaitArrival(push);

            assertThat(push.printed())
                    .contains("holds the lease", "attempt 1 for /switches/b failed: exit code 7: Faro is down\n");
            cli.run("reconcile", "--forget", "push").fails(1, "running");
        }
        assertThat(root.reconcilers().status("push").instance()).isNull();
    }

    @Test
    @Tag("ci")
    void aCommandIsKilledAtItsTimeOut() {
        try (RunningCommand push = start("/switches/b", "sleep 600", "--timeout", "1s", "--pause-after", "1")) {
            push.awaitPrinted("the command for /switches/b was killed");
            push.await(() -> root.reconcilers().status("push").paused() != null);
        }
    }

    @Test
    void secretsAreRevealedWithAKeyOrSealedOnRequest() {
        root.setField("/switches/b", "password", "correct-horse");
        try (RunningCommand push = start("/switches/b", RECORD)) {
            push.awaitPrinted("targets with secrets will fail; give --key-file FILE, or --sealed");
            assertThat(push.printed()).containsPattern("WARN .* no key was given");
        }
        for (List<String> options : List.of(List.of("--sealed"), List.of("--key-file", key()))) {
            root.reconcilers().forget("push");
            try (RunningCommand push = start("/switches/b", RECORD, options.toArray(String[]::new))) {
                awaitArrival(push);
            }
        }

        assertThat(calls())
                .map(call -> call.getAsJsonObject("wanted").get("password").getAsString())
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("revtree:sealed:"),
                        plain -> assertThat(plain).isEqualTo("correct-horse"));
    }

    @Test
    @Tag("ci")
    void driftIsReportedOrRepaired() {
        String observer = script("observe.sh", "[ -e pushed ] || { echo 'the file is gone'; exit 1; }");
        try (RunningCommand push = start("/switches/b", "true", "--observe", observer, "--observe-every", "1s")) {
            assertThat(awaitState(push, "/switches/b", State.DRIFTED).error()).isEqualTo("the file is gone");
        }
        root.reconcilers().forget("push");
        String secondTime = "[ ! -e called ] || touch pushed; touch called";
        try (RunningCommand push =
                start("/switches/b", secondTime, "--observe", observer, "--observe-every", "1s", "--repair")) {
            push.await(() -> Files.exists(folder.resolve("pushed")));
        }
    }

    @Test
    void inABackupAndInItsCopyEveryReconcilerIsPausedWithAllTargetsDue() {
        String backup = "rocksdb:" + folder.resolve("backup");
        String restored = "memory:restored-" + folder.getFileName();
        String note = "in the copy, these reconcilers are paused: push;";
        try (RunningCommand push = start("/switches/*", "true")) {
            awaitArrival(push);
            assertThat(cli.run("backup", folder.resolve("backup").toString()).err())
                    .contains(note);
        }
        try (KvStore target = KvStores.open(restored)) {
            assertThat(cli.run("copy", "--from", backup, "--to", restored).err())
                    .contains(note);
            try (ConfigRoot copy = ConfigRoot.load(target)) {
                ReconcilerStatus status = copy.reconcilers().status("push");
                assertThat(status.paused()).isNotNull();
                assertThat(status.due()).isEqualTo(2);
            }
        }
        assertThat(root.reconcilers().status("push").paused()).isNull();
    }

    @Test
    @Tag("ci")
    void theTrialOfTheManualRecordsInputsThatItsScriptAccepts() throws Exception {
        assumeThat(ShellSession.isInstalled("jq")).as("jq is installed").isTrue();
        String manual = Files.readString(Path.of("../docs/guides/drivers.md"));
        program("push.sh", scriptOfTheManual());
        String[] blocks = manual.split("## Trying a driver", 2)[1].split("```\n", 5);
        List<String[]> commands = blocks[1]
                .replace("\"$REVTREE_STORE\"", "memory:" + folder.getFileName())
                .replace("./trial", folder + "/trial")
                .replace("calls.jsonl", folder + "/calls.jsonl")
                .lines()
                .map(ShownCommand::arguments)
                .toList();

        assertThat(cli.run(commands.get(0)).code()).isZero();
        try (RunningCommand trial = cli.start(commands.get(1))) {
            trial.await(() -> cli.run("status", "trial", "--store", "rocksdb:" + folder + "/trial")
                    .out()
                    .contains("2 of 2 applied"));
        }
        Process script = new ProcessBuilder("sh", "-c", blocks[3])
                .directory(folder.toFile())
                .start();

        assertThat(script.waitFor()).isZero();
        assertThat(folder.resolve("out/a.conf")).hasContent("vlan 10");
        assertThat(cli.run("status").out()).doesNotContain("trial");
    }

    @Test
    void theCheckOfTheManualHaltsASharedChangeAtItsCanary() throws IOException {
        String[] blocks =
                Files.readString(Path.of("../docs/guides/rollouts.md")).split("```(sh)?\n", 5);
        script("ping", "test ! -e \"$3.down\"");
        cli = cli.with("PATH", folder + ":" + System.getenv("PATH"));
        String shown = blocks[3]
                .substring(blocks[3].indexOf("revtree "))
                .strip()
                .replace("10m", "0s")
                .replace("./healthy.sh", program("healthy.sh", blocks[1]))
                .replace("./push.sh", script("push.sh", RECORD));

        try (RunningCommand push = cli.start(ShownCommand.arguments(shown))) {
            awaitArrival(push);
            push.await(() -> !cli.run("rollout", "push").out().contains("wave 1"));
            cli.file("a.down", "");
            cli.run("set", "/profiles/guest", "vlan=21", "-m", "Renumber").commit();
            push.await(() -> cli.run("rollout", "push").out().contains("HALT"));

            assertThat(cli.run("status", "--pending").out())
                    .contains(
                            "1 due, 1 of them held",
                            "wave 1 of 3: 1 of 1 failed; halted at /switches/a",
                            "| exit code 1: /switches/a does not answer",
                            "roll-out 2 of /profiles/guest",
                            "held: 1 further target, and every later change of /profiles",
                            "/switches/b: due, waits for the end of a halt");
            assertThat(calls()).hasSize(3);
            assertThat(cli.run("status", "--wait", "main").err()).contains("is halted at 2 targets");
            assertThat(cli.run("set", "/switches/b", "password=other").err())
                    .contains("this commit is held at 1 target");
            cli.run("revert", "main");
            assertThat(cli.run("rollout", "push", "now", "/switches/b").out()).endsWith("\tRenumber\n");
            Files.delete(folder.resolve("a.down"));
            cli.run("retry", "push", "--all");
            awaitArrival(push);
        }
    }

    @Test
    void aDeviceThatIsOffIsAbsentAndItsRemovalCanBeGivenUp() {
        refused("push /switches/* --absent-exit 65 -- true", 2, "--absent-exit", "other than 65");
        try (RunningCommand push = start(
                "/switches/*",
                "if grep -q /switches/a && test -e off; then exit 69; fi",
                "--refs",
                "--absent-exit",
                "69",
                "--excuse-absent")) {
            awaitArrival(push);
            cli.file("off", "");
            cli.run("set", "/profiles/guest", "vlan=21").commit();

            var wait = cli.run("status", "--wait", "main");
            assertThat(wait.out()).contains("1 of 2 applied, 1 due, 1 absent");
            assertThat(wait.err()).contains("left out, such as /switches/a").doesNotContain("was not applied to");
            assertThat(cli.run(
                                    "rm",
                                    "/switches/a",
                                    "--confirm-within",
                                    "1h",
                                    "--confirm-when-applied",
                                    "push",
                                    "--detach")
                            .err())
                    .contains("waits for absent or failing targets, such as /switches/a");
            assertThat(cli.run("retry", "push", "/switches/a", "--give-up").err())
                    .contains("1 removal is given up");
            awaitArrival(push);
        }
    }

    @Test
    @Tag("ci")
    void theLogsOfAReconcilerAndItsServerHaveNeitherClassNamesNorPolls() throws Exception {
        CommandLineRun small = new CommandLineRun(folder.resolve("small")).initSmall();
        String tokens = folder.resolve("tokens").toString();
        String token = small.run("token", "push", "--role", "admin", "--tokens", tokens)
                .lines()
                .get(0);
        Path requests = folder.resolve("requests.log");
        Process server = process("serve", "--listen", "0", "--tokens", tokens, "--store", "rocksdb:" + small.store())
                .redirectError(requests.toFile())
                .start();
        try (BufferedReader link = server.inputReader(StandardCharsets.UTF_8)) {
            String url = "http://"
                    + URI.create(Objects.requireNonNull(link.readLine())).getAuthority() + "?token=" + token;
            Process push = process(
                            "reconcile", "push", "/adapters/*", "--pause-after", "1", "--store", url, "--", "true")
                    .start();
            try (BufferedReader log = push.errorReader(StandardCharsets.UTF_8)) {
                assertThat(log.readLine()).matches("\\S+ WARN Reconciler push: .*NO IDENTITY.*");
                assertThat(log.lines()
                                .filter(line -> line.contains("started"))
                                .findFirst()
                                .orElseThrow())
                        .contains(" of http://")
                        .doesNotContain(token);
            } finally {
                push.destroyForcibly().waitFor();
            }
        } finally {
            server.destroyForcibly().waitFor();
        }

        assertThat(requests).content().contains("POST /v1/store/read 200").doesNotContain("POST /v1/store/ref 200");
    }

    private ProcessBuilder process(String... arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Stream<String> jvm = Stream.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        return new ProcessBuilder(Stream.concat(jvm, Stream.of(arguments)).toList());
    }
}
