package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the schemas that {@code infer --extend} gives for later files. */
@Tag("ci")
class InferExtendTest {
    private static final String HEAD =
            "syntax = 'proto3'; import 'revtree/options.proto'; import 'revtree/rules.proto'; ";

    @TempDir
    private Path folder;

    private InferShell shell;

    @BeforeEach
    void createShell() {
        shell = new InferShell(folder);
    }

    private void file(String name, String text) {
        shell.revtree.file(name, text);
    }

    private void assertNative(String path, String json) {
        assertThat(shell.exported(path)).isEqualTo(JsonParser.parseString(json));
    }

    /** Imports two files in turn, checks that both come out equal, and returns the extension. */
    private Result inTurn(String first, String second) {
        file("in/b.yaml", first);
        shell.adopt("in");
        file("later/in/a.yaml", second);
        Result extended = shell.extend("later/in");
        assertNative("/in/b", first);
        assertNative("/in/a", second);
        return extended;
    }

    @Test
    void newNamesGetNewFieldsAndValuesStayUnderTheirNames() {
        Result extended = inTurn("{mtu: 1500, 站点: faro}", "{role: spine, 角色: x, mtu: 0, 站点: porto}");
        assertThat(extended.out())
                .contains("int32 mtu = 2", "string field = 3", "string role = 4", "string field_2 = 5");
        assertThat(extended.err()).contains("new fields", "/in/* role").doesNotContain("migrate");
    }

    @Test
    void eachTypeWidensNoFurtherThanItMust() {
        Result extended = inTurn(
                "{a: 1, b: 1, c: x, d: [1], e: [1], f: {g: 1}, vlans: {1: x}, users: [{id: 1, up: true}]}",
                "{a: 5000000000, b: 0.5, c: 1, d: [], e: [x], f: null, vlans: {all: z}, users: [{id: x}]}");
        assertThat(extended.out())
                .contains(
                        "int64 a",
                        "double b",
                        ".Value c",
                        "ListValue d",
                        "repeated google.protobuf.Value e",
                        ".Value f",
                        "map<string, string> vlans",
                        "repeated User users");
    }

    @Test
    void aSharedMessageTakesTheValuesOfAllItsPlaces() {
        assertThat(inTurn(
                                "{live: {path: a, port: 1}, ready: {path: b, port: 2}}",
                                "{live: {port: 0.5, wait: 1}, ready: {port: web, wait: long, tries: 3}}")
                        .out())
                .containsOnlyOnce(".Value port")
                .containsOnlyOnce(".Value wait")
                .containsOnlyOnce("int32 tries");
    }

    @Test
    void aSecretStaysSealedInAWiderType() {
        inTurn("{config: {password: hunter2, port: 80}, pin: 86420975}", "{config: ''}");
        assertThat(shell.run("revtree export").out()).doesNotContain("hunter2", "86420975");
    }

    @Test
    void anAddedKeyYieldsItsNameToALaterFile() {
        assertThat(inTurn("{mtu: 1}", "{name: other}").out()).contains("string file_name = 1");
    }

    @Test
    void aFileMayBeAMap() {
        assertThat(inTurn("{'': {type: A}, www: {type: A}}", "{'': {type: MX, ttl: 60}, name: {type: A}}")
                        .out())
                .contains("(revtree.file_content) = true", "int32 ttl");
    }

    @Test
    void namesWithoutValuesAndEmptyCollectionsComeOut() {
        file("in/a.yaml", "ntp::servers:\nvolumes:\n  data:\nallow: []\nlabels: {}\nname: a\n");
        file("in/b.yaml", "{volumes: {data: {driver: local}}, allow: [x], labels: {a: b}, ports: {1: a}}");
        assertThat(shell.adopt("in").err()).contains("maps, whose entries lose their order");
        assertNative("/in/a", "{'ntp::servers': null, volumes: {data: null}, allow: [], labels: {}, name: a}");
        assertNative("/in/b", "{volumes: {data: {driver: local}}, allow: [x], labels: {a: b}, ports: {1: a}}");

        file("in/c.yaml", "'': 1");
        assertThat(shell.attempt("revtree infer --extend in").err()).contains("c.yaml", "into a new container");
        file("in/c.yaml", "{a: 1,\n password:hunter2}");
        assertThat(shell.attempt("revtree infer in").err())
                .contains("c.yaml:2:", "put a space")
                .doesNotContain("hunter2");
    }

    @Test
    void aNewSecretIsMarkedAndOneInAPlainFieldNeedsADecision() {
        file("in/a.yaml", "env: {TZ: UTC}");
        shell.adopt("in");
        file("in/b.yaml", "{env: {DB_PASSWORD: hunter2}, token: hunter2}");

        shell.attempt("revtree infer --extend in").fails(1, "add --secret '/in/* env';");
        assertThat(shell.run("revtree infer --extend in --no-secret '/in/* env'")
                        .out())
                .contains("env = 2;", "token = 3 [(revtree.secret) = true]");
        shell.extend("in --secret '/in/* env'");
        assertThat(shell.run("revtree export").out()).doesNotContain("hunter2");
    }

    @Test
    void tablesGetColumnsAndNewContainersAndTheFirstOptionsCanBeRepeated() {
        file("t.csv", "Device,Port,Zip,Speed,Note,Up,Km\na,1,1234,10,x,true,0.5\n");
        file("in/a.yaml", "{things: {a: 1}, users: [{login: a}]}");
        String arguments = "t.csv in --key /t=device,port --map-at '/in/* things' --key '/in/* users=login'";
        assertThat(shell.adopt(arguments).err()).contains("rows are sorted", "/t=device,port");
        file("t.csv", "device,port,zip,speed,note,Serial number,Up,Km\nb,1,01234,,7,s,yes,\"1,5\"\n");
        file("devices/x.yaml", "mtu: 1");

        assertThat(shell.extend("devices " + arguments).out())
                .contains(
                        "string zip = 3",
                        "int32 speed = 4",
                        "string note = 5",
                        "bool up",
                        "double km",
                        "string serial_number = 8",
                        "Device devices = 3");
        shell.attempt("revtree infer --extend t.csv --key /t=device").fails(1, "cannot change");
        file("t.csv", "c,x,hunter2\nd,y,z\n");
        shell.attempt("revtree infer --extend t.csv").fails(1, "has no heading");
    }

    @Test
    void aHandWrittenSchemaKeepsItsRulesTypesAndUnusableNumbers() {
        String schema = HEAD + """
       package net; import 'port.proto';
       message Net { repeated Site sites = 1 [(revtree.child_node) = {key: 'id'}]; }
       message Site { string id = 1; repeated Host hosts = 2 [(revtree.child_node) = {key: 'id'}]; }
       message Host {
         string id = 1; int32 asn = 2 [(revtree.unique) = true]; uint64 max_bytes = 3; string version = 4; repeated hw.Port ports = 5;
         %s reserved 7 to 9; reserved 'role';
       }
       """;
        file(
                "port.proto",
                "syntax = 'proto2'; package hw; message Port { optional uint32 speed = 1; extensions 2 to 5; }");
        file("net.proto", schema.formatted("string gone = 6;"));
        shell.run("revtree init --schema net.proto --root net.Net");
        file("net.proto", schema.formatted(""));
        shell.run("revtree migrate --schema net.proto");
        file("top.yaml", "sites: [{id: s, city: Faro}]");
        shell.extend("top.yaml --at-path /");
        file(
                "in/a.yaml",
                "{asn: 1, maxBytes: '5', version: 2, pin: 1234, role: x, ports: [{speed: 4000000000, site: {x: 1}}]}");
        file("in/b.yaml", "{asn: 2, version: null, ports: []}");

        assertThat(shell.extend("in --at-path /sites/s/hosts").err())
                .contains("extended.desc")
                .doesNotContain("migrate");
        assertThat(shell.run("revtree schema --all").out())
                .contains(
                        "(revtree.unique) = true",
                        "string pin = 10",
                        "role_2 = 11",
                        "optional Site site = 6",
                        "reserved 7 to 9")
                .doesNotContain("(revtree.plain_spelling)");
        file("t.csv", "_path,speed\n/sites/s/hosts/a,1\n");
        shell.attempt("revtree infer --extend t.csv --at-path /sites").fails(1, "several types");
        file("in/b.yaml", "asn: none");
        shell.attempt("revtree infer --extend in --at-path /sites/s/hosts").fails(1, "would lose its rules");
        shell.attempt("revtree infer --extend in --at-path /sites/s/city").fails(1, "cannot be a new child field");
        shell.attempt("revtree infer --extend in --at-path /racks/r/hosts").fails(1, "only the end of a path");
    }

    @Test
    void aSchemaThatAnEarlierReleaseInferredGetsTheNativeForm() {
        file("net.proto", HEAD + """
       package config;
       message Root { option (revtree.deep_merge) = true; repeated In in = 1 [(revtree.child_node) = {key: 'name'}]; }
       message In { string name = 1; repeated string tags = 2; }
       """);
        shell.run("revtree init --schema net.proto --root config.Root");
        file("in/a.yaml", "max-bytes: 1");
        shell.extend("in");
        assertNative("/in/a", "{max-bytes: 1}");
    }

    @Test
    void aReaderGetsTheSameExtensionFromAServer() throws IOException {
        file("in/a.yaml", "mtu: 1");
        shell.adopt("in");
        file("in/b.yaml", "role: spine");
        String expected = shell.run("revtree infer --extend in").out();
        try (ServedStore served = new ServedStore(shell.revtree, null)) {
            String directory = folder.resolve("in").toString();
            Result result = served.shell("anna", Role.READ).run("infer", "--extend", directory);
            assertThat(result.out()).as("%s", result).isEqualTo(expected);
        }
    }

    @Test
    void aTextThatOnlyLooksSecretIsAskedAboutOnce() {
        file("in/a.yaml", "{token: Ring-1, url: none}");
        shell.adopt("in --no-secret '/in/* token'");
        file("in/b.yaml", "{token: Ring-2, url: 'ftp://anonymous:guest@mirror'}");
        shell.attempt("revtree import in /in --extend").fails(1, "add --secret '/in/* url';");
        shell.run("revtree import in /in --extend --no-secret '/in/* url'");

        assertThat(shell.run("revtree infer --extend in").err()).contains("the stored schema fits");
        file("in/c.yaml", "token: Ring-3");
        assertThat(shell.run("revtree import in /in").err()).doesNotContain("secret");
        shell.extend("in --secret '/in/* token'");
        assertThat(shell.run("revtree export").out()).doesNotContain("Ring");
    }

    @Test
    void numbersKeepAZeroFractionAndAllOf64Bits() {
        file("in/a.yaml", "{version: 1.0, steps: [0.5, 2.0], id: 18446744073709551615}");
        shell.adopt("in");
        assertThat(shell.exported("/in/a"))
                .hasToString("{\"version\":1.0,\"steps\":[0.5,2.0],\"id\":18446744073709551615}");

        file("in/b.yaml", "{version: 2, steps: [auto]}");
        assertThat(shell.extend("in").err()).containsPattern("lose their spelling.*\n  /in/. version");
        assertNative("/in/b", "{version: 2, steps: [auto]}");
    }

    @Test
    void aPlanOfAFileWithANewFieldNamesTheWayOn() {
        file("in/a.yaml", "mtu: 1500");
        shell.adopt("in");
        shell.run("revtree export --dir later/config --split '/in/*'");
        file("later/config/in/b.yaml", "mut: 9000");

        assertThat(shell.attempt("revtree plan later/config").err())
                .containsSubsequence("did you mean mtu", "infer --extend");
    }

    @Test
    void anImportWithoutTheOptionNamesTheValuesThatItChanges() {
        file("in/a.yaml", "{port: '80', n: 1, flag: true, ver: 3.9, sudo: x, logs: [a], ip: 10.0.0.1}");
        shell.adopt("in");
        assertThat(shell.run("revtree import in /in").err()).doesNotContain("type");
        file("in/b.yaml", "{port: 80, n: '2', flag: 'no', ver: 3.10, sudo: null, logs: [], ip: 10.0.0.2}");

        assertThat(shell.run("revtree import in /in").err())
                .containsSubsequence(
                        "flag loses",
                        "logs is left out",
                        "n loses",
                        "port gets",
                        "sudo is left out",
                        "ver ",
                        "--extend")
                .doesNotContain(" ip ");
    }

    @Test
    void aTemplateBesideBoolsTurnsNoneIntoAText() {
        file("in/a.yaml", "{reboot: no, languages: [en, no]}");
        shell.adopt("in");
        file("in/b.yaml", "reboot: '{{ x }}'");
        file("in/c.yaml", "reboot: {now: [on, 'on']}");
        shell.extend("in");

        assertNative("/in/a", "{reboot: false, languages: [en, 'no']}");
        assertNative("/in/c", "{reboot: {now: [true, 'on']}}");
    }

    @Test
    void aTableComesBackWithItsPasswordsAndTellsOfAnEmptiedCell() {
        String table = "host,pw,vlan\nsw1,hunter2,10\n";
        file("t.csv", table);
        shell.adopt("t.csv");
        file("t.csv", "host,vlan\nsw1,\n");

        assertThat(shell.run("revtree import t.csv /t").err()).contains("vlan is empty, and keeps");
        assertThat(shell.run("revtree find '/t/*' --format csv --native").out())
                .startsWith("host,pw,vlan")
                .doesNotContain("hunter2");
        assertThat(shell.run("revtree find '/t/*' --format csv --native --reveal --key-file net.key")
                        .out())
                .isEqualTo(table);
    }

    @Test
    void secretsWithinTextsAreSealedAndOtherLossesAreListed() {
        file(
                "in/a.yaml",
                "#cloud-config\n{conf: 'PrivateKey = hunter2', dsn: 'app:hunter2@tcp(db)/x', args: [--password, hunter2], basic_auth_users: {al: hunter2}, password: '{{ vault }}'}");

        assertThat(shell.adopt("in").err())
                .containsPattern("not kept:\n.*a.yaml")
                .containsPattern("may follow:\n.* password");
        file("b.yaml", "password: !!binary AAAA");
        assertThat(shell.run("revtree import b.yaml /in/b").err()).containsPattern("not kept: .*b.yaml");
        assertThat(shell.run("revtree export /in/a --native").err()).contains("add --reveal");
        assertThat(shell.run("revtree export /in/b --native").err()).isEmpty();
        assertThat(shell.run("revtree export").out()).doesNotContain("hunter2");
    }

    @Test
    void aFolderWarnsAsAnImportDoesAndKeepsTheSchemaOfAnEditor() {
        file("in/a.yaml", "{$schema: s.json, mode: fast, env: {TZ: UTC}}");
        shell.adopt("in");
        shell.run("revtree export --dir later/config --split '/in/*'");
        shell.run("revtree plan later/config --exit-code");
        file("later/config/in/b.yaml", "{mode: false, env: {DB_PASSWORD: hunter2}}");

        for (String command : List.of("plan", "apply")) {
            assertThat(shell.run("revtree " + command + " later/config").err())
                    .contains("mode gets quotes (", "b.yaml:1)", "likely secrets", "DB_PASSWORD");
        }
    }

    @Test
    void aTableOfSettingsIsSealedAndAnAddedApostropheIsNoted() {
        file("t.csv", "setting,value,phone\ndb_password,hunter2,+4912\n");
        shell.adopt("t.csv");

        Result table = shell.run("revtree find '/t/*' --format csv --native");
        assertThat(table.out()).doesNotContain("hunter2");
        assertThat(table.err()).contains("an added '");
    }

    @Test
    void theNativeFormCanBePutBack() throws Exception {
        file("in/a.yaml", "max-bytes: 1");
        shell.adopt("in");
        String json = shell.exported("/in/a").toString();
        try (ServedStore served = new ServedStore(shell.revtree, null)) {
            assertThat(served.put("/in/b", json)).isEqualTo(201);
        }

        assertNative("/in/b", json);
    }

    @Test
    void literalsComeOutWithoutQuotesUnlessSomeFileNeedsThem() {
        String bare = """
        mode: 0644
        sim: 89148000000060671234
        until: 2031-01-31
        version: 3.10
        :order:
        - :day
        labels:
          since: 2024-02-29T10:00:00Z
        mask: 18
        """;
        file("in/a.yaml", bare + "zip: 010\npassword: 0123");
        file("in/b.yaml", "zip: '7'");
        assertThat(shell.adopt("in").err()).containsPattern("in quotes.*\n.* zip\n.* password\n\\S");

        file("later/in/c.yaml", "{mask: 022, mode: '0600'}");
        assertThat(shell.extend("later/in").err()).containsPattern("lose their quotes.*\n.* mode\n\\S");

        assertThat(shell.run("revtree export /in/a --native --format yaml --reveal --key-file net.key")
                        .out())
                .isEqualTo(bare + "zip: \"010\"\npassword: \"0123\"\n");
        assertThat(shell.exported("/in/a").toString()).startsWith("{\"mode\":\"0644\",\"sim\":89148000000060671234,");
        assertThat(shell.run("revtree get /in/a --format yaml").out()).contains("mode: \"0644\"");
        file("later/in/c.yaml", "{mask: 7, mode: '0640'}");
        assertThat(shell.run("revtree infer --extend later/in").err()).contains("the stored schema fits");
        assertThat(shell.run("revtree import later/in /in").err())
                .contains("mode loses its quotes")
                .doesNotContain(" mask ");
    }

    @Test
    void anIntegerThatAStoredDoubleRoundsIsNamed() {
        file("in/a.yaml", "{ratio: 0.5, scale: 1.0, exact: 0.5}");
        shell.adopt("in");
        file("later/in/b.yaml", "{ratio: 112233445566778899, scale: -112233445566778899, exact: 10000000000000000}");

        assertThat(shell.run("revtree import later/in /in").err())
                .contains("ratio loses digits", "scale loses digits")
                .doesNotContain("exact loses");
    }

    @Test
    void aMigrationThatChangesAStoredSpellingIsNamed() {
        file("in/a.yaml", "{ratio: 1.0, count: 1}");
        shell.adopt("in");
        file("later/in/b.yaml", "{ratio: auto, count: auto}");

        assertThat(shell.extend("later/in").err()).containsPattern("1.0 becomes 1.*\n.* ratio\n\\S");
    }

    @Test
    void secretsAreFoundByQualifiedNamesRandomKeysAndPairs() {
        file(
                "in/a.yaml",
                "{password_prod: hunter2, password_db1: hunter2, password_file: /etc/Pw, sort_key: Name, genie_key: hunter2-faa2-4ba2-a551-1afd, es_bearer: hunter2, http_basic_auth: u:hunter2, pairs: [{name: Password, data: hunter2}]}");

        shell.adopt("in");

        assertThat(shell.run("revtree export").out()).doesNotContain("hunter2").contains("/etc/Pw", "Name");
    }

    @Test
    void aTableKeepsItsVersionsAndItsOtherChangesAreNamed() {
        file("t.csv", "id,version,eol\n1,6.0\n2,1.1,x \n");
        assertThat(shell.adopt("t.csv").err()).contains("short rows", "leading and trailing spaces");
        assertThat(shell.run("revtree export").out()).contains("\"6.0\"");

        file("t.csv", "id,version\nA7,1\n");
        assertThat(shell.attempt("revtree import t.csv /t --extend").err())
                .contains("keys whose type cannot change")
                .doesNotContain("short rows", "leading and trailing spaces");
    }

    @Test
    void anEmptyFileIsNamedOnlyIfItClearsANode() {
        file("in/a.yaml", "mtu: 1");
        file("in/b.yaml", "");
        shell.adopt("in");
        file("in/a.yaml", "");
        file("in/c.yaml", "");

        assertThat(shell.run("revtree import in /in").err())
                .contains("the input is empty for /in/a, so", "[empties-node]");
    }

    @Test
    void aFolderOfApplyIsReadWithoutItsManifestAndAppliedAfterwards() {
        file("in/hosts/a.yaml", "vlan: 1");
        file("in/hosts/revtree.yaml", "vlan: 2");
        shell.adopt("in");
        shell.run("revtree export --dir in --split '/hosts/*' --force");
        shell.run("revtree set /hosts/revtree vlan=3");
        file("in/hosts/a.yaml", "{vlan: 1, mtu: 9000}");

        Result extended = shell.extend("in");

        assertThat(extended.out()).contains("int32 mtu").doesNotContain("patterns");
        assertNative("/hosts/a", "{vlan: 1, mtu: 9000}");
        assertNative("/hosts/revtree", "{vlan: 3}");
    }
}
