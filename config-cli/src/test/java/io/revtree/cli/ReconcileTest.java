package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetStatus;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for {@code reconcile}, with real scripts, on a tree in memory that the test has open too. */
@DisabledOnOs(OS.WINDOWS)
class ReconcileTest {

    private static final String PROTO = """
            syntax = "proto3";
            package lab;
            import "revtree/options.proto";
            import "revtree/rules.proto";
            message Lab {
              option (revtree.rules) = true;
              repeated Switch switches = 1 [(revtree.child_node) = {key: "name"}];
              repeated Profile profiles = 2 [(revtree.child_node) = {key: "name"}];
            }
            message Switch {
              string name = 1;
              string profile = 2 [(revtree.refers_to) = "/profiles"];
              string password = 3 [(revtree.secret) = true];
              repeated Port ports = 4 [(revtree.child_node) = {key: "number"}];
            }
            message Port {
              uint32 number = 1;
              string profile = 2 [(revtree.refers_to) = "/profiles"];
            }
            message Profile {
              string name = 1;
              uint32 vlan = 2;
            }
            """;

    private static final String TREE = """
            profiles: [{name: guest, vlan: 20}, {name: office, vlan: 10}]
            switches: [{name: a, profile: office, ports: [{number: 1, profile: guest}]}, {name: b, profile: guest}]
            """;

    /** A script that appends its input to the file {@code calls}. */
    private static final String RECORD = "cat >>calls";

    @TempDir
    private static Path common;

    @TempDir
    private Path folder;

    private CommandLineRun cli;
    private KvStore store;
    private ConfigRoot root;

    @BeforeAll
    static void createTree() {
        CommandLineRun first = new CommandLineRun(common);
        Keyring unused = Keyring.generate(Path.of(key()));
        first.run(
                        "init",
                        "--root",
                        "lab.Lab",
                        "--schema",
                        first.file("lab.proto", PROTO).toString(),
                        "--seal-with",
                        key())
                .commit();
        first.runWith(TREE, "import", "-", "--format", "yaml").commit();
    }

    private static String key() {
        return common.resolve("key").toString();
    }

    @BeforeEach
    void copyTree() {
        open("memory:" + folder.getFileName());
    }

    private void open(String url) {
        store = KvStores.open(url);
        try (KvStore first = KvStores.open("rocksdb:" + common.resolve("store") + "?readonly=true")) {
            var unused = ConfigRoot.copy(first, store, progress -> {});
        }
        root = ConfigRoot.load(store);
        cli = new CommandLineRun(folder).with("REVTREE_STORE", url).with("PATH", System.getenv("PATH"));
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    /** Starts the reconciler {@code push} with a script that runs in the folder of the test. */
    private RunningCommand start(String pattern, String script, String... options) {
        return cli.start(Stream.of(
                        Stream.of("reconcile", "push", pattern),
                        Stream.of(options),
                        Stream.of("--", script("push.sh", script)))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    private String script(String name, String text) {
        return program(name, "#!/bin/sh\ncd '" + folder + "'\n" + text + "\n");
    }

    private String program(String name, String text) {
        Path file = cli.file(name, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file.toString();
    }

    private void awaitArrival(RunningCommand push) {
        push.awaitPrinted("started");
        push.await(() -> root.reconcilers().status("push").hasArrived());
    }

    private TargetStatus awaitState(RunningCommand push, String path, State state) {
        push.awaitPrinted("started");
        push.await(() -> target(path).state() == state);
        return target(path);
    }

    private TargetStatus target(String path) {
        return Objects.requireNonNull(root.reconcilers().target("push", path));
    }

    private List<JsonObject> calls() {
        try {
            return Files.readAllLines(folder.resolve("calls")).stream()
                    .map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertMembers(JsonObject call, String expected) {
        assertThat(call.asMap())
                .containsAllEntriesOf(
                        JsonParser.parseString(expected).getAsJsonObject().asMap());
    }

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

    @Test
    @Tag("ci")
    void theNativeFormIsStoredAndEachSwitchRepeatsTheCalls() {
        root.setField("/profiles/guest", "vlan", 0);
        callOnce();
        callOnce("--native");
        assertThat(root.reconcilers().retry("push", "/")).isOne();
        callOnce();
        callOnce("--no-native");

        assertThat(calls())
                .map(call -> call.getAsJsonObject("wanted").has("vlan"))
                .containsExactly(false, true, true, false);
        assertMembers(calls().get(1), "{certain: false}");
    }

    private void callOnce(String... options) {
        try (RunningCommand push = start("/profiles/guest", RECORD, options)) {
            push.awaitPrinted("is applied");
            awaitArrival(push);
        }
    }

    @Test
    @Tag("ci")
    void aRunningProgramKeepsItsFormWhenAStandbyBringsAnother() {
        try (RunningCommand push = start("/profiles/guest", RECORD)) {
            awaitArrival(push);
            try (RunningCommand standby = start("/profiles/guest", RECORD, "--native")) {
                standby.awaitPrinted("started");
                root.setField("/profiles/guest", "vlan", 0);
                awaitArrival(push);
            }
        }

        assertThat(calls())
                .map(call -> call.getAsJsonObject("wanted").has("vlan"))
                .containsExactly(true, false);
        assertThat(cli.run("status", "push").out()).contains("--native");
    }

    @Test
    @Tag("ci")
    void anObserverAndTheReadsHaveTheNativeForm() {
        root.setField("/profiles/guest", "vlan", 0);
        String observer = script("observe.sh", RECORD + "; exit 1");
        try (RunningCommand push = start(
                "/switches/b",
                "true",
                "--native",
                "--read",
                "/profiles",
                "--observe",
                observer,
                "--observe-every",
                "1s")) {
            awaitState(push, "/switches/b", State.DRIFTED);
        }

        assertThat(calls().get(0).toString()).contains("\"ports\":[]", "{\"name\":\"guest\",\"vlan\":0}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--native", "--no-native"})
    @Tag("ci")
    void theScriptOfTheManualWritesNeitherZeroNorARoundedNumber(String form) throws IOException {
        assumeThat(ShellSession.isInstalled("jq")).as("jq is installed").isTrue();
        String manual = Files.readString(Path.of("../docs/guides/drivers.md")).split("## Scripts", 2)[1];
        program("manual.sh", manual.split("```(sh)?\n", 3)[1]);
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
        String manual = Files.readString(Path.of("../docs/guides/drivers.md")).split("## Scripts", 2)[1];
        String script = program("push.sh", manual.split("```(sh)?\n", 3)[1]);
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
                            "push is forgotten; a reconciler with this name calls every target again. It was: revtree reconcile push '/switches/*' --refs -- COMMAND");
            assertThat(root.reconcilers().list()).isEmpty();
        }
    }

    @Test
    void aRestartWithFurtherReadsRepeatsTheCallsThatLackedThem() throws IOException {
        String[] reads = {"--refs", "--read", "/profiles/new", "--read", "/profiles"};
        try (RunningCommand push = start("/switches/*", "true", reads)) {
            awaitArrival(push);
        }
        root.setField("/switches/b", "profile", "office");
        try (RunningCommand push = start("/switches/*", "true")) {
            awaitArrival(push);
        }
        try (RunningCommand push = start("/switches/*", RECORD, reads)) {
            push.awaitPrinted("/switches/b is applied");
            awaitArrival(push);
        }

        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(1);
        assertThat(cli.run("status").out()).contains("stored options: " + String.join(" ", reads));
    }

    @Test
    void aRenamedIdentityStopsTheCallsUntilItIsNamedAgain() {
        try (RunningCommand push = start("/profiles/*", "true", "--identity", "vlan")) {
            awaitArrival(push);
        }
        assertThat(cli.run(
                                "schema",
                                "--schema",
                                cli.file("lab.proto", PROTO.replace("vlan", "tag"))
                                        .toString())
                        .code())
                .isZero();
        assertThat(root.reconcilers().status("push").problem()).contains("no longer fits --identity vlan");

        try (RunningCommand push = start("/profiles/*", "true", "--identity", "tag")) {
            awaitArrival(push);
        }
        cli.run("reconcile", "other", "/switches/*", "--identity", "password", "--", "true")
                .fails(1, "cannot identify a device");
    }

    @Test
    void forgettingAPendingRemovalWarns() {
        try (RunningCommand push = start("/switches/*", "true")) {
            awaitArrival(push);
        }
        root.remove("/switches/b");

        assertThat(cli.run("reconcile", "--forget", "push").err())
                .contains("warning: push has pending removals", "/switches/b");
    }

    @Test
    void forgettingWaitingTargetsAsksOrWarnsAndPrintsTheCommandThatBringsItBack() throws IOException {
        cli.run("reconcile", "web", "/switches/*", "--agents", "--refs", "--waves", "1", "--soak", "90m");
        String options = root.reconcilers().status("web").options();
        try (AskingCommand forget =
                new AskingCommand("memory:" + folder.getFileName(), true, "reconcile", "--forget", "web")) {
            forget.awaitTold("Forget it?", 1);
            forget.type("n");
            assertThat(forget.end().code()).isEqualTo(1);
        }

        String told = cli.run("reconcile", "--forget", "web").err();
        assertThat(told).contains("warning: web has 2 targets waiting");
        assertThat(root.reconcilers().list()).isEmpty();
        cli.run(told.substring(told.indexOf("reconcile web"))
                .strip()
                .replace("'", "")
                .split(" ", -1));
        assertThat(root.reconcilers().status("web").options())
                .isEqualTo(options)
                .contains("--refs", "--soak 1h30m");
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
        String note = "in the copy, these reconcilers are paused with all targets due: push;";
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
    void wrongArgumentsAreRefusedBeforeAnythingIsRegistered() {
        refused("push /switches/* true", 2, "then -- and the command");
        refused("push /switches/a /switches/b -- true", 2, "one PATTERN in quotes");
        refused("push -- true", 2, "then -- and the command");
        refused("push /switches/* -- ./absent.sh", 1, "'./absent.sh' cannot be started: there is no such file");
        refused("push /switches/* --observe ./absent.sh -- true", 1, "cannot be started");
        refused("push /switches/* --repair -- true", 2, "--repair needs --observe");
        refused("push /switches/* --timeout 0s -- true", 2, "--timeout", "from 1s to 365d");
        refused("push /switches/* --backoff 5m,1s -- true", 2, "--backoff", "such as 1s,5m");
        refused("push /switches/* --concurrency 0 -- true", 2, "--concurrency", "from 1 to");
        refused("push /switches/* --calls-per-second 0 -- true", 2, "--calls-per-second", "at least");
        refused("push /switches/* --sealed --key-file key -- true", 2, "leave out --key-file");
        refused("push /switches/* --read /profile -- true", 1, "/profile");
        refused("push /switch/* -- true", 1, "/switch");
        refused("push /switches/* --branch absent -- true", 1, "absent");
        refused(
                "push /switches/* --server http://localhost:1 -- true",
                2,
                "needs the store itself",
                "--store https://HOST");
        refused("--forget push --sealed", 2, "--forget takes only");
        refused("--forget push", 1, "push");

        assertThat(root.reconcilers().list()).isEmpty();
    }

    @Test
    void malformedOptionsOfWavesAreRefusedBeforeAnythingIsStored() {
        refused("push /switches/* --wave-timeout 1m -- true", 2, "need --waves");
        refused("push /switches/* --waves none --soak 10m -- true", 2, "need --waves");
        refused("push /switches/* --waves 5,5 -- true", 2, "--waves: ", "5 must be larger");
        refused("push /switches/* --waves 1 --window 02:00-04:00 -- true", 2, "--window: ", "a time zone");
        refused("push /switches/* --waves 1 --wave-by profil -- true", 1, "profile");
        refused("push /switches/* --waves 1 --wave-by password -- true", 1, "not a secret");
        assertThat(root.reconcilers().list()).isEmpty();
    }

    @Test
    void theCheckOfTheManualHaltsASharedChangeAtItsCanary() throws IOException {
        String[] blocks =
                Files.readString(Path.of("../docs/guides/rollouts.md")).split("```(sh)?\n", 5);
        script("ping", "test ! -e \"$3.down\"");
        cli = cli.with("PATH", folder + ":" + System.getenv("PATH"));
        String shown = blocks[1]
                .strip()
                .replace("10m", "0s")
                .replace("./healthy.sh", program("healthy.sh", blocks[3]))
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
                            "wave 1 of 2: 1 of 1 failed; halted at /switches/a",
                            "| exit code 1: /switches/a does not answer",
                            "roll-out 2 of /profiles/guest",
                            "the halt holds every change of /profiles: 1 further target",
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
            assertThat(wait.err()).contains("left out, such as /switches/a").doesNotContain("not arrived");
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
    void aRingOfZeroAndADroppedSafeguardAreWarnedOf() {
        cli.run("set", "/profiles/guest", "vlan=0").commit();
        try (RunningCommand first = start("/profiles/*", "true", "--waves", "1", "--wave-by", "vlan")) {
            first.awaitPrinted("Targets whose vlan is 0 go last");
            first.awaitPrinted("started");
        }
        try (RunningCommand second = start("/profiles/*", "true", "--waves", "1")) {
            second.awaitPrinted("DROPS --wave-by vlan. They were: --waves 1 --wave-by vlan");
            second.awaitPrinted("started");
        }
    }

    private void refused(String arguments, int code, String... parts) {
        cli.run(("reconcile " + arguments).split(" ")).fails(code, parts);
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
                assertThat(log.readLine()).matches("\\S+ INFO Reconciler push: .*NO IDENTITY.*");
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
