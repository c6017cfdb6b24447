package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.Reconciler;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of the guides on backups, restoring, repairing and pruning. Counts and times may differ from the pages. */
class OperationsManualTest {

    private static final String RESTORING = "operations/restoring.md";
    private static final String VARYING = "\\d+ (objects|bytes)|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z";

    private final Path folder;
    private final CommandLineRun cli;
    private final String url;

    OperationsManualTest(@TempDir Path folder) {
        this.folder = folder;
        this.cli = new CommandLineRun(folder).with("REVTREE_AUTHOR", "anna");
        this.url = "rocksdb:" + cli.store();
    }

    @Test
    void theRunbookRestoresATreeAndLeavesNoNote() throws IOException {
        String waiting = createTreeWithWaitingCommit();
        assertThat(cli.run("backup", folder + "/backups/monday").code()).isZero();
        assertThat(cli.run("confirm", "main").code()).isZero();
        cli.run("add", "/devices", "id=olt-04", "-m", "add olt-04").commit();
        String since = Instant.now().minus(Duration.ofMinutes(5)).toString();
        UnaryOperator<String> ofThisRun =
                command -> command.replace("c4c466237a9a", waiting).replaceAll("--since \\S+", "--since " + since);

        replay(RESTORING, "## 1. Stop the programs", ofThisRun);
        replay(RESTORING, "## 2. Choose a backup", ofThisRun);
        replay(RESTORING, "## 3. Copy it into an empty store", ofThisRun);
        replay(RESTORING, "## 4. Start the servers", ofThisRun);
        replay(RESTORING, "## 5. Decide on unconfirmed commits", ofThisRun);
        replay(RESTORING, "## 6. Repeat the lost changes", ofThisRun);
        replay(RESTORING, "## 7. Resume the reconcilers", ofThisRun);

        assertThat(cli.run("resume", "push").err()).doesNotContain("unconfirmed");
        assertThat(cli.run("status").out()).contains("4 due").doesNotContain("PAUSED");
        assertThat(cli.run("export").lines())
                .isEqualTo(cli.run("export", "--store", url).lines());
    }

    /** Returns the short id of the waiting commit. All commits are ten minutes old. */
    private String createTreeWithWaitingCommit() {
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.builder(store)
                        .clock(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(-10)))
                        .create(Network.newBuilder()
                                .addDevices(device("olt-01"))
                                .build())) {
            root.add("/devices", device("olt-02"));
            root.add("/devices", device("olt-03"));
            Reconciler.builder(root, "push", "/devices/*", Device.class)
                    .start(target -> {})
                    .close();
            root.with(CommitOptions.standard()
                            .author("anna")
                            .message("try VLAN 7")
                            .confirmWithin(Duration.ofHours(2)))
                    .setField("/devices/olt-02", "vlan", 7);
            return root.head().commit().id().toString().substring(0, 12);
        }
    }

    private static Device device(String id) {
        return Device.newBuilder().setId(id).build();
    }

    @Test
    void aBackupOfSecretsSaysThatItLacksThePrivateKey() throws IOException {
        String key = folder.resolve("inventory.key").toString();
        cli.initSmall().run("keygen", key);
        assertThat(cli.run("schema", "--secret", "access.Adapter.vendor", "--seal-with", key)
                        .code())
                .isZero();

        replay("operations/backups.md", "# Making backups", UnaryOperator.identity());
    }

    @Test
    void aLostObjectIsFoundAndRepaired() throws IOException {
        String first = cli.initSmall().run("log", "--long").lines().get(1).split("\t", -1)[0];
        cli.run("backup", folder + "/backups/monday").succeeds();
        try (KvStore store = KvStores.open(url)) {
            store.deleteBlobs(List.of(BlobId.parse(first)), store.moment());
        }

        replay("operations/verifying.md", "# Verifying and repairing", UnaryOperator.identity());
        replay("operations/verifying.md", "## Repairing", UnaryOperator.identity());
    }

    @Test
    void aPruneKeepsTheNewestCommitsAndATaggedOne() throws IOException {
        cli.initSmall().run("tag", "release-1").succeeds();
        for (int vlan = 10; vlan < 14; vlan++) {
            cli.run("set", "/devices/olt-1", "vlan=" + vlan).commit();
        }

        replay("operations/cleaning.md", "## Pruning", UnaryOperator.identity());
    }

    private void replay(String page, String heading, UnaryOperator<String> ofThisRun) throws IOException {
        for (ShownSession.Step shown : ShownSession.below(page, heading).steps()) {
            String command = ofThisRun
                    .apply(shown.command())
                    .replace("/backups/", folder + "/backups/")
                    .replace("./inventory", cli.store().toString());
            if (command.startsWith("export REVTREE_STORE=")) {
                cli.with("REVTREE_STORE", command.split("=", 2)[1]);
            } else {
                List<String> output = shown.output().stream()
                        .map(line -> line.replaceAll(VARYING, "…"))
                        .toList();
                new ShownSession(List.of(new ShownSession.Step(command, output))).replay(cli, UnaryOperator.identity());
            }
        }
    }
}
