package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.revtree.ConfigRoot;
import io.revtree.EarlierLibrary;
import io.revtree.Keyring;
import io.revtree.client.Live;
import io.revtree.client.RevtreeClient;
import io.revtree.examples.access.Device;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line of an earlier release, in a JVM of its own, works with the stores and the server of this build. */
@Tag("ci")
class EarlierCommandLineTest {

    private static final Path TLS = Path.of(
                    System.getProperty("basedir", "."), "../config-server/src/test/resources/io/revtree/server/tls")
            .toAbsolutePath();

    @TempDir
    private Path folder;

    private CommandLineRun createTree(int formatVersion) {
        CommandLineRun revtree = new CommandLineRun(folder);
        Path schema = revtree.file("network.proto", CommandLineRun.NETWORK_SOURCE);
        revtree.run("init", "--schema=" + schema, "--root=access.Network", "--format-version=" + formatVersion)
                .commit();
        revtree.run("add", "/devices", "id=a", "vlan=5", "-m", "by this build").commit();
        return revtree;
    }

    /** Returns the stdout of a command that succeeds. Newer JDKs write warnings about protobuf to stderr. */
    private String run(String version, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        ProgramRun run = ProgramRun.of(folder, EarlierLibrary.commandLine(version, arguments), environment);
        assertThat(run.code())
                .as("%s of %s: %s", arguments[0], version, run.err())
                .isZero();
        return run.out();
    }

    @ParameterizedTest
    @CsvSource({"0.2, 1", "0.3, 2", "0.4, 2", "0.5, 2"})
    void itSharesAStore(String version, int formatVersion) throws Exception {
        CommandLineRun revtree = createTree(formatVersion);
        Map<String, String> environment = Map.of("REVTREE_STORE", "rocksdb:" + revtree.store());

        run(version, environment, "set", "/devices/a", "vlan=6");

        revtree.run("diff", "main~1").prints("~ /devices/a vlan: 5 -> 6");
        assertThat(revtree.run("verify").code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4", "0.5"})
    void itRevealsTheSecretsAndKeepsTheRulesOfThisBuild(String version) throws Exception {
        CommandLineRun revtree = createTree(2);
        String key = folder.resolve("key").toString();
        assertThat(revtree.run("keygen", key).code()).isZero();
        assertThat(revtree.run(
                                "schema",
                                "--rules",
                                "--unique=access.Device.vlan",
                                "--secret=access.Device.snmp_community",
                                "--seal-with",
                                key)
                        .code())
                .isZero();
        revtree.run("set", "/devices/a", "snmp_community=hunter2").commit();
        Map<String, String> environment =
                Map.of("REVTREE_STORE", "rocksdb:" + revtree.store(), "REVTREE_KEY_FILE", key);

        assertThat(run(version, environment, "get", "/devices/a", "--reveal")).contains("hunter2");
        ProgramRun refused = ProgramRun.of(
                folder, EarlierLibrary.commandLine(version, "add", "/devices", "id=b", "vlan=5"), environment);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("violation");
    }

    @Test
    void itStopsAtFilesThatAreListsWhichItWouldWriteAsMappings() throws Exception {
        InferShell shell = new InferShell(folder);
        shell.revtree.file("in/a.yaml", "- x\n");
        shell.adopt("in");

        ProgramRun refused = ProgramRun.of(
                folder,
                EarlierLibrary.commandLine("0.5", "export", "/in/a", "--native"),
                Map.of("REVTREE_STORE", "rocksdb:" + shell.revtree.store()));

        assertThat(refused.code()).isOne();
        assertThat(refused.err()).contains("requires file_forms");
    }

    @Test
    void theFolderThatItHasWrittenPlansAsUnchanged() throws Exception {
        FolderShell shell = new FolderShell(folder);
        shell.write("config/d/a.yaml", "mode: 0644\n");
        shell.write("config/d/e.yaml", "# later\n");
        shell.shell.adopt(folder.resolve("config/d").toString());
        shell.run("revtree add /d name=b mode=0700");
        run(
                "0.5",
                Map.of("REVTREE_STORE", "rocksdb:" + shell.shell.revtree.store()),
                "export",
                "--dir=" + folder.resolve("config"),
                "--split=/d/*",
                "--force");
        assertThat(shell.read("config/d/b.yaml")).isEqualTo("name: b\nmode: \"0700\"\n");

        shell.run("revtree plan @config --exact --prune --exit-code");

        assertThat(shell.export().out()).startsWith("0 files written");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void itMergesAcrossAMigrationOfThisBuild(String version) throws Exception {
        CommandLineRun revtree = createTree(2);
        assertThat(revtree.run("branch", "older").code()).isZero();
        revtree.run("add", "/devices", "id=b", "vlan=5", "--branch=older").commit();
        assertThat(revtree.run("migrate", "--schema=" + folder.resolve("network.proto"), "--map=Device.vlan:5=50")
                        .code())
                .isZero();

        run(version, Map.of("REVTREE_STORE", "rocksdb:" + revtree.store()), "merge", "older");

        revtree.run("get", "/devices/b", "--field=vlan").prints("50");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void itsAgentGetsCallsFromTheServer(String version) throws Exception {
        CommandLineRun revtree = createTreeForAgents();
        try (KvStore store = KvStores.open("rocksdb:" + revtree.store());
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server = TestServers.builder(root)
                        .tokens(new TokenFile(folder.resolve("tokens")))
                        .port(0)
                        .start()) {
            String url = "http://" + server.uri().getAuthority();
            Process agent = start(version, agent(url));
            try {
                assertChangesArrive(revtree, url);
            } finally {
                agent.destroyForcibly().waitFor();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void itsServerWorksForTheAgentAndTheCommandsOfThisBuild(String version) throws Exception {
        CommandLineRun revtree = createTreeForAgents();
        Process server = serve(version, revtree);
        try {
            String url = "http://" + URI.create(server.inputReader().readLine()).getAuthority();
            try (RunningCommand agent = revtree.start(agent(url))) {
                agent.awaitPrinted("applied");
                assertChangesArrive(revtree, url);
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void thisBuildShowsAndSteersTheWavesOfItsServer(String version) throws Exception {
        CommandLineRun revtree = createTreeForAgents();
        assertThat(start(
                                version,
                                "reconcile",
                                "web",
                                "/devices/*",
                                "--agents",
                                "--waves=1,100%",
                                "--store=rocksdb:" + revtree.store())
                        .waitFor())
                .isZero();
        Process server = serve(version, revtree);
        try {
            String url = "http://" + URI.create(server.inputReader().readLine()).getAuthority();
            try (RunningCommand agent = revtree.start(agent(url))) {
                agent.awaitPrinted("applied");
            }
            assertThat(revtree.run(through(url, "set", "/devices/a", "vlan=6")).code())
                    .isZero();
            assertThat(revtree.run(through(url, "rollout", "web", "stop")).code())
                    .isZero();
            assertThat(revtree.run(through(url, "status", "web", "--pending")).out())
                    .contains("wave 1", "halted", "/devices/a: due")
                    .doesNotContain(" of ,");
            assertThat(revtree.run(through(url, "retry", "web", "--all")).code())
                    .isZero();
            if (version.equals("0.4")) {
                assertThat(revtree.run(through(url, "retry", "web", "/devices/a", "--give-up"))
                                .err())
                        .contains("give_up");
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "0.5")
    void itsServerWorksForTheClientOfThisBuild(String version) throws Exception {
        CommandLineRun revtree = createTreeForAgents();
        Process server = serve(version, revtree);
        try {
            String url = "http://" + URI.create(server.inputReader().readLine()).getAuthority();
            try (RevtreeClient client =
                    RevtreeClient.to(url).tokenFile(folder.resolve("token")).timeout(Duration.ofMinutes(2))) {
                Live<Device> device = client.watch("/devices/a", Device.class);
                assertThat(device.get().getVlan()).isEqualTo(5);
                assertThat(revtree.run(through(url, "set", "/devices/a", "vlan=6"))
                                .code())
                        .isZero();
                RunningCommand.await(
                        () -> device.get().getVlan() == 6,
                        () -> device.staleReason().toString());
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private Process serve(String version, CommandLineRun revtree) throws IOException {
        return start(
                version,
                "serve",
                "--listen=0",
                "--store=rocksdb:" + revtree.store(),
                "--tokens=" + folder.resolve("tokens"));
    }

    private CommandLineRun createTreeForAgents() throws IOException {
        CommandLineRun revtree = createTree(2).with("STATE_DIRECTORY", folder.toString());
        revtree.file("token", new TokenFile(folder.resolve("tokens")).add("anna", Role.ADMIN));
        assertThat(revtree.run("reconcile", "web", "/devices/*", "--agents").code())
                .isZero();
        return revtree;
    }

    private String[] agent(String url) {
        return through(url, "agent", "web", "/devices/a", "--fall-back=10m", "--out=" + folder.resolve("a.yaml"));
    }

    private String[] through(String url, String... command) {
        return Stream.concat(
                        Stream.of(command), Stream.of("--server=" + url, "--token-file=" + folder.resolve("token")))
                .toArray(String[]::new);
    }

    private void assertChangesArrive(CommandLineRun revtree, String url) {
        for (int vlan : List.of(6, 7)) {
            String commit = revtree.run(through(url, "set", "/devices/a", "vlan=" + vlan))
                    .out()
                    .strip();
            CommandLineRun.Result status =
                    revtree.run(through(url, "status", "web", "--wait=" + commit, "--timeout=2m"));
            assertThat(status.code())
                    .as("%s%n%s", status, contentOf(folder.resolve("err").toFile()))
                    .isZero();
            assertThat(folder.resolve("a.yaml")).content().contains("vlan: " + vlan);
        }
    }

    private Process start(String version, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(EarlierLibrary.commandLine(version, arguments));
        builder.environment().keySet().removeIf(name -> name.startsWith("REVTREE_"));
        builder.environment().put("STATE_DIRECTORY", folder.toString());
        return builder.redirectError(folder.resolve("err").toFile()).start();
    }

    /** Release 0.2 has no {@code --server}. */
    @ParameterizedTest
    @CsvSource({
        "0.2, 1, --store, http",
        "0.3, 2, --store, https",
        "0.3, 2, --server, http",
        "0.4, 2, --store, http",
        "0.4, 2, --server, http",
        "0.5, 2, --store, http",
        "0.5, 2, --server, http"
    })
    void itWorksThroughTheServer(String version, int formatVersion, String option, String scheme) throws Exception {
        CommandLineRun revtree = createTree(formatVersion);
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        Map<String, String> environment = Map.of(
                "REVTREE_TOKEN",
                tokens.add("anna", Role.ADMIN),
                "CA",
                TLS.resolve("first.crt").toString());
        try (KvStore store = KvStores.open("rocksdb:" + revtree.store());
                ConfigRoot root = ConfigRoot.load(store)) {
            RevtreeServer.Builder builder =
                    RevtreeServer.builder(root).store(store).tokens(tokens).port(0);
            String query = option.equals("--store") ? "?token=${env:REVTREE_TOKEN}" : "";
            if (scheme.equals("https")) {
                builder.tls(TLS.resolve("first.crt"), TLS.resolve("first.key"));
                query += "&ca=${env:CA}";
            }
            try (RevtreeServer server = builder.start()) {
                String url = scheme + "://" + server.uri().getAuthority() + query;

                String commit = run(version, environment, "set", "/devices/a", "vlan=6", option, url);

                assertThat(root.refresh().commit().id()).hasToString(commit.strip());
                if (option.equals("--store")) {
                    // The collector uses the requests that commits and reads do not.
                    run(version, environment, "gc", option, url);
                } else {
                    assertThat(run(version, environment, "show", "main", option, url))
                            .contains("/devices/a vlan: 5 -> 6");
                }
            }
            assertThat(root.verify().faults()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "0.4")
    void itKeepsSealedNumbersAndStopsAtAConversionThroughJson(String version) throws Exception {
        CommandLineRun revtree = new CommandLineRun(folder);
        Path key = folder.resolve("key");
        Keyring.generate(key);
        String proto = """
     syntax = "proto3";
     import "google/protobuf/struct.proto";
     import "revtree/options.proto";
     option (revtree.plain_spelling) = true;
     message Root { google.protobuf.Value pin = 1; string note = 2; }
     """;
        assertThat(revtree.run(
                                "init",
                                "--schema=" + revtree.file("s.proto", proto),
                                "--root=Root",
                                "--secret=Root.pin",
                                "--seal-with=" + key)
                        .code())
                .isZero();
        revtree.run("set", "/", "pin=1234").commit();
        Map<String, String> environment =
                Map.of("REVTREE_STORE", "rocksdb:" + revtree.store(), "REVTREE_KEY_FILE", key.toString());
        List<String> reveal = EarlierLibrary.commandLine(version, "get", "/", "--reveal");

        run(version, environment, "set", "/", "note=x");
        assertThat(ProgramRun.of(folder, reveal, environment).err()).contains("cannot be revealed");
        assertThat(revtree.run("get", "/", "--reveal", "--key-file=" + key).out())
                .contains("\"pin\": 1234");

        Path wider = revtree.file("s.proto", proto.replace("string", "google.protobuf.Value"));
        assertThat(revtree.run("migrate", "--schema=" + wider).code()).isZero();
        assertThat(ProgramRun.of(folder, reveal, environment).err()).contains("use a newer version");
    }
}
