package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.VersionOne;
import io.revtree.leaks.Contents;
import io.revtree.leaks.MarkedText;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the steps of the manual for removing plain secrets from a tree. */
@Tag("ci")
class SecretRemovalTest {

    private static final Path PAGE = Path.of("../docs/operations/removing-secrets.md");

    /** The beginning of all old passwords. The rest tells where each was committed. */
    private static final String OLD = "hunter2-";

    private static final List<String> PLACES =
            List.of("release", "moved", "main", "rollout", "pilot", "experiment", "deleted");

    /** More commits than the smallest span of the history index has. */
    private static final int INDEXED_COMMITS = 260;

    @TempDir
    private Path folder;

    private CommandLineRun cli;

    @BeforeEach
    void commitPlainPasswordsEverywhere() {
        cli = new CommandLineRun(folder).with("REVTREE_STORE", url("inventory"));
        Path schema = cli.file("network.proto", CommandLineRun.NETWORK_SOURCE);
        run("init", "--schema", schema.toString(), "--root", "access.Network");
        try (KvStore store = KvStores.open(url("inventory"))) {
            VersionOne.mark(store);
        }
        run("compress");
        add("olt-01", "release", "main");
        run("tag", "release");
        run("branch", "left", "main");
        add("moved", "moved", "left");
        run("tag", "before-upgrade", "left");
        run("tag", "before-upgrade", "main");
        run("branch", "-d", "left");
        for (String branch : List.of("rollout", "experiment", "deleted")) {
            run("branch", branch, "main");
            add(branch, branch, branch);
        }
        run("branch", "pilot", "rollout");
        add("pilot", "pilot", "pilot");
        run("set", "/", "name=rollout", "--branch", "rollout");
        run("branch", "-d", "deleted");
        add("olt-02", "main", "main");
    }

    /** Adds a device whose long model makes its object worth compressing. */
    private void add(String device, String place, String branch) {
        run(
                "add",
                "/devices",
                "id=" + device,
                "snmp_community=" + OLD + place,
                "model=" + "x".repeat(500),
                "--branch",
                branch);
    }

    @Test
    void theStepsOfTheManualRemoveAllPlainSecretsAndKeepTheStates() throws IOException {
        try (KvStore store = KvStores.open(url("inventory"));
                ConfigRoot root = ConfigRoot.load(store)) {
            var _ = root.pin("main", Duration.ofDays(1));
            Message network = root.get("/");
            var name = network.getDescriptorForType().findFieldByName("operator");
            for (int i = 0; i < INDEXED_COMMITS; i++) {
                root.update("/", network.toBuilder().setField(name, "n" + i).build());
            }
        }
        Map<String, byte[]> before = objects("inventory");
        assertThat(PLACES)
                .allMatch(place -> !new MarkedText(OLD + place).foundIn(before).isEmpty());
        assertThat(new MarkedText(OLD).foundIn(Contents.of(folder.resolve("inventory"))))
                .isNotEmpty();

        String printed = runAll(steps());

        Map<String, byte[]> after = objects("clean");
        assertThat(after.keySet()).as("the history index").anyMatch(name -> name.startsWith("ref heads/~"));
        assertThat(new MarkedText(OLD).foundIn(after)).isEmpty();
        assertThat(new MarkedText(OLD).foundIn(Contents.of(folder.resolve("clean"))))
                .isEmpty();
        assertThat(printed).doesNotContain(OLD).contains("kept 4\n");
        cli.with("REVTREE_STORE", url("clean")).run("verify").succeeds();
        assertThat(revealed("olt-01", "main")).isEqualTo("fjord-7Kq2");
        assertThat(revealed("olt-02", "main")).isEqualTo(OLD + "main");
        assertThat(revealed("olt-01", "release")).isEqualTo(OLD + "release");
        assertThat(revealed("olt-01", "pilot")).isEqualTo("fjord-7Kq2");
        assertThat(revealed("rollout", "rollout")).isEqualTo(OLD + "rollout");
        assertThat(revealed("pilot", "pilot")).isEqualTo(OLD + "pilot");
        run("merge", "pilot");
        assertThat(revealed("pilot", "main")).isEqualTo(OLD + "pilot");
    }

    @Test
    void aBranchThatLacksTheMergeOfItsParentKeepsAPlainMergeBaseWhichThePruneCounts() throws IOException {
        String printed = runAll(steps().map(step -> step.replace("merge rollout", "merge main")));

        assertThat(new MarkedText(OLD).foundIn(objects("clean"))).isNotEmpty();
        assertThat(printed).contains("kept 6\n");
    }

    private Stream<String> steps() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("revtree "))
                .map(line ->
                        line.replace("rocksdb:./", "rocksdb:" + folder + "/").replace("inventory.key", key()));
    }

    private String runAll(Stream<String> steps) {
        StringBuilder printed = new StringBuilder();
        steps.forEach(step -> printed.append(run(ShownCommand.arguments(step))));
        return printed.toString();
    }

    private String run(String... arguments) {
        CommandLineRun.Result result = cli.run(arguments);
        assertThat(result.code()).as("%s", result).isZero();
        return result.out() + result.err();
    }

    private String revealed(String device, String revision) {
        return run(
                        "get",
                        "/devices/" + device,
                        "--field",
                        "snmp_community",
                        "--at",
                        revision,
                        "--reveal",
                        "--key-file",
                        key())
                .strip();
    }

    private String key() {
        return folder.resolve("inventory.key").toString();
    }

    private String url(String store) {
        return "rocksdb:" + folder.resolve(store);
    }

    private Map<String, byte[]> objects(String name) {
        try (KvStore store = KvStores.open(url(name))) {
            return Contents.of(store);
        }
    }
}
