package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The fixture for the scripts that run Ansible: two hosts that inherit from their groups, in a tree in memory. */
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
abstract class AnsibleLab {

    static final String SECRET = "correct-horse-battery";
    static final Path SCRIPTS = Path.of("../dist/ansible").toAbsolutePath();

    private static final String PROTO = """
            syntax = "proto3";
            import "revtree/options.proto";
            import "revtree/rules.proto";
            message Fleet {
              repeated Host hosts = 1 [(revtree.child_node) = {key: "name"}];
              repeated Group groups = 2 [(revtree.child_node) = {key: "name"}];
            }
            message Group {
              string name = 1;
              optional uint32 mtu = 2;
              optional string password = 3 [(revtree.secret) = true];
              optional string ntp = 4;
            }
            message Host {
              option (revtree.inherits) = "groups";
              string name = 1;
              optional uint32 mtu = 2;
              optional string password = 3 [(revtree.secret) = true];
              repeated string groups = 4 [(revtree.refers_to) = "/groups"];
              optional string motd = 5;
              bool enabled = 6;
              uint32 spare = 7;
              uint64 counter = 8;
              optional string ntp = 9;
            }
            """;

    @TempDir
    Path folder;

    CommandLineRun cli;
    ConfigRoot root;
    private KvStore store;

    @BeforeEach
    void createFleet() {
        String url = "memory:" + folder.getFileName();
        store = KvStores.open(url);
        cli = new CommandLineRun(folder).with("REVTREE_STORE", url);
        environment().forEach(cli::with);
        revtree("keygen", key());
        revtree(
                "init",
                "--root",
                "Fleet",
                "--schema",
                cli.file("fleet.proto", PROTO).toString(),
                "--seal-with",
                key());
        revtree("add", "/groups", "name=web", "mtu=1500", "password=" + SECRET);
        revtree("add", "/hosts", "name=h1", "groups=[\"web\"]", "motd={{ 6*7 }}", "counter=9007199254740993");
        revtree("add", "/hosts", "name=h2", "groups=[\"web\"]", "motd=hello");
        root = ConfigRoot.load(store);
        assumeThat(ShellSession.isInstalled("ansible-playbook"))
                .as("Ansible is installed")
                .isTrue();
    }

    @AfterEach
    void closeFleet() {
        root.close();
        store.close();
    }

    String key() {
        return folder.resolve("key").toString();
    }

    /** Returns the folders in which the scripts find Python and Ansible. */
    String searchPath() {
        return System.getenv("PATH");
    }

    /** Returns variables that keep all files of Ansible in the test's folder. */
    Map<String, String> environment() {
        String here = folder.toString();
        return Map.of("PATH", here + ":" + searchPath(), "HOME", here, "TMPDIR", here, "PYTHONDONTWRITEBYTECODE", "1");
    }

    String revtree(String... arguments) {
        CommandLineRun.Result result = cli.run(arguments);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    String program(String name, String text) {
        Path file = cli.file(name, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file.toString();
    }

    /** Returns a block of code from a guide, counted from 0, with the scripts of this source tree. */
    static String example(String guide, int block) throws IOException {
        return Files.readString(Path.of("../docs/guides", guide))
                .split("```\\w*\n", -1)[2 * block + 1]
                .replace("/opt/revtree/share/ansible", "'" + SCRIPTS + "'");
    }
}
