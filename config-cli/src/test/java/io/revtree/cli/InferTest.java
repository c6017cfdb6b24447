package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the way from files without a schema to a tree, and runs docs/guides/existing-files.md. */
class InferTest {
    @TempDir
    private Path folder;

    private InferShell shell;
    private CommandLineRun revtree;

    @BeforeEach
    void createShell() {
        shell = new InferShell(folder);
        revtree = shell.revtree;
    }

    private static List<String> listed(Result result, String heading) {
        return result.err()
                .lines()
                .dropWhile(line -> !line.startsWith("revtree: " + heading))
                .skip(1)
                .takeWhile(line -> line.startsWith(" "))
                .map(line -> line.replace("/in/*", "").strip())
                .toList();
    }

    @Test
    void theGuideLeadsFromFilesToATree() throws IOException {
        String leaf = """
                mtu: 0
                shutDown: false
                asn: 9007199254740993
                password: hunter2
                console-ports:
                - name: con0
                vlans:
                  10: users
                ports:
                  "80": web
                  "443": tls
                """;
        revtree.file("devices/leaf1.yml", leaf);
        revtree.file(
                "links.csv", "Type,Node,Node Interface,IP\nleaf,a,e1,x\nleaf,a,e2,y\nspine,b,e1,z\nspine,c,e1,w\n");
        revtree.file("defaults.yaml", "mtu: 1500");
        revtree.file("groups/web.yaml", "port: 80");
        revtree.file("hosts/a.yaml", "groups: [europe, web]");
        List<Result> results = (Files.readString(Path.of("../docs/guides/existing-files.md"))
                        + Files.readString(Path.of("../docs/reference/inference.md")))
                .lines()
                .filter(line -> line.matches("(\\$ )?revtree [a-z].*"))
                .map(shell::run)
                .toList();

        assertThat(results.get(5).out().lines())
                .containsExactlyInAnyOrderElementsOf(leaf.lines().toList());
        assertThat(shell.run("revtree get /links/a,e2").out()).contains("\"ip\": \"y\"");
        assertThat(shell.run("revtree get /devices/leaf1").out())
                .contains("console_ports", "\"9007199254740993\"", "revtree:sealed:");
        assertThat(shell.run("revtree import devices /devices --key-file net.key")
                        .out())
                .isEmpty();
        assertThat(shell.run("revtree schema").out()).contains("option (revtree.plain_spelling) = true;");
        new CommandLineRun(folder.resolve("other"))
                .run("init", "--schema", folder.resolve("net.proto").toString(), "--root", "config.Root")
                .fails(1, "--seal-with");
    }

    @Test
    void theGuideShowsTheComparisonAndALaterFile() throws IOException {
        revtree.file("devices/leaf1.yaml", "mtu: 1500\npassword: hunter2\nconsole-ports: [con0]\n");
        revtree.file("devices/leaf2.yaml", "mtu: 9000\n");
        shell.adopt("devices");
        revtree.file("devices/leaf2.yaml", "mtu: 9000\nntp: ntp.example\n");

        for (String heading : List.of("## 4. Compare", "## Later files")) {
            ShownSession.Step step = ShownSession.below("guides/existing-files.md", heading)
                    .steps()
                    .get(0);
            Result result = shell.run(step.command());
            assertThat(step.matches(result)).as("%s", result).isTrue();
        }
    }

    @Test
    void theSchemaHasMapsMergeKeysSharedMessagesAndSmallValues() {
        revtree.file("in/a.yaml", """
                livenessProbe: &probe {path: /, port: 80}
                readinessProbe: {<<: *probe, port: 81}
                rbac: {enabled: true}
                ingress: {enabled: false}
                labels: {app: web}
                annotations: {a: b, port: 1}
                users: {anna: {uid: 1}, ben: {uid: 2}}
                policies: [{name: a, vlan: 1}, {name: b, vlan: all}]
                addresses: [{name: a}, {name: a}]
                height: 1
                """);
        revtree.file("in/b.json", "{\"height\": 1.5}");
        assertThat(shell.run("revtree infer in").out())
                .contains(
                        "  Probe livenessProbe",
                        "  Probe readinessProbe",
                        "Rbac rbac",
                        "Ingress ingress",
                        "map<string, string> labels",
                        "Value> annotations",
                        "map<string, User> users",
                        "repeated Policy policies = 9 [(revtree.merge_key) = \"name\"];",
                        "repeated Address addresses = 10;",
                        "google.protobuf.Value vlan",
                        "optional double height",
                        "plain_spelling");
    }

    @Test
    void likelySecretsAreSealedAndNeverPrinted() {
        revtree.file("in/a.yaml", """
                adminPassword: hunter2
                pin: 86420975
                env: {DB_PASSWORD: hunter2, MODE: plain}
                vars: [{name: API_TOKEN, value: hunter2}]
                passwords: {1: hunter2}
                mixed: [text, {token: hunter2}]
                url: postgres://app:hunter2@db/app
                tacacs: {key: hunter2}
                snmp: {community: hunter2}
                envRenderSecret: {A: hunter2}
                environment: [DB_PASSWORD=hunter2]
                base: &shared hunter2
                bindpw: *shared
                bypass: none
                bgp: {community: all}
                password_type: md5
                secretName: tls
                existingSecret: tls
                hide_passwords: true
                tolerations: [{key: gpu, operator: Exists}]
                """);
        Result inferred = shell.adopt("in");
        assertThat(listed(inferred, "likely secrets"))
                .map(line -> line.substring(0, line.indexOf(": ")))
                .containsExactly(
                        "adminPassword",
                        "pin",
                        "env.DB_PASSWORD",
                        "vars[*].value",
                        "passwords",
                        "mixed",
                        "url",
                        "tacacs.key",
                        "snmp.community",
                        "envRenderSecret.A",
                        "environment",
                        "base",
                        "bindpw");
        assertThat(inferred.out() + inferred.err() + shell.run("revtree export").out())
                .doesNotContain("hunter2", "86420975");
    }

    @Test
    void oneYesDoesNotTurnTheBoolsOfOtherFilesIntoTexts() {
        revtree.file("in/a.yaml", "{up: yes, country: NO}");
        revtree.file("in/b.yaml", "{up: false}");

        shell.adopt("in");

        assertThat(shell.run("revtree export").out()).contains("\"up\": true", "\"up\": false", "\"NO\"");
    }

    @Test
    void everyDifferenceOfAnExportIsListed() {
        revtree.file(
                "in/a.yaml",
                "{mode: 010, up: yes, ratio: 1.10, wait: [60.0, 1], mtu: 1, tags: [a], note: a, day: 2024-01-31, zip: 010, free: [[010]]}");
        revtree.file("in/b.yaml", "{mode: null, mtu: null, tags: [], note: ~, zip: x, extra: {}}");
        Result inferred = shell.run("revtree infer in");
        assertThat(listed(inferred, "keys that are added")).containsExactly("name");
        assertThat(listed(inferred, "nulls and empty")).containsExactly("mode");
        assertThat(listed(inferred, "values that become texts")).containsExactly("zip");
        assertThat(listed(inferred, "yes, no")).containsExactly("up");
        assertThat(listed(inferred, "numbers that lose")).containsExactly("ratio", "wait[*]");
        assertThat(listed(inferred, "free JSON that import refuses")).containsExactly("free[*]");
        assertThat(inferred.out()).contains("Value mtu", "ListValue tags", "Value note", "Struct extra", "string day");
    }

    @Test
    @Tag("ci")
    void subdirectoriesSingleFilesAndTablesBecomeChildrenOfTheRoot() {
        revtree.file("in/README.md", "text");
        revtree.file("in/.git/x.json", "{");
        revtree.file("in/a/hosts/100% a,b.yml", "name: other");
        revtree.file("in/b/hosts/empty.yml", "---\n# nothing\n");
        revtree.file(
                "in/racks.csv",
                "Racks\nPassword;ID;Serial No.;bgp.asn;Höhe;up;v;v.x\np;0;007;4200000000;1.5;TRUE;1.10;\nq;2;8;;2;false;2;\n");
        revtree.file("in/events.csv", "a,b\n1,x\n1,x\n");
        revtree.file("values.yaml", "replicas: 0");
        revtree.file("steps.yaml", "[{run: b}, {run: a}]");
        assertThat(shell.adopt("in values.yaml steps.yaml").out())
                .contains("racks = 4 [(revtree.child_node) = {key: \"id\"}]");
        assertThat(JsonParser.parseString(
                        shell.run("revtree export --reveal --key-file net.key").out()))
                .isEqualTo(JsonParser.parseString("""
                {hosts: [{file_name: '100% a,b', name: other}], b_hosts: [{name: empty}], events: [{a: 1, b: x}, {a: 1, b: x}],
                 racks: [{Password: p, ID: 0, 'Serial No.': '007', bgp: {asn: 4200000000}, Höhe: 1.5, up: true, v: '1.10'},
                         {Password: q, ID: 2, 'Serial No.': '8', Höhe: 2, up: false, v: '2'}],
                 values: {replicas: 0}, steps: [{run: b}, {run: a}]}
                """));
    }

    @Test
    void allErrorsAreToldWithoutValues() {
        revtree.file("in/a.yaml", "a: 1");
        revtree.file("in/a.yml", "a: 1");
        revtree.file("in/b.yml", "a: 1\npassword: *hunter2");
        revtree.file("in/c.yml", "a: 1\n---\nhunter2");
        revtree.file("in/d.yml", "- !secret hunter2");
        revtree.file("in/e.json", "{\"password\": hunter2}");
        revtree.file("in/f.yml", "a: " + "[".repeat(40) + "]".repeat(40));
        revtree.file("in/g.yml", "{password:hunter2}");
        Result result =
                revtree.withConstantProgress().run("infer", folder.resolve("in").toString());
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .contains(
                        "8 files read",
                        "same key as a.yaml",
                        "b.yml:2:",
                        "c.yml:3:1: it is a single value",
                        "d.yml:1:",
                        "e.json:1:",
                        "deeper",
                        "7 errors")
                .doesNotContain("hunter2");
        revtree.run("infer", folder.resolve("none").toString()).fails(1, "does not exist");
        revtree.run("infer", revtree.file("t.csv", "a,a\n1,2\n").toString()).fails(1, "t.csv: columns 1 and 2");
    }
}
