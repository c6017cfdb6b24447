package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Maintenance;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The fixture for tests of {@code reconcile}: real scripts, on a tree in memory that the test has open too. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
abstract class ReconciledLab {

    static final String PROTO = """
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
    static final String RECORD = "cat >>calls";

    private Path common;

    @TempDir
    Path folder;

    CommandLineRun cli;
    KvStore store;
    ConfigRoot root;

    @BeforeAll
    void createTree(@TempDir Path shared) {
        common = shared;
        CommandLineRun first = new CommandLineRun(common);
        Keyring _ = Keyring.generate(Path.of(key()));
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

    String key() {
        return common.resolve("key").toString();
    }

    @BeforeEach
    void copyTree() {
        open("memory:" + folder.getFileName());
    }

    void open(String url) {
        store = KvStores.open(url);
        try (KvStore first = KvStores.open("rocksdb:" + common.resolve("store") + "?readonly=true")) {
            var _ = Maintenance.copy(first, store, progress -> {});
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
    RunningCommand start(String pattern, String script, String... options) {
        return cli.start(Stream.of(
                        Stream.of("reconcile", "push", pattern),
                        Stream.of(options),
                        Stream.of("--", script("push.sh", script)))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    String script(String name, String text) {
        return program(name, "#!/bin/sh\ncd '" + folder + "'\n" + text + "\n");
    }

    String program(String name, String text) {
        Path file = cli.file(name, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file.toString();
    }

    void awaitArrival(RunningCommand push) {
        push.awaitPrinted("started");
        push.await(() -> root.reconcilers().status("push").hasArrived());
    }

    TargetStatus awaitState(RunningCommand push, String path, State state) {
        push.awaitPrinted("started");
        push.await(() -> target(path).state() == state);
        return target(path);
    }

    TargetStatus target(String path) {
        return Objects.requireNonNull(root.reconcilers().target("push", path));
    }

    List<JsonObject> calls() {
        try {
            return Files.readAllLines(folder.resolve("calls")).stream()
                    .map(line -> JsonParser.parseString(line).getAsJsonObject())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void assertMembers(JsonObject call, String expected) {
        assertThat(call.asMap())
                .containsAllEntriesOf(
                        JsonParser.parseString(expected).getAsJsonObject().asMap());
    }

    void refused(String arguments, int code, String... parts) {
        cli.run(("reconcile " + arguments).split(" ")).fails(code, parts);
    }
}
