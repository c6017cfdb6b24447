package io.revtree.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Provokes the errors of docs/troubleshooting.md, and compares them with the page. Each line of a fenced block there is a
 * message, in which "…" stands for any text.
 */
@Tag("ci")
class TroubleshootingTest {

    /** The sources of the messages that need a second process, a browser, a public address, or another class path. */
    private static final List<String> SOURCES_OF_UNPROVOKED = List.of(
            "store-rocksdb/src/main/java/io/revtree/store/rocksdb/RocksDbFaults.java",
            "config-server/src/main/java/io/revtree/server/RevtreeServer.java",
            "config-server/src/main/java/io/revtree/server/http/SiteGuard.java",
            "config-persistence-api/src/main/java/io/revtree/store/KvStores.java",
            "config-core/src/main/java/io/revtree/internal/check/rules/ValueRules.java",
            "config-core/src/main/java/io/revtree/spi/SecretCipher.java");

    private static final String SCHEMA = """
            syntax = "proto3";
            package lab;
            import "buf/validate/validate.proto";
            import "revtree/options.proto";
            message Network {
              repeated Device devices = 1 [(revtree.child_node) = {key: "id"}];
              repeated Profile profiles = 2 [(revtree.child_node) = {key: "id"}];
            }
            message Device {
              string id = 1;
              uint32 vlan = 2 [(buf.validate.field).uint32.lte = 4094];
              string profile = 3;
              string password = 4;
            }
            message Profile { string id = 1; }
            """;

    private static final String ACCESS = """
            rules:
              - {who: ["token:anna", "token:rita"], write: ["/**"], approve: ["/**"]}
              - {who: ["token:ben"], read: ["/profiles/**"]}
            protect:
              - {branch: main, paths: ["/devices/**"], approvals: 1}
            """;

    private final Path folder;
    private final String storeUrl;
    private final CommandLineRun revtree;
    private final List<String> printed = new ArrayList<>();

    TroubleshootingTest(@TempDir Path folder) {
        this.folder = folder;
        storeUrl = "rocksdb:" + folder.resolve("inventory");
        revtree = new CommandLineRun(folder).with("REVTREE_STORE", storeUrl);
    }

    @Test
    void everyMessageOnThePageIsOneThatRevtreePrints() throws IOException {
        provokeErrorsWithoutATree();
        createTree();
        provokeErrorsOfTheSchema();
        provokeErrorsOfEdits();
        provokeErrorsOfSecrets();
        provokeErrorsOfAReconciler();
        provokeAHalt();
        provokeAnAbsentAgent();
        provokeErrorsOfAServer();
        provokeRefusedConnections();
        List<String> known = new ArrayList<>(printed);
        for (String source : SOURCES_OF_UNPROVOKED) {
            known.addAll(textsIn(Path.of("..", source)));
        }

        List<String> messages = messagesOnThePage();
        List<String> unknown = messages.stream()
                .filter(message -> known.stream().noneMatch(patternOf(message).asMatchPredicate()))
                .toList();

        assertThat(messages).isNotEmpty();
        assertThat(unknown)
                .as("messages of the page that are not among these:%n%s%n", String.join("\n", printed))
                .isEmpty();
    }

    private void provokeErrorsWithoutATree() {
        provoke("ls /");
        revtree.with("REVTREE_STORE", "");
        provoke("ls /");
        revtree.with("REVTREE_STORE", storeUrl);

        revtree.file("network.proto", SCHEMA.replace("revtree/options.proto", "common/types.proto"));
        provoke("init --schema @network.proto --root lab.Network");
        revtree.file("network.proto", SCHEMA);
        provoke("init --schema @network.proto --root Netwrk");
        provoke("init --schema @network.proto --root lab.Network --secret lab.Device.password");
    }

    private void createTree() {
        prepare("keygen @tree.key");
        prepare("init --schema @network.proto --root lab.Network --rules --refers-to lab.Device.profile=/profiles"
                + " --secret lab.Device.password --seal-with @tree.key");
        prepare("add /profiles id=gold");
        prepare("add /devices id=olt-01 vlan=5 profile=gold password=fjord");
    }

    private void provokeErrorsOfTheSchema() {
        provoke("init --schema @network.proto --root lab.Network");
        revtree.file("network.proto", SCHEMA.replaceAll("uint32 vlan.*", ""));
        provoke("schema --schema @network.proto");
    }

    private void provokeErrorsOfEdits() {
        provoke("set /devices/olt-02 vlan=7");
        provoke("get /device/olt-01");
        provoke("get /devices/ge-0/1");
        provoke("set /devices vlan=7");
        provoke("set /devices/olt-01 vlna=7");
        provoke("set /devices/olt-01 vlan=ten");
        provoke("set /devices/olt-01 id=olt-02");
        provoke("get / --at friday");
        provoke("get / --at mian");
        provoke("set /devices/olt-01 vlan=5000");
        provoke("set /devices/olt-01 profile=silver");
        provoke("rm /profiles/gold");

        String previewed = prepare("set /devices/olt-01 vlan=7 --dry-run").changeId();
        prepare("branch rollout");
        prepare("set /devices/olt-01 vlan=7 --branch rollout");
        prepare("set /devices/olt-01 vlan=8");
        provoke("merge rollout");
        provoke("set /devices/olt-01 vlan=7 --expect " + previewed);
    }

    private void provokeErrorsOfSecrets() throws IOException {
        provoke("get /devices/olt-01 --reveal");
        prepare("keygen @other.key");
        provoke("get /devices/olt-01 --reveal --key-file @other.key");
        Files.setPosixFilePermissions(folder.resolve("tree.key"), PosixFilePermissions.fromString("rw-r--r--"));
        provoke("get /devices/olt-01 --reveal --key-file @tree.key");

        prepare("export --dir @config --split /devices/*");
        Path device = folder.resolve("config/devices/olt-01.yaml");
        Files.writeString(device, Files.readString(device).replaceAll("password:.*", "password: fjord"));
        provoke("plan @config");
    }

    private void provokeErrorsOfAReconciler() {
        try (RunningCommand push =
                revtree.start("reconcile", "push", "/devices/*", "--sealed", "--", "sh", "-c", "exit 65")) {
            push.awaitPrinted("exit code 65");
        }
        provoke("reconcile push /devices/* -- ./push.sh");
        provoke("status");
        provoke("status --wait main --timeout 1s");
    }

    private void provokeAHalt() {
        prepare("reconcile --forget push");
        prepare("add /devices id=olt-03");
        try (RunningCommand push = revtree.start(
                "reconcile", "push", "/devices/*", "--sealed", "--waves", "1", "--", "sh", "-c", "exit 65")) {
            push.await(() -> run("status").out().contains("HALT"));
        }
        provoke("status");
        provoke("status --wait main --timeout 1s");
        printed.addAll(prepare("set /devices/olt-03 vlan=9").err().lines().toList());
    }

    private void provokeAnAbsentAgent() {
        prepare("reconcile web /devices/* --agents --sealed");
        provoke("status web --pending");
    }

    private void provokeErrorsOfAServer() throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String anna = tokens.add("anna", Role.WRITE);
        String ben = tokens.add("ben", Role.WRITE);
        String rita = tokens.add("rita", Role.READ);
        prepare("copy --from " + storeUrl + " --to rocksdb:@copy");

        try (KvStore store = KvStores.open(storeUrl);
                ConfigRoot root = ConfigRoot.load(store);
                RevtreeServer server = TestServers.builder(root)
                        .port(0)
                        .tokens(tokens)
                        .access(AccessFile.open(revtree.file("access.yaml", ACCESS), root))
                        .start()) {
            int port = server.uri().getPort();
            provoke("serve --store rocksdb:@copy --tokens @tokens --listen " + port);
            revtree.with("REVTREE_SERVER", "http://127.0.0.1:" + port);
            provoke("ls /devices");

            revtree.with("REVTREE_STORE", "");
            provoke("ls /devices");
            revtree.with("REVTREE_TOKEN", "mistyped");
            provoke("ls /devices");
            revtree.with("REVTREE_TOKEN", rita);
            provoke("set /devices/olt-01 vlan=7");
            revtree.with("REVTREE_TOKEN", ben);
            provoke("get /devices/olt-01");
            provoke("export --dir @config --split /devices/*");

            revtree.with("REVTREE_TOKEN", anna);
            provoke("gc --server http://127.0.0.1:" + port);
            provoke("set /devices/olt-01 vlan=7");
            prepare("set /devices/olt-01 vlan=7 --propose -m move");
            provoke("land 1");
            String change = prepare("proposals 1").out().replaceFirst("(?s).*\nchange (\\w+).*", "$1");
            provoke("approve 1 --expect " + change);
            showAsDefaultPort(port);
        }
    }

    /** A socket that is bound but does not listen refuses connections, and keeps other programs off its port. */
    private void provokeRefusedConnections() throws IOException {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            int port = socket.getLocalPort();
            provoke("ls / --server http://127.0.0.1:" + port);
            provoke("ls / --store redis://127.0.0.1:" + port + "/inventory");
            showAsDefaultPort(port);
        }
    }

    private void showAsDefaultPort(int port) {
        printed.replaceAll(line -> line.replaceAll("\\b" + port + "\\b", "7380"));
    }

    /** Runs a command that must fail, and records its lines. Files that it was given appear without the folder. */
    private void provoke(String command) {
        CommandLineRun.Result result = run(command);
        assertThat(result.code()).as(command).isNotZero();
        String output = result.out() + result.err();
        printed.addAll((command.contains("@") ? output.replace(folder + "/", "") : output)
                .lines()
                .toList());
    }

    private CommandLineRun.Result prepare(String command) {
        CommandLineRun.Result result = run(command);
        assertThat(result.code()).as("%s: %s", command, result.err()).isZero();
        return result;
    }

    /** Runs a command in which {@code @NAME} is a file of the temporary folder. */
    private CommandLineRun.Result run(String command) {
        return revtree.run(Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", folder + "/"))
                .toArray(String[]::new));
    }

    /** Returns the string literals of a source file, with concatenations joined and "?" for each operand between them. */
    private static List<String> textsIn(Path source) throws IOException {
        String joined = Files.readString(source)
                .replaceAll("\"\\s*\\+\\s*\"", "")
                .replaceAll("\"\\s*\\+\\s*(?:[\\w.]+(?:\\(\\))?|\\([^;]*?\\))\\s*\\+\\s*\"", "?");
        return Pattern.compile("\"([^\"\n]*)\"")
                .matcher(joined)
                .results()
                .map(literal -> literal.group(1))
                .toList();
    }

    private static List<String> messagesOnThePage() throws IOException {
        return Pattern.compile("(?s)```\\w*\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/troubleshooting.md")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }

    private static Pattern patternOf(String message) {
        return Pattern.compile(
                Stream.of(message.split("…", -1)).map(Pattern::quote).collect(joining(".*")));
    }
}
