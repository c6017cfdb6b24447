package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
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
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The right {@code steer} in the shell. The device of the team north has refused a commit, and its halt holds the device of south. */
@Tag("ci")
class SteerTest {

    private static final String NORTH = "/devices/n1";
    private static final String SOUTH = "/devices/s1";

    private final Path folder;
    private final Map<String, String> tokens = new HashMap<>();
    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot root = ConfigRoot.builder(store)
            .pollInterval(Duration.ofMillis(10))
            .open(Network.newBuilder()
                    .addDevices(Device.newBuilder().setId("n1"))
                    .addDevices(Device.newBuilder().setId("s1"))
                    .build());
    private final RevtreeServer server;
    private final Reconciler web;

    SteerTest(@TempDir Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        TokenFile file = new TokenFile(folder.resolve("tokens"));
        for (String name : List.of("north", "south", "duty", "guest", "screen")) {
            tokens.put(name, file.add(name, name.equals("screen") ? Role.READ : Role.WRITE));
        }
        Path access = Files.writeString(folder.resolve("access.yaml"), """
                rules:
                  - {who: "token:north", write: /devices/n1/**, steer: [web]}
                  - {who: "token:south", write: /devices/s1/**, steer: [web]}
                  - {who: ["token:duty", "token:screen"], steer: [web]}
                  - {who: "token:guest", write: /devices/s1/**, steer: [dns]}
                """);
        server = TestServers.builder(root)
                .port(0)
                .tokens(file)
                .access(AccessFile.open(access, root))
                .start();
        web = Reconciler.builder(root, "web", "/devices/*", Device.class)
                .waves("1,100%")
                .start(target -> {
                    if (target.path().equals(NORTH)
                            && target.view().get(NORTH, Device.class).getVlan() > 4000) {
                        throw new PermanentFailure("no such VLAN");
                    }
                });
        assertThat(root.reconcilers()
                        .await("web", "main", Duration.ofMinutes(1))
                        .isComplete())
                .isTrue();
        root.with(CommitOptions.standard().author("nora").message("Renumber")).setField(NORTH, "vlan", 4010);
        awaitStatus("north", "HALT");
        root.with(CommitOptions.standard().author("sam").message("Move the uplink"))
                .setField(SOUTH, "vlan", 5);
        awaitStatus("south", "Move the uplink");
    }

    @AfterEach
    void close() {
        try (store;
                root;
                server) {
            web.close();
        }
    }

    private CommandLineRun.Result run(String name, String command) {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", server.uri().toString())
                .with("REVTREE_TOKEN", Objects.requireNonNull(tokens.get(name)))
                .run(command.split(" "));
    }

    private String succeed(String name, String command) {
        CommandLineRun.Result result = run(name, command);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out() + result.err();
    }

    private String refusal(String name, String command) {
        CommandLineRun.Result result = run(name, command);
        assertThat(result.code()).as(command).isOne();
        return result.err();
    }

    private void awaitStatus(String name, String text) {
        RunningCommand.await(
                () -> run(name, "status").out().contains(text),
                () -> run(name, "status").toString());
    }

    @Test
    void eachTeamSeesItsOwnPartOfAHalt() {
        assertThat(succeed("north", "rollout web"))
                .contains("of vlan", "failed: " + NORTH, "no such VLAN", "by nora: Renumber", "revtree revert ")
                .doesNotContain(SOUTH, "uplink");
        assertThat(succeed("south", "rollout web"))
                .contains("1 of 1 failed", "failed: 1 hidden target", "by sam: Move the uplink", "web now PATH")
                .doesNotContain(NORTH, "no such VLAN", "nora", "Renumber", "revert");
        assertThat(succeed("guest", "rollout web"))
                .contains("seeing why needs the right to steer")
                .doesNotContain("wave 1");
    }

    @Test
    void aTeamFreesItsOwnTargetFromTheHaltOfAnother() {
        assertThat(succeed("south", "retry web " + SOUTH)).contains("waves and the window still apply", "halted");
        assertThat(refusal("south", "rollout web now " + NORTH))
                .contains("no target at " + NORTH + " that you may read");

        assertThat(succeed("south", "rollout web now " + SOUTH)).contains("1 held target is free", "Move the uplink");

        awaitStatus("south", "1 applied");
        assertThat(succeed("north", "rollout web")).contains("HALT");
    }

    @Test
    void steerAloneActsOnAllTargetsAndReadsNone() {
        succeed("duty", "pause web");
        assertThat(run("duty", "status").out()).contains("PAUSED by duty; go on with revtree resume web");
        assertThat(run("guest", "status").out()).contains("PAUSED by duty; resuming needs the right to steer");
        assertThat(succeed("duty", "rollout web next")).contains("has passed wave 1");
        succeed("duty", "rollout web stop");
        assertThat(succeed("duty", "rollout web now"))
                .contains(" free", "other commits")
                .doesNotContain("uplink");
        succeed("duty", "resume web");

        awaitStatus("south", "1 applied");
        assertThat(refusal("duty", "get " + SOUTH)).contains("may not read");
        assertThat(refusal("duty", "retry web /")).contains("needs the right to write it");
        assertThat(succeed("duty", "whoami")).doesNotContain("no rule");
    }

    @Test
    void theRemovalOfAHiddenTargetIsGivenUpWithAllOthers() {
        root.reconcilers().pause("web", "olga");
        root.remove(SOUTH);

        assertThat(refusal("duty", "retry web " + SOUTH + " --give-up")).contains("or / for all targets");
        assertThat(succeed("duty", "retry web / --give-up")).contains("1 removal is given up");
    }

    @Test
    void aRefusalNamesTheRightOrTheRole() {
        root.reconcilers().pause("web", "olga");

        assertThat(refusal("guest", "pause web")).contains("guest may not pause web; ask an admin for the right steer");
        for (String command : List.of(
                "resume web", "rollout web next", "rollout web stop", "rollout web now", "retry web / --give-up")) {
            assertThat(refusal("guest", command)).contains("the right steer");
            assertThat(refusal("screen", command)).contains("has the role read");
        }
        assertThat(succeed("screen", "rollout web")).contains("1 of 1 failed");
    }
}
