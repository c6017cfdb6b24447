package io.revtree.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.service.yaml.YamlText;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts of the manual's workflow with Bash, against a server and a reconciler whose devices refuse the VLAN 666. */
@Timeout(120)
@Tag("ci")
class PipelineManualTest {

    private static final String SUBJECT = "--help $(touch injected) \"`touch injected`\"";

    /** The runner's programs. The function {@code revtree} has this JVM run the command, which saves starting one for each. */
    private static final String PROGRAMS = """
            exec 3>&1 >>log 2>&1
            revtree() { local result; printf '%s\\0' "$@" >arguments; echo >&3; read -r result; cat out; cat err >&2; return "$result"; }
            gh() { cp "${@: -1}" comment; }
            git() { printf '%s\\n' "$SUBJECT"; }
            """;

    @TempDir
    private Path runner;

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot root = ConfigRoot.open(
            store,
            Network.newBuilder()
                    .addDevices(Device.newBuilder().setId("a").setVlan(1))
                    .addDevices(Device.newBuilder().setId("b").setVlan(1))
                    .build());
    private final Map<String, Integer> devices = new ConcurrentHashMap<>();
    private final Map<String, String> secrets = new HashMap<>();
    private String event = "push";
    private RevtreeServer server;
    private Reconciler push;
    private CommandLineRun revtree;

    @BeforeEach
    void setUp() throws IOException {
        TokenFile tokens = new TokenFile(runner.resolve("tokens"));
        secrets.put("${{ secrets.REVTREE_READ_TOKEN }}", tokens.add("plans", Role.READ));
        String writer = tokens.add("pipeline", Role.WRITE);
        secrets.put("${{ secrets.REVTREE_WRITE_TOKEN }}", writer);
        server = TestServers.builder(root).tokens(tokens).port(0).start();
        push = Reconciler.builder(root, "push", "/devices/*", Device.class).start(target -> {
            if (target.isRemoved()) {
                devices.remove(target.path());
                return;
            }
            int vlan = target.wanted().getVlan();
            if (vlan == 666) {
                throw new PermanentFailure("it refuses");
            }
            devices.put(target.path(), vlan);
        });
        revtree = new CommandLineRun(runner)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", "http://" + server.uri().getAuthority())
                .with("REVTREE_TOKEN", writer);
        CommandLineRun.Result export =
                revtree.run("export", "--dir", folder(), "--split", "/devices/*", "--split", "/adapters/*");
        assertThat(export.code()).as(export.err()).isZero();
        RunningCommand.await(() -> devices.size() == 2, devices::toString);
    }

    @AfterEach
    void close() {
        push.close();
        server.close();
        root.close();
        store.close();
    }

    private String folder() {
        return runner.resolve("config").toString();
    }

    private void run(String job, int expectedCode) throws IOException {
        run(job, script -> script, expectedCode);
    }

    /** Runs the script of a job as GitHub does, with the job's token, and checks its exit code. */
    private void run(String job, UnaryOperator<String> edit, int expectedCode) throws IOException {
        String workflow =
                Files.readString(Path.of("../docs/guides/pipeline.md")).split("```(yaml)?", -1)[1];
        JsonObject jobs = new YamlText(workflow).parse().getAsJsonObject().getAsJsonObject("jobs");
        JsonArray steps = jobs.getAsJsonObject(job).getAsJsonArray("steps");
        JsonObject step = steps.get(steps.size() - 1).getAsJsonObject();
        String script = edit.apply(step.get("run").getAsString());
        assertThat(script).doesNotContain("${{");
        revtree.with(
                "REVTREE_TOKEN",
                secrets.getOrDefault(
                        step.getAsJsonObject("env").get("REVTREE_TOKEN").getAsString(), ""));

        ProcessBuilder builder = new ProcessBuilder(
                        "bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", PROGRAMS + script)
                .directory(runner.toFile());
        builder.environment()
                .putAll(Map.of(
                        "FOLDER",
                        folder(),
                        "RUNNER_TEMP",
                        runner.toString(),
                        "GITHUB_STEP_SUMMARY",
                        "summary",
                        "GITHUB_EVENT_NAME",
                        event,
                        "PULL_REQUEST",
                        "7",
                        "SUBJECT",
                        SUBJECT));
        Process bash = builder.start();
        try (BufferedReader calls = bash.inputReader(UTF_8);
                Writer results = bash.outputWriter(UTF_8)) {
            while (calls.readLine() != null) {
                CommandLineRun.Result result = revtree.run(
                        Files.readString(runner.resolve("arguments")).split("\0", 0));
                revtree.file("out", result.out());
                revtree.file("err", result.err());
                results.append(result.code() + "\n").flush();
            }
            assertThat(bash.onExit().join().exitValue())
                    .as(Files.readString(runner.resolve("log")))
                    .isEqualTo(expectedCode);
        } finally {
            bash.destroyForcibly();
        }
    }

    private int vlan(String device) {
        return root.refresh().get(device, Device.class).getVlan();
    }

    @Test
    void aChangeIsPlannedAppliedAndConfirmed() throws IOException {
        revtree.file("config/devices/a.yaml", "vlan: 2");

        run("plan", 0);
        assertThat(runner.resolve("comment")).content().contains("/devices/a vlan: 1 -> 2");
        assertThat(vlan("/devices/a")).isEqualTo(1);

        run("apply", 0);
        assertThat(devices).containsEntry("/devices/a", 2);
        assertThat(root.confirmations().unconfirmed()).isEmpty();
        assertThat(root.refresh().commit().message()).startsWith(SUBJECT);
        assertThat(runner.resolve("injected")).doesNotExist();

        run("apply", 0);
        run("drift", 0);
    }

    @Test
    void aChangeThatConcernsNoDeviceIsConfirmedByTheScript() throws IOException {
        revtree.file("config/adapters/x.yaml", "vendor: v");

        run("apply", 0);

        assertThat(root.confirmations().unconfirmed()).isEmpty();
        assertThat(root.refresh().exists("/adapters/x")).isTrue();
    }

    @Test
    void aChangeThatADeviceRefusesIsRolledBackAndFailsTheJob() throws IOException {
        revtree.file("config/devices/a.yaml", "vlan: 2");
        revtree.file("config/devices/b.yaml", "vlan: 666");

        run("apply", 1);

        RunningCommand.await(
                () -> vlan("/devices/b") == 1 && devices.equals(Map.of("/devices/a", 1, "/devices/b", 1)),
                devices::toString);
    }

    @Test
    void aChangeThatDoesNotArriveInTimeIsRolledBackAndFailsTheJob() throws IOException {
        push.close();
        revtree.file("config/devices/a.yaml", "vlan: 2");

        run("apply", script -> script.replaceAll(" [45]m\\b", " 1s"), 1);

        RunningCommand.await(() -> vlan("/devices/a") == 1, devices::toString);
        assertThat(root.head().commit().message()).startsWith("not confirmed within 1s");
    }

    @Test
    void aHotfixFailsTheNightlyJobAndThePlanThatContradictsIt() throws IOException {
        revtree.run("set", "/devices/a", "vlan=99").commit();

        run("drift", 4);
        assertThat(runner.resolve("summary")).content().contains("/devices/a vlan: 99 -> 1");

        revtree.file("config/devices/a.yaml", "vlna: 2");
        run("plan", 1);
        assertThat(runner.resolve("comment")).doesNotExist();

        revtree.file("config/devices/a.yaml", "vlan: 2");
        run("plan", 1);
        assertThat(runner.resolve("comment")).content().contains("ours 99, theirs 2");
        run("apply", 1);
        assertThat(vlan("/devices/a")).isEqualTo(99);
    }

    @Test
    void aGitRevertAndItsRerunPass() throws IOException {
        revtree.file("config/devices/a.yaml", "vlan: 2");
        revtree.file("config/devices/new.yaml", "vlan: 3");
        run("apply", 0);
        revtree.file("config/devices/a.yaml", "vlan: 1");
        Files.delete(runner.resolve("config/devices/new.yaml"));

        run("plan", 0);
        assertThat(runner.resolve("comment")).content().contains("by pipeline at /devices/a vlan", "[undoes-commit]");
        run("apply", 0);
        run("apply", 0);

        assertThat(devices).isEqualTo(Map.of("/devices/a", 1, "/devices/b", 1));
        assertThat(root.confirmations().unconfirmed()).isEmpty();
    }

    @Test
    void aFileThatHasLostItsContentStopsTheJobsUnlessAGitRevertEmptiesIt() throws IOException {
        revtree.file("config/adapters/x.yaml", "{}");
        run("apply", 0);
        revtree.file("config/adapters/x.yaml", "vendor: v");
        run("apply", 0);
        revtree.file("config/adapters/x.yaml", "{}");
        run("apply", 0);

        revtree.file("config/devices/a.yaml", "{}");
        run("plan", 1);
        assertThat(runner.resolve("comment")).content().contains("STOPS THE PLAN: the input is empty for /devices/a");
        run("apply", 1);
        assertThat(devices).containsEntry("/devices/a", 1);
    }

    @Test
    void aRefusedChangeStopsThePushesUntilTheRefusedDeviceIsCorrected() throws IOException {
        revtree.file("config/devices/a.yaml", "vlan: 2");
        revtree.file("config/devices/b.yaml", "vlan: 666");
        run("apply", 1);

        revtree.file("config/devices/a.yaml", "vlan: 3");
        run("plan", 1);

        revtree.file("config/devices/b.yaml", "vlan: 4");
        run("plan", 0);
        run("apply", 0);
        assertThat(devices).isEqualTo(Map.of("/devices/a", 3, "/devices/b", 4));
    }

    @Test
    void aFurtherCommitToAProposalDoesNotHideItsLosses() {
        revtree.file("config/devices/a.yaml", "{}");
        revtree.file("config/devices/b.yaml", "vlan: 1");
        revtree.run("apply", folder(), "--propose");
        revtree.run("rm", "/devices/b", "--branch", "proposals/1");

        assertThat(revtree.run("proposals", "1").out()).contains("[empties-node]", "[removes-nodes]");
        assertThat(revtree.run("land", "1", "--fail-on", "empties-node").code()).isEqualTo(1);
    }

    @Test
    void aStoppedDryRunPrintsItsChange() {
        revtree.file("config/devices/a.yaml", "{}");

        CommandLineRun.Result stopped = revtree.run("apply", folder(), "--dry-run", "--fail-on", "empties-node");

        assertThat(stopped.code()).isEqualTo(1);
        assertThat(stopped.out()).contains("/devices/a vlan");
    }

    @Test
    void aRerunSettlesTheCommitOfACancelledRun() throws IOException {
        revtree.file("config/devices/a.yaml", "vlan: 2");
        revtree.run("apply", folder(), "--confirm-within", "1h");

        run("apply", 0);

        assertThat(root.confirmations().unconfirmed()).isEmpty();
        assertThat(vlan("/devices/a")).isEqualTo(2);
    }

    @Test
    void aChangeThatWasRolledBackReturnsOnlyInARunByHand() throws IOException {
        revtree.file("config/devices/a.yaml", "vlan: 2");
        root.confirmations()
                .rollback(revtree.run("apply", folder(), "--confirm-within", "1h")
                        .out()
                        .strip());
        revtree.file("config/devices/b.yaml", "vlan: 5");

        run("plan", 1);
        assertThat(runner.resolve("comment")).content().contains("[repeats-rollback]");
        run("apply", 1);
        assertThat(List.of(vlan("/devices/a"), vlan("/devices/b"))).containsExactly(1, 1);

        event = "workflow_dispatch";
        run("apply", 0);
        assertThat(List.of(vlan("/devices/a"), vlan("/devices/b"))).containsExactly(2, 5);
    }

    @Test
    void aJobFailsWhileSomebodyElsesRollbackCanRemoveItsValues() throws IOException {
        root.with(CommitOptions.standard().author("anna").confirmWithin(Duration.ofHours(1)))
                .update("/devices/a", Device.newBuilder().setId("a").setVlan(2).build());
        revtree.file("config/devices/a.yaml", "vlan: 2");

        run("apply", 1);

        assertThat(runner.resolve("log")).content().contains("[relies-on-unconfirmed]");
        assertThat(root.confirmations().unconfirmed()).hasSize(1);
    }

    @Test
    void aPlainPasswordNeverReachesTheHistory() throws IOException {
        revtree.file("config/adapters/x.yaml", "vendor: 'ftp://admin:hunter2@example.org'");

        run("plan", 1);
        run("apply", 1);

        assertThat(runner.resolve("comment"))
                .content()
                .contains("/adapters/x vendor", "[unmarked-secret]")
                .doesNotContain("hunter2");
        assertThat(root.refresh().exists("/adapters/x")).isFalse();
    }

    @Test
    void theLineThatScriptsParseStays() {
        revtree.file("config/devices/a.yaml", "vlan: 2");
        String first =
                revtree.run("apply", folder(), "--confirm-within", "1h").out().strip();

        assertThat(revtree.run("apply", folder()).err()).containsPattern("(?m)^revtree: relies on commit " + first);
    }
}
