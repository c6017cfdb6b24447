package io.revtree.cli.agent;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.RunningCommand;
import io.revtree.cli.ShownSession;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests for {@code agent}, {@code reconcile --agents} and the examples of their guide, at a real server. */
@DisabledOnOs(OS.WINDOWS)
class AgentCommandTest {
    private static final String GUIDE = "guides/agents.md";
    private static final String REFERENCE = "reference/agents.md";
    private static final String PROTO = """
            syntax = "proto3";
            import "revtree/options.proto";
            message Fleet { repeated Host hosts = 1 [(revtree.child_node) = {key: "name"}]; }
            message Host { string name = 1; uint64 serial = 2; string motd = 3; int32 mtu = 4; map<int32, bool> vlans = 5; }
            """;
    private static final String TREE = """
            {"hosts": [{"name": "h1", "serial": "18446744073709551615", "motd": "no: <ü>\\u2028\\n"}, {"name": "a/b c+"}]}
            """;

    @TempDir
    private Path folder;

    private CommandLineRun cli;
    private KvStore store;
    private ConfigRoot root;
    private TokenFile tokens;
    private RevtreeServer server;
    private String url;

    @BeforeEach
    void serve() throws Exception {
        String address = "memory:" + folder.getFileName();
        store = KvStores.open(address);
        cli = new CommandLineRun(folder);
        cli.run(
                        "init",
                        "--root",
                        "Fleet",
                        "--schema",
                        cli.file("fleet.proto", PROTO).toString())
                .commit();
        try (KvStore first = KvStores.open("rocksdb:" + cli.store())) {
            var _ = Maintenance.copy(first, store, progress -> {});
        }
        cli.with("REVTREE_STORE", address).runWith(TREE, "import", "-").commit();
        root = ConfigRoot.load(store);
        tokens = new TokenFile(folder.resolve("tokens"));
        cli.file("h1.token", tokens.add("host-h1", Role.READ));
        cli.file("admin.token", tokens.add("admin", Role.ADMIN) + "\n");
        server = TestServers.builder(root)
                .store(store)
                .tokens(tokens)
                .access(AccessFile.open(cli.file("access.yaml", shown("rules:")), root))
                .port(0)
                .start();
        url = "http://" + server.uri().getAuthority();
    }

    @AfterEach
    void close() {
        server.close();
        root.close();
        store.close();
    }

    /** Returns the code block of the guide or the reference that begins with a text. */
    private static String shown(String beginning) throws IOException {
        String pages = Files.readString(Path.of("../docs", GUIDE)) + Files.readString(Path.of("../docs", REFERENCE));
        return Stream.of(pages.split("```\\w*\n", -1))
                .filter(block -> block.startsWith(beginning))
                .findFirst()
                .orElseThrow();
    }

    /** Splits a command, in which {@code ./} stands for the test's folder, and {@code @NAME} for the server with a token. */
    private String[] words(String command) {
        return Stream.of(command.strip()
                        .replaceAll("@(\\w+)", "--server " + url + " --token-file ./$1.token")
                        .split(" ", -1))
                .map(word -> word.replace("./", folder + "/"))
                .toArray(String[]::new);
    }

    private void succeed(String command) {
        CommandLineRun.Result result = cli.run(words(command));
        assertThat(result.code()).as("%s", result).isZero();
    }

    private void program(String lines) throws IOException {
        Files.setPosixFilePermissions(
                cli.file("reload.sh", "#!/bin/sh\ncd \"${0%/*}\"\n" + lines + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    private String status() {
        return cli.run("status", "web").out();
    }

    private void createReconcilerOfTheGuide() throws IOException {
        succeed(shown("revtree reconcile")
                .split("\n", 2)[0]
                .replace("revtree ", "")
                .replace("'", ""));
    }

    private RunningCommand startAgentOfTheGuide() throws IOException {
        return cli.start(words(shown("revtree agent")
                .replace("revtree ", "")
                .replace("https://config.example", url)
                .replaceAll("h1.token|shop.yaml", "./$0")));
    }

    /** Waits until the command below a heading of the guide prints what the guide shows. */
    private void awaitShownStatus(String heading) throws IOException {
        ShownSession.Step step = ShownSession.below(GUIDE, heading).steps().get(0);
        RunningCommand.await(
                () -> step.matches(step.run(cli, identity())),
                () -> step.run(cli, identity()).toString());
    }

    /** Waits until the status has the lines of the guide's block that begins with a text. */
    private void awaitShownPart(String beginning) throws IOException {
        String shown = withoutTimes(shown(beginning));
        RunningCommand.await(() -> withoutTimes(status()).contains(shown), this::status);
    }

    private static String withoutTimes(String text) {
        return text.replaceAll("last seen .*", "");
    }

    @Test
    @Tag("ci")
    void theCasesOfTheGuideShowTheirStatus() throws IOException {
        cli.run("mv", "/hosts/a%2Fb c+", "/hosts/h2").commit();
        cli.file("fleet.proto", PROTO.replace("int32 mtu", "int32 workers"));
        succeed("schema --schema ./fleet.proto");
        cli.with("HOME", folder.toString());
        createReconcilerOfTheGuide();
        program("if grep -q 900 shop.yaml; then echo 'shop: at most 64 workers'; exit 65; fi");

        try (RunningCommand agent = startAgentOfTheGuide()) {
            awaitShownStatus("## Start the agent");
            succeed("set /hosts/h1 workers=900");
            awaitShownPart("  HALT");
            agent.awaitPrinted("the old file is restored, and the program has run with it");
            succeed("set /hosts/h1 workers=8");
            agent.await(() -> status().contains("1 of 2 applied"));
        }
        cli.file("shop.yaml", "workers: 16");
        try (RunningCommand agent = startAgentOfTheGuide()) {
            agent.awaitPrinted("has started");
            awaitShownPart("  /hosts/h1: drifted");
        }
    }

    @Test
    void theAgentOfTheGuideWritesItsFileIntactAndForItsOwnerAlone() throws IOException {
        createReconcilerOfTheGuide();
        program("cp shop.yaml loaded.yaml");
        try (RunningCommand agent = startAgentOfTheGuide()) {
            agent.awaitPrinted("/hosts/h1: applied");
        }

        assertThat(status()).contains("1 of 2 applied", "1 not fetched");
        assertThat(Files.readString(folder.resolve("loaded.yaml")))
                .contains("18446744073709551615")
                .isEqualTo(cli.run(words("get /hosts/h1 --deep --native --format yaml"))
                        .out());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("shop.yaml"))))
                .isEqualTo("rw-------");
    }

    @Test
    @Tag("ci")
    void aReconcilerIsCreatedServedByAPatternAndForgottenThroughTheServer() {
        succeed("reconcile web /hosts/* --agents @admin");
        try (RunningCommand agent = cli.start(words("agent web /hosts/* @admin -- true"))) {
            agent.await(() -> status().contains("2 of 2 applied"));
        }
        succeed("reconcile --forget web @admin");

        cli.run("status", "web").fails(1, "web");
    }

    @Test
    @Tag("ci")
    void theNativeFormEndsAnotherSpellingOfTheFile() throws IOException {
        cli.file(
                "fleet.proto",
                PROTO.replace("string name = 1;", "string name = 1 [(revtree.file_name) = true];")
                        + "option (revtree.plain_spelling) = true;");
        succeed("schema --schema ./fleet.proto");
        succeed("set /hosts/h1 motd=hi vlans[10]=true");
        succeed("reconcile web /hosts/* --agents");
        program("cat >>inputs");

        try (RunningCommand agent = cli.start(words("agent web /hosts/h1 @h1 --out ./h1.yaml -- ./reload.sh"))) {
            agent.await(() -> status().contains("1 of 2 applied"));
            assertThat(agent.printed()).contains("add --native");
            succeed("reconcile web /hosts/* --agents --native @admin");
            agent.await(() -> status().contains("1 of 2 applied"));
        }

        assertThat(folder.resolve("h1.yaml"))
                .hasContent("serial: 18446744073709551615\nmotd: hi\nmtu: 0\nvlans:\n  10: true\n");
        assertThat(folder.resolve("inputs")).content().hasLineCount(2).doesNotContain("respelled", "yaml");
    }

    @Test
    @Tag("ci")
    void aFileIsAListOrHasSeveralDocumentsAndIsRestoredInThatForm() throws Exception {
        cli.file("fleet.proto", """
                syntax = "proto3";
                import "revtree/options.proto";
                import "revtree/rules.proto";
                option (revtree.plain_spelling) = true;
                message Fleet { repeated Host hosts = 1 [(revtree.child_node) = {key: "name"}]; }
                message Host {
                  string name = 1 [(revtree.file_name) = true];
                  repeated string file_items = 8 [(revtree.file_items) = true];
                  repeated Host next_documents = 9 [(revtree.next_documents) = true];
                }
                """);
        succeed("migrate --schema ./fleet.proto --drop Host.serial --drop Host.motd --drop Host.mtu --drop Host.vlans");
        cli.file("new.yaml", "- good\n");
        succeed("import ./new.yaml /hosts/h1");
        succeed("reconcile web /hosts/* --agents --native");
        program("cat >>inputs; cat h1.yaml >>seen; ! grep -q bad h1.yaml || exit 65");

        try (RunningCommand agent = cli.start(words("agent web /hosts/h1 @h1 --out ./h1.yaml -- ./reload.sh"))) {
            agent.await(() -> status().contains("1 of 2 applied"));
            cli.file("new.yaml", "- bad\n---\n- second\n");
            succeed("import ./new.yaml /hosts/h1");
            agent.await(() -> agent.printed().contains("the program has run with it"));
        }

        assertThat(folder.resolve("seen")).content().startsWith("- good\n- bad\n---\n- second\n- good\n");
        assertThat(Files.readAllLines(folder.resolve("inputs")).get(2)).contains("\"wanted\":[\"good\"]");
    }

    @Test
    void mistakesThatNoWaitingMendsEndTheCommand() {
        cli.run(words("reconcile web /hosts/* --agents -- true")).fails(2, "belongs to revtree agent");
        cli.run(words("reconcile web /hosts/* --agents --waves 1 --check true")).fails(2, "leave out --check");
        cli.run(words("agent web /hosts/h1 -- true")).fails(2, "no server");
        cli.run(words("agent web /hosts/h1 @h1")).fails(2, "then -- and the command");
        cli.run(words("agent web /hosts/* @h1 --out ./f")).fails(2, "single target");
        cli.run(words("agent web /hosts/h1 @h1 --fall-back 2h -- true")).fails(2, "at most 1h");
        cli.run(words("agent web /hosts/h1 @h1 --fall-back 2m -- true")).fails(2, "STATE_DIRECTORY");
        cli.run(words("agent web /hosts/h1 @h1 --mode 640 -- true")).fails(2, "--out");
        cli.run(words("agent web /hosts/h1 @h1 --out ./f --mode 4755")).fails(2, "three octal digits");
        cli.run(words("agent web /hosts/h1 @h1 -- ./none")).fails(1, "no such file");
        cli.run(words("agent web /hosts/h1 @h1 --out ./")).fails(1, "not a regular file");
        cli.run(words("agent web /hosts/h1 @h1 --out ./none/f")).fails(1, "cannot use");

        succeed("reconcile web /hosts/* --agents --read /hosts/h1");
        Map.of("/hosts/h1", "leave out --out", "/hosts", "is not a target").forEach((path, text) -> {
            try (RunningCommand agent = cli.start(words("agent web " + path + " @h1 --out ./f"))) {
                assertThat(agent.awaitExit()).isEqualTo(1);
                assertThat(agent.printed()).contains(text);
            }
        });
    }

    @Test
    @Tag("ci")
    void anAgentWaitsForItsTokenAndItsReconcilerAndFetchesALostFile() throws IOException {
        String renewed = tokens.add("host-h1", Role.READ);
        cli.with("XDG_STATE_HOME", folder.toString());
        program("[ -e first.json ] || mv h1.json first.json");
        try (RunningCommand agent =
                cli.start(words("agent web /hosts/h1 @h1 --out ./h1.json --fall-back 5m -- ./reload.sh"))) {
            agent.awaitPrinted("needs a valid token");
            cli.run(words("agent web /hosts/h1 @h1 --fall-back 5m -- true")).fails(1, "another agent");
            cli.file("h1.token", renewed);
            agent.awaitPrinted("there is no reconciler web");
            succeed("reconcile web /hosts/* --agents");
            agent.await(() -> Files.exists(folder.resolve("first.json")) && Files.exists(folder.resolve("h1.json")));
        }

        assertThat(JsonParser.parseString(Files.readString(folder.resolve("h1.json"))))
                .isEqualTo(JsonParser.parseString(cli.run("get", "/hosts/h1").out()));
    }

    @Test
    void anAgentThatNoLongerFallsBackNamesTheStateThatIsLeft() {
        succeed("reconcile web /hosts/* --agents");
        cli.with("STATE_DIRECTORY", folder.toString());
        try (RunningCommand agent = cli.start(words("agent web /hosts/h1 @h1 --fall-back 5m -- true"))) {
            agent.awaitPrinted("/hosts/h1: applied");
            assertThat(agent.printed()).doesNotContain("acknowledged.json");
        }

        try (RunningCommand agent = cli.start(words("agent web /hosts/h1 @h1 -- true"))) {
            agent.awaitPrinted("has started");
            assertThat(agent.printed()).contains("plain text", "acknowledged.json");
        }
    }

    @Test
    @Tag("ci")
    void aStoppedAgentLetsItsProgramRunUntilTheTimeOutAndReports() throws IOException {
        succeed("reconcile web /hosts/* --agents --timeout 2s --backoff 1h,1h");
        cli.with("STATE_DIRECTORY", folder.toString()); // with --fall-back, the server waits for a slow machine
        try (RunningCommand agent =
                cli.start(words("agent web /hosts/h1 @h1 --out ./h1.json --fall-back 5m -- sleep 600"))) {
            RunningCommand.await(
                    () -> Files.exists(folder.resolve("h1.json"))
                            || agent.printed().contains("failed"),
                    agent::printed);
        }

        assertThat(status()).contains("exit code 124", "time-out of 2s");
        assertThat(folder.resolve("h1.json")).doesNotExist();
    }

    @Test
    @Tag("ci")
    void anEditedFileAndASecondAgentShowInTheStatus() throws IOException {
        succeed("reconcile web /hosts/* --agents");
        cli.with("HOME", folder.toString());
        try (RunningCommand agent = cli.start(words("agent web /hosts/h1 @h1 --out ./h1.json"))) {
            agent.await(() -> status().contains("1 of 2 applied"));
        }
        Path file = cli.file("h1.json", "edited");

        try (RunningCommand agent = cli.start(words("agent web /hosts/h1 @h1 --out ./h1.json --mode 640"))) {
            agent.await(() -> status().contains("file has changed"));
            try (RunningCommand twin = cli.start(words("agent web /hosts/h1 @h1 -- true"))) {
                twin.await(() -> status().contains("two agents"));
            }
        }
        assertThat(file).hasContent("edited");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }

    @Test
    @Tag("ci")
    void theScriptOfTheGuideReportsAFailureAndRepeatsARefusedReport() throws Exception {
        assumeThat(new ProcessBuilder("sh", "-c", "command -v jq && command -v curl && command -v timeout")
                        .start()
                        .waitFor())
                .as("jq, curl and timeout are installed")
                .isZero();
        succeed("reconcile web /hosts/* --agents --timeout 10m --native");
        cli.run("set", "/hosts/a%2Fb c+", "serial=9007199254740993").commit();
        // The first call spoils the token, and the pause after the refusal mends it.
        program("mv good.token admin.token");
        Files.move(folder.resolve("reload.sh"), folder.resolve("sleep"));
        program(
                "[ -e input ] && exit; cat >input; mv admin.token good.token; echo bad >admin.token; echo 'no \"disk\"'; exit 65");
        ProcessBuilder builder = new ProcessBuilder(
                        "sh",
                        cli.file("agent.sh", shown("#!/bin/sh")).toString(),
                        url,
                        "web",
                        "/hosts/a%2Fb c+",
                        "admin.token",
                        "./reload.sh")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH", folder + ":" + System.getenv("PATH"), "TMPDIR", folder.toString(), "no_proxy", "*"));
        Process agent = builder.start();
        try {
            RunningCommand.await(() -> status().contains("exit code 65: no \"disk\""), this::status);
            succeed("retry web /");
            RunningCommand.await(() -> status().contains("1 of 2 applied"), this::status);
        } finally {
            List<ProcessHandle> children = agent.descendants().toList();
            agent.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }

        assertThat(folder.resolve("log")).content().contains("status 401");
        assertThat(folder.resolve("input"))
                .content()
                .contains("a/b c+", ":9007199254740993,\"motd\":\"\",\"mtu\":0,")
                .doesNotContain("timeout", "rollback");
    }
}
