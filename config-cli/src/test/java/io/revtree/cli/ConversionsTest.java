package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations that convert values, where they meet secrets, rules, folders and undo; and the recipes of the manual. */
class ConversionsTest {

    private static final String PROTO = """
            syntax = "proto3";
            package net;
            import "revtree/options.proto";
            import "revtree/rules.proto";
            message Network {
              repeated Device devices = 6 [(revtree.child_node) = {key: "id"}];
            }
            message Device {
              string id = 1;
              string serial_number = 2 [(revtree.unique) = true];
              string mode = 3;
              string mtu = 4;
              string pw = 5 [(revtree.secret) = true];
              repeated Route routes = 6;
            }
            message Route { string to = 1; string token = 2 [(revtree.secret) = true]; }
            """;

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private String key;

    @BeforeEach
    void init() {
        revtree = new CommandLineRun(folder);
        key = folder.resolve("key").toString();
        Keyring.generate(Path.of(key));
        done("init", "--schema", schema("", ""), "--root", "net.Network", "--seal-with", key);
        done("import", revtree.file("all.yaml", """
                devices:
                - {id: a, serial_number: S2, mode: x, pw: hunter2, routes: [{to: r, token: hunter3}]}
                - {id: b, serial_number: S1, mode: y, mtu: jumbo}
                """).toString());
    }

    private String schema(String old, String now) {
        return revtree.file("net.proto", PROTO.replace(old, now)).toString();
    }

    private String done(String... args) {
        CommandLineRun.Result result = revtree.run(args);
        assertThat(result.code()).as("%s: %s", result.command(), result.err()).isZero();
        return result.out();
    }

    private String refusal(String... args) {
        CommandLineRun.Result result = revtree.run(args);
        assertThat(result.code()).as("%s: %s", result.command(), result.out()).isEqualTo(1);
        return result.out() + result.err();
    }

    private String revealed(String path, String field) {
        return done("get", path, "--field", field, "--reveal", "--key-file", key)
                .strip();
    }

    /** The second command of the recipe, with the expression that the manual gives to sed. */
    private void copy(String from, String to) throws IOException {
        String expression = "^( *(- )?)devices:";
        assertThat(Files.readString(Path.of("../docs/reference/migrations.md")))
                .contains("revtree export --reveal --format yaml | sed -E 's/" + expression
                        + "/\\1by_serial:/' | revtree import -");
        String renamed = done("export", "--reveal", "--format", "yaml", "--key-file", key)
                .replaceAll("(?m)" + expression.replace("devices", from), "$1" + to + ":");
        done("import", revtree.file("renamed.yaml", renamed).toString());
    }

    @Test
    @Tag("ci")
    void aContainerGetsAnotherKeyByTheRecipe() throws IOException {
        String old = "repeated Device devices = 6 [(revtree.child_node) = {key: \"id\"}];";
        String added = "repeated Device by_serial = 9 [(revtree.child_node) = {key: \"serial_number\"}];";
        assertThat(refusal("migrate", "--schema", schema("key: \"id\"", "key: \"serial_number\"")))
                .contains("Another key or container");

        done("schema", "--schema", schema(old, old + added));
        copy("devices", "by_serial");
        done("migrate", "--schema", schema(old, added));
        done("schema", "--schema", schema(old, added.replace("by_serial", "devices")));

        assertThat(revealed("/devices/S2", "pw")).isEqualTo("hunter2");
        assertThat(done("get", "/devices/b", "--field", "mode", "--at", "main~4")
                        .strip())
                .isEqualTo("y");
    }

    @Test
    @Tag("ci")
    void aListBecomesAContainerByTheRecipe() throws IOException {
        String old = "repeated Route routes = 6;";
        String added = "repeated Route by_target = 9 [(revtree.child_node) = {key: \"to\"}];";

        done("schema", "--schema", schema(old, old + added));
        copy("routes", "by_target");
        done("migrate", "--schema", schema(old, added));
        done("schema", "--schema", schema(old, added.replace("by_target", "routes")));

        assertThat(revealed("/devices/a/routes/r", "token")).isEqualTo("hunter3");
    }

    @Test
    @Tag("ci")
    void aSecretKeepsItsNumberAndTypeButCanBecomeAList() {
        assertThat(refusal("migrate", "--schema", schema("pw = 5", "pw = 15"))).contains("net.Device.pw holds secrets");
        assertThat(refusal("migrate", "--schema", schema("routes = 6", "routes = 16")))
                .contains("net.Device.routes holds secrets");
        assertThat(refusal("migrate", "--schema", schema("string mode = 3;", ""), "--move", "Device.mode=pw"))
                .contains("neither seals");

        done("migrate", "--schema", schema("string pw", "repeated string pw"));
        done("rekey", "--key-file", key);

        assertThat(revealed("/devices/a", "pw[0]")).isEqualTo("hunter2");
    }

    @Test
    void aSealedTextStaysAtItsPlaceEvenWithoutItsMark() {
        done("schema", "--no-secret", "net.Device.pw");

        assertThat(refusal("migrate", "--schema", schema("pw = 5 [(revtree.secret) = true]", "pw = 15")))
                .contains("/devices/a pw", "sealed");
    }

    @Test
    void aMigrationThatJoinsAPlainMessageWithASecretOneIsRefused() {
        String routes = "repeated Route routes = 6;";
        String plain = "message Device {";
        done(
                "schema",
                "--schema",
                revtree.file(
                                "net.proto",
                                PROTO.replace(plain, "message Hop { string to = 1; string token = 2; }" + plain)
                                        .replace(routes, routes + " Hop hop = 7;"))
                        .toString());

        assertThat(refusal(
                        "migrate", "--schema", schema(routes, routes + " Route hop = 7;"), "--map", "Device.mode:x=z"))
                .contains("only one of net.Hop.token");
    }

    @Test
    void aRuleFollowsItsFieldAndJudgesTheResult() {
        String moved = schema("string serial_number = 2 [(revtree.unique) = true]", "string serial = 12");
        String move = "Device.serial_number=serial";

        assertThat(refusal("migrate", "--schema", moved, "--move", move, "--map", "Device.serial_number:S1=S2"))
                .contains("unique");
        done("migrate", "--schema", moved, "--move", move);

        assertThat(refusal("set", "/devices/b", "serial=S2")).contains("unique");
    }

    @Test
    void theFilesOfAFolderNeverTakeAMappingBack() throws IOException {
        Path files = folder.resolve("config");
        done("export", "--dir", files.toString(), "--split", "/devices/*");
        done("migrate", "--schema", schema("", ""), "--map", "Device.mode:x=y", "--map", "Device.mode:y=z");

        assertThat(refusal("apply", files.toString())).contains("export the folder again");
        done("export", "--dir", files.toString());
        done("apply", files.toString());

        assertThat(Files.readString(files.resolve("devices/b.yaml"))).contains("mode: z");
        assertThat(done("get", "/devices/b", "--field", "mode").strip()).isEqualTo("z");
    }

    @Test
    @Tag("ci")
    void aFolderOfABranchWithAnotherMappingIsRefused() {
        String files = folder.resolve("config").toString();
        done("branch", "trial");
        done("migrate", "--schema", schema("", ""), "--map", "Device.mode:x=w", "--branch", "trial");
        done("migrate", "--schema", schema("", ""), "--map", "Device.mode:y=z");
        done("export", "--dir", files, "--split", "/devices/*", "--branch", "trial");

        assertThat(refusal("apply", files)).contains("export the folder again");
        done("apply", files, "--branch", "trial");
    }

    @Test
    @Tag("ci")
    void blameWithClearedPartsNeverNamesTheMigration() {
        String nested = PROTO.replace("string mtu = 4;", "Link link = 14;") + "message Link { int32 speed = 1; }";
        done("migrate", "--schema", revtree.file("net.proto", nested).toString(), "--drop", "mtu");
        done("set", "/devices/a", "link.speed=5", "-m", "by hand");
        done(
                "migrate",
                "--schema",
                revtree.file("net.proto", nested.replace("int32", "string")).toString());

        try (KvStore store = KvStores.open("rocksdb:" + revtree.store());
                ConfigRoot root = ConfigRoot.load(store)) {
            assertThat(new RootService(root, false).at(null).blame("/devices/a", false, true))
                    .containsKey("link.speed")
                    .doesNotContainKey("link");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"c", "7"})
    @Tag("ci")
    void anUndoIsRefusedOnlyForItsOwnValueThatDoesNotFit(String id) {
        String device = "/devices/" + id;
        done("mv", "/devices/b", device);
        done("set", device, "mode=w");
        done("set", device, "mtu=9000");
        done("migrate", "--schema", schema("string mtu", "int32 mtu"));

        assertThat(refusal("undo", device, "mtu")).contains("'jumbo'");
        done("undo", device, "mode");

        assertThat(done("get", device)).contains("y", "9000");
    }

    @Test
    @Tag("ci")
    void anUndoAtAPositionIsRefusedIfAnotherValueDoesNotFit() {
        String proto = PROTO.replace("Network {", "Network { repeated Slot slots = 7 [(revtree.child_node) = {}];")
                + "message Slot { string card = 1; string size = 2; }";
        done("schema", "--schema", revtree.file("net.proto", proto).toString());
        done("add", "/slots", "card=x", "size=wide");
        done("set", "/slots/0", "card=y");
        done("set", "/slots/0", "size=2");
        Path converted = revtree.file("net.proto", proto.replace("string size", "int32 size"));
        done("migrate", "--schema", converted.toString());

        assertThat(refusal("undo", "/slots/0", "card")).contains("'wide'");
    }

    @Test
    void theFilesOfAFolderNeverTakeAMoveBack() throws IOException {
        Path files = folder.resolve("config");
        done("export", "--dir", files.toString(), "--split", "/devices/*");
        done(
                "migrate",
                "--schema",
                schema("string mode = 3;", "string old_mode = 13; string mode = 14;"),
                "--move",
                "Device.mode=old_mode");

        assertThat(refusal("apply", files.toString())).contains("export the folder again");
        done("export", "--dir", files.toString());
        done("apply", files.toString());

        assertThat(Files.readAllLines(files.resolve("devices/a.yaml")))
                .contains("old_mode: x")
                .noneMatch(line -> line.startsWith("mode"));
    }
}
