package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.status.Arrival;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that a halt prints work when they are pasted at a server that protects a part of the tree. */
class HaltRemedyTest {

    private static final String ACCESS = """
            rules: [{who: ["token:anna", "token:ben"], write: /**, approve: /**}, {who: ["token:north"], write: /devices/olt-2/**}]
            protect: [{branch: main, paths: /devices/olt-1/**}]
            """;

    private final Path folder;
    private final Map<String, String> tokens = new HashMap<>();
    private final KvStore store;
    private final ConfigRoot root;
    private final RevtreeServer server;

    HaltRemedyTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        CommandLineRun direct = new CommandLineRun(folder).initSmall();
        direct.run("add", "/devices", "id=olt-2").commit();
        TokenFile file = new TokenFile(folder.resolve("tokens"));
        for (String name : List.of("anna", "ben", "north")) {
            tokens.put(name, file.add(name, Role.WRITE));
        }
        store = KvStores.open("rocksdb:" + direct.store());
        root = ConfigRoot.load(store);
        server = TestServers.builder(root)
                .port(0)
                .tokens(file)
                .access(AccessFile.open(direct.file("access.yaml", ACCESS), root))
                .start();
    }

    @AfterEach
    void close() {
        try (store;
                root) {
            server.close();
        }
    }

    @Test
    void theRevertOfAnUnprotectedNodeIsPastedAsItStands() throws InterruptedException {
        try (Reconciler push = start("main")) {
            String bad = halt(push, "main", "/devices/olt-2");

            assertThat(succeed("ben", "rollout push")).endsWith("""
                      HALT: roll-out 2 of vlan: 1 target failed
                        failed: /devices/olt-2
                          | no such VLAN
                        suspect: ID by anna: Renumber (/devices/olt-2)
                        held: every later change of vlan
                        to revert the suspect:
                          revtree revert ID
                    """.replace("ID", bad));
            assertThat(as("north").run("status").out()).contains("HALT").doesNotContain(bad, "anna");
            succeed("ben", remedy());
            awaitArrival("main");
        }
    }

    @Test
    void theRevertOfAProtectedNodeIsAProposal() throws InterruptedException {
        try (Reconciler push = start("main")) {
            String bad = halt(push, "main", "/devices/olt-1");

            assertThat(remedy()).isEqualTo("revert " + bad + " --propose");
            assertThat(succeed("ben", remedy())).isEqualTo("1\n");
        }
    }

    @Test
    void theRevertForAnotherBranchNamesIt() throws InterruptedException {
        root.branch("lab", "main");
        try (Reconciler push = start("lab")) {
            String bad = halt(push, "lab", "/devices/olt-1");

            assertThat(remedy()).isEqualTo("revert " + bad + " --branch lab");
            succeed("ben", remedy());
            awaitArrival("lab");
        }
    }

    @Test
    void aWriteThatAHaltHoldsPrintsTheCommandThatFreesIt() throws InterruptedException {
        try (Reconciler push = start("main")) {
            String bad = halt(push, "main", "/devices/olt-2");

            succeed("ben", "set /devices/olt-1 vlan=8 --propose");
            String change = succeed("anna", "proposals 1").replaceFirst("(?s).*\nchange (\\w+).*", "$1");
            succeed("anna", "approve 1 --expect " + change);
            assertThat(as("ben").run("land", "1").err()).contains("held at 1 target", "\n  revtree revert ", bad);
        }
    }

    @Test
    void anInventoryWarnsThatItBypassesAHalt() throws InterruptedException {
        try (Reconciler push = start("main")) {
            String[] inventory = {"find", "/devices/*", "--format", "ansible"};
            assertThat(as("ben").run(inventory).succeeds().err()).isEmpty();
            halt(push, "main", "/devices/olt-2");

            assertThat(as("ben").run(inventory).err()).contains("reconciler push has halted", "revtree status push");
            assertThat(as("north").run(inventory).err()).contains("reconciler push has halted");
            assertThat(as("ben")
                            .run("find", "/adapters/*", "--format", "ansible")
                            .err())
                    .doesNotContain("push");
            assertThat(as("ben")
                            .run("find", "/devices/*", "--format", "ansible", "--at", "main~1")
                            .succeeds()
                            .err())
                    .isEmpty();
        }
    }

    private Reconciler start(String branch) throws InterruptedException {
        Reconciler push = Reconciler.builder(root, "push", "/devices/*", Message.class)
                .branch(branch)
                .waves("1,100%")
                .start(target -> {
                    if (String.valueOf(target.wanted()).contains("666")) {
                        throw new PermanentFailure("no such VLAN");
                    }
                });
        awaitArrival(branch);
        return push;
    }

    /** Commits a VLAN that its device refuses, and returns the short id. */
    private String halt(Reconciler push, String branch, String device) throws InterruptedException {
        CommitOptions options = CommitOptions.standard().author("anna").message("Renumber");
        root.branch(branch).with(options).setField(device, "vlan", 666);
        Arrival arrival = root.reconcilers().await(push.name(), branch, Duration.ofMinutes(1));
        assertThat(arrival.halted()).isOne();
        return arrival.commit().toString().substring(0, 12);
    }

    private void awaitArrival(String branch) throws InterruptedException {
        assertThat(root.reconcilers()
                        .await("push", branch, Duration.ofMinutes(1))
                        .isComplete())
                .isTrue();
    }

    private String remedy() {
        return as("ben").run("status").out().replaceFirst("(?s).*?\n +revtree ([^\n]*).*", "$1");
    }

    private CommandLineRun as(String name) {
        return new CommandLineRun(folder)
                .with("REVTREE_STORE", "")
                .with("REVTREE_SERVER", server.uri().toString())
                .with("REVTREE_TOKEN", Objects.requireNonNull(tokens.get(name)));
    }

    private String succeed(String name, String command) {
        CommandLineRun.Result result = as(name).run(command.split(" ", -1));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }
}
