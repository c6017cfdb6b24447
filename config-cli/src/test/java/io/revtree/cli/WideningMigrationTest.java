package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.Keyring;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Migrations to wider types, after which an export has the same data; and numbers in secret free JSON. */
@Tag("ci")
class WideningMigrationTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private String key;

    @BeforeEach
    void makeKey() {
        revtree = new CommandLineRun(folder);
        key = folder.resolve("key").toString();
        Keyring.generate(Path.of(key));
    }

    /** Returns the schema in which x has a type. An exclamation mark makes it secret. */
    private String schema(String type) {
        String full = type.replace("!", "").replaceAll("ListValue|Value|Struct", "google.protobuf.$0");
        String proto = """
                syntax = "proto3";
                package net;
                import "google/protobuf/struct.proto";
                import "revtree/options.proto";
                import "revtree/rules.proto";
                option (revtree.plain_spelling) = true;
                message Net {
                  option (revtree.deep_merge) = true;
                  repeated Dev d = 1 [(revtree.child_node) = {key: "id"}];
                }
                message Dev { string id = 1; %s x = 2 %s; string note = 3; }
                message Port { optional int64 max_bytes = 1 [json_name = "max-bytes"]; optional bool up = 2; map<int32, Port> sub = 3; Mode mode = 4; }
                enum Mode { OFF = 0; FAST = 1; }
                message Ports { Port eth0 = 1; Port eth1 = 2; }
                message Login { string host = 1; optional int32 port = 2; string pw = 3 [(revtree.secret) = true]; }
                message Logins { Login db = 1; }
                message Open { string host = 1 [(revtree.secret) = true]; string pw = 3; }
                """.formatted(full, type.endsWith("!") ? "[(revtree.secret) = true]" : "");
        return revtree.file("net.proto", proto).toString();
    }

    private void load(String type, String value) {
        done("init", "--schema", schema(type), "--root", "net.Net", "--seal-with", key);
        done("import", revtree.file("a.yaml", "{id: a, x: " + value + "}").toString(), "/d/a");
    }

    private String done(String... args) {
        CommandLineRun.Result result = revtree.run(args);
        assertThat(result.code())
                .as("%s: %s%s", result.command(), result.out(), result.err())
                .isZero();
        return result.out();
    }

    private String refusal(String... args) {
        CommandLineRun.Result result = revtree.run(args);
        assertThat(result.code()).as("%s: %s", result.command(), result.out()).isEqualTo(1);
        return result.out() + result.err();
    }

    private void assertHolds(String path, String value) {
        assertThat(JsonParser.parseString(done("export", path, "--reveal", "--key-file", key))
                        .getAsJsonObject()
                        .get("x"))
                .isEqualTo(JsonParser.parseString(value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            optional int32 | optional int64 | 0
            optional int64 | optional double | 5000000000
            optional int64 | Value | 5000000000
            optional bool | Value | false
            optional string | Value | ""
            Port | Value | {"max-bytes": 5000000000, "up": false, "sub": {"0": {}}, "mode": "FAST"}
            Port | Struct | {}
            repeated int32 | Value | [0, 1]
            repeated Value | Value | [null]
            repeated Port | ListValue | [{"up": true}, {}]
            repeated double | repeated Value | [0, 1.5]
            repeated Port | repeated Struct | [{"up": true}, {}]
            map<int32, string> | Struct | {"10": "", "9": "b"}
            map<int32, bool> | map<string, Value> | {"0": false, "10": true, "9": true}
            map<string, Port> | map<string, Value> | {"a": {}}
            Struct | Value | {"a": [null, {}]}
            ListValue | Value | []
            Ports | map<string, Port> | {"eth0": {"up": false}, "eth1": {}}
            Value | repeated int32 | [1, 2]
            string | string! | "hunter2"
            optional int32 | Value! | 918273645
            string! | Value! | "hunter2"
            repeated string! | Value! | ["hunter2", "hunter2", ""]
            map<int32, string>! | map<string, string>! | {"1": "hunter2"}
            map<string, string>! | map<string, Value>! | {"a": "hunter2"}
            Struct! | Value! | {"pin": 918273645, "on": false, "none": null, "zero": 0, "text": "1"}
            Login | Value! | {"host": "h", "port": 918273645, "pw": "hunter2"}
            map<string, Login> | map<string, Value>! | {"a": {"pw": "hunter2"}}
            Logins | map<string, Login> | {"db": {"pw": "hunter2"}}
            """)
    void eachValueStaysEqual(String from, String to, String value) {
        load(from, value);

        String printed = done("migrate", "--schema", schema(to), "--key-file", key);

        assertHolds("/d/a", value);
        assertThat(printed + done("export")).doesNotContain("hunter2", "918273645", "is now called", "may weaken");
        done("show", "main");
        done("verify");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int64 | Value | 9007199254740993 | /d/a
            Value | string | 7 | /d/a
            bytes! | Value! | aHVudGVy | /d/a
            Value! | string! | 7 | /d/a
            Login | Value | {pw: hunter2} | (revtree.secret)
            Logins | map<string, Open> | {db: {pw: hunter2}} | x.db.pw
            """)
    void aValueThatWouldChangeRefusesTheMigration(String from, String to, String value, String words) {
        load(from, value);

        assertThat(refusal("migrate", "--schema", schema(to), "--key-file", key))
                .contains(words)
                .doesNotContain("hunter2");
    }

    @Test
    void secretsOfOtherBranchesAndOfHistoryFollowWithThePrivateKey() {
        load("string!", "one");
        done("branch", "wide");
        done("branch", "old");
        done("add", "/d", "id=b", "x=two");
        done("add", "/d", "id=c", "x=three", "--branch", "old");
        assertThat(refusal("migrate", "--schema", schema("Value!"))).contains("--key-file");
        done("migrate", "--schema", schema("Value!"), "--key-file", key, "--branch", "wide");

        for (String branch : List.of("wide", "old")) {
            assertThat(refusal("merge", branch)).contains("--key-file");
            done("merge", branch, "--key-file", key);
        }
        done("set", "/d/a", "x=4");
        done("restore", "/d/a", "old", "--key-file", key);

        assertHolds("/d/a", "one");
        assertHolds("/d/b", "two");
        assertHolds("/d/c", "three");
    }

    @Test
    void aTextThatWasCopiedFromAnotherNodeIsNotSealedForItsNewOne() {
        load("Login", "{pw: hunter2}");
        done(
                "add",
                "/d",
                "id=b",
                "x.host=" + done("get", "/d/a", "--field", "x.pw").strip());

        done("migrate", "--schema", schema("Value!"), "--key-file", key);

        assertThat(refusal("export", "/d/b", "--reveal", "--key-file", key)).doesNotContain("hunter2");
    }

    @Test
    void sealedNumbersKeepTheirTypeThroughAnExportAMoveAndANewKey() {
        String value = "{pin: 918273645, tls: true, list: [0, 1.5]}";
        load("Value!", value);

        assertThat(done("import", folder.resolve("a.yaml").toString(), "/d/a", "--key-file", key))
                .isEmpty();
        assertThat(done("import", revtree.file("all.json", done("export")).toString()))
                .isEmpty();
        done("mv", "/d/a", "/d/b", "--key-file", key);
        done("rekey", "--key-file", key);

        assertHolds("/d/b", value);
    }

    @Test
    void aProposedWideningAndAProposedExtensionLand() throws IOException {
        load("Login", "{host: h, pw: one}");
        try (ServedStore served = new ServedStore(
                revtree, revtree.file("access.yaml", "{rules: [], protect: [{branch: main, paths: ['/d/a']}]}"))) {
            CommandLineRun reviewer = served.shell("ben", Role.ADMIN);
            revtree = served.shell("anna", Role.ADMIN);
            done("migrate", "--schema", schema("Value!"), "--propose");
            done("add", "/d", "id=b", "x.pw=two");
            land("1", reviewer);
            assertThat(done("export", "--reveal")).contains("\"one\"", "\"two\"");

            String file =
                    revtree.file("a.yaml", "{id: a, role: spine, token: three}").toString();
            assertThat(refusal("import", file, "/d/a", "--extend")).contains("--propose");
            done("import", file, "/d/a", "--extend", "--propose");
            land("2", reviewer);
            assertThat(done("export")).contains("spine").doesNotContain("three");
        }
    }

    private void land(String proposal, CommandLineRun reviewer) {
        String change = reviewer.run("proposals", proposal).out().replaceFirst("(?s).*\nchange (\\w+).*", "$1");
        CommandLineRun.Result approval = reviewer.run("approve", proposal, "--expect", change);
        assertThat(approval.code()).as(approval.err()).isZero();
        done("land", proposal);
    }
}
