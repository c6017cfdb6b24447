package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code export --dir}. */
class ExportFolderTest {

    private static final String OLT = "devices/olt-1.yaml";
    private static final String ONU = "devices/onu%2F2.yaml";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private Path config;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
        config = folder.resolve("config");
    }

    private CommandLineRun.Result export(String... options) {
        return revtree.run(Stream.concat(Stream.of("export", "--dir", config.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> found = Files.walk(config)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                files.put(config.relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    @Test
    void theExampleOfTheManualGivesItsFiles() throws IOException {
        List<String> example = Files.readAllLines(Path.of("../docs/guides/files.md")).stream()
                .dropWhile(line -> !line.startsWith("revtree export --dir config "))
                .takeWhile(line -> !line.startsWith("#"))
                .toList();
        revtree.run(Stream.of(ShownCommand.arguments(example.get(0)))
                        .map(word -> word.equals("config") ? config.toString() : word)
                        .toArray(String[]::new))
                .succeeds();
        assertThat(files())
                .containsOnlyKeys(example.stream()
                        .filter(line -> line.startsWith("config/"))
                        .map(line -> line.substring("config/".length()).split(" ", 2)[0])
                        .toList())
                .containsEntry("devices/olt-1/ports/10.yaml", "port_no: 10\nlabel: b\n");
        assertThat(files().get("root.yaml")).contains("adapters:", "notes:").doesNotContain("\ndevices:");
        assertThat(files().get(OLT)).contains("vlan: 5").doesNotContain("ports");
    }

    @Test
    void patternsMayNameKeysAndSingleChildrenAndSkipLevels() throws IOException {
        export(
                        "--split",
                        "/health",
                        "--split",
                        "/devices/*/ports/2",
                        "--split",
                        "/devices/none",
                        "--format",
                        "json",
                        "--name",
                        "lab")
                .prints("2 files written, 0 removed, 0 unchanged");
        revtree.run("add", "/devices/onu%2F2/ports", "port_no=2").commit();
        export().prints("1 file written, 0 removed, 2 unchanged");
        assertThat(files())
                .containsOnlyKeys(
                        "revtree.yaml", "health.json", "devices/olt-1/ports/2.json", "devices/onu%2F2/ports/2.json");
        assertThat(files().get("revtree.yaml")).contains("name: lab\n");
    }

    @Test
    void exportingAgainTouchesOnlyFilesWhoseContentDiffers() throws IOException {
        export("--split", "/devices/*", "--split", "/adapters/*").succeeds();
        Files.writeString(config.resolve(OLT), """
                vlan: 5 # agreed with Faro
                kind: OLT
                labels: {site: Faro}
                ports: [{port_no: 10, label: b}, {port_no: 2}, {port_no: 1, label: a}]
                """);
        Files.writeString(config.resolve(ONU), "# mine\r\nkind: ONU\r\nparent_id: olt-1\r\n");
        Files.writeString(config.resolve("revtree.yaml"), files().get("revtree.yaml") + "# ours\n");
        revtree.file("config/README.md", "hello");
        Map<String, String> before = files();
        revtree.run("set", "/", "name=uncovered").commit();
        export().prints("0 files written, 0 removed, 3 unchanged");
        assertThat(files()).isEqualTo(before);

        revtree.run("rm", "/adapters/xgs").commit();
        String commit = revtree.run("set", "/devices/onu%2F2", "vlan=7").commit();
        export().prints("1 file written, 1 removed, 1 unchanged");
        assertThat(files())
                .containsOnlyKeys("revtree.yaml", "README.md", OLT, ONU)
                .containsEntry(OLT, before.get(OLT));
        assertThat(files().get(ONU)).isEqualTo(before.get(ONU) + "vlan: 7\r\n");
        assertThat(files().get("revtree.yaml")).contains(commit).endsWith("# ours\n");
        assertThat(config.resolve("adapters")).doesNotExist();
    }

    @Test
    void anEditThatWasAlsoMadeInTheTreeMovesTheExportedCommit() throws IOException {
        export("--split", "/devices/*").succeeds();
        Files.writeString(
                config.resolve(OLT), Files.readString(config.resolve(OLT)).replace("vlan: 5", "vlan: 6"));
        String commit = revtree.run("set", "/devices/olt-1", "vlan=6").commit();
        export().prints("0 files written, 0 removed, 2 unchanged");
        assertThat(files().get("revtree.yaml")).contains(commit);
    }

    @Test
    void editsThatWereNotAppliedAreOnlyOverwrittenByForce() throws IOException {
        export("--split", "/devices/*").succeeds();
        Map<String, String> exported = files();
        Files.writeString(
                config.resolve(OLT), Files.readString(config.resolve(OLT)).replace("vlan: 5", "vlan: 6"));
        revtree.file("config/devices/new.yaml", "{}");
        Map<String, String> edited = files();
        export().fails(1, "edits that were not applied", OLT, "devices/new.yaml", "--force");
        export("--split", "/adapters/*").fails(1, "edits that were not applied");
        assertThat(files()).isEqualTo(edited);
        revtree.file("config/" + ONU, "vlan: [");
        assertThat(export().err()).contains(ONU + ":1:", "--force");
        CommandLineRun.Result forced = export("--force");
        assertThat(forced.code()).isZero();
        assertThat(forced.out().lines()).containsExactly("2 files written, 1 removed, 0 unchanged");
        assertThat(forced.err())
                .contains("devices/new.yaml is deleted, since the tree has no node for it")
                .hasLineCount(1);
        assertThat(files()).isEqualTo(exported);
    }

    @Test
    void anExportAfterAnApplyLeavesGitCleanAndTakesLaterHotfixes() throws IOException {
        export("--split", "/devices/*").succeeds();
        Files.writeString(
                config.resolve(OLT), Files.readString(config.resolve(OLT)).replace("vlan: 5", "vlan: 6"));
        assertThat(revtree.run("apply", config.toString()).code()).isZero();
        Map<String, String> applied = files();
        export().succeeds();
        assertThat(files()).isEqualTo(applied);
        for (String hotfix : List.of("7", "8")) {
            revtree.run("set", "/devices/olt-1", "vlan=" + hotfix).commit();
            export().prints("1 file written, 0 removed, 1 unchanged");
            assertThat(files().get(OLT)).contains("vlan: " + hotfix);
        }
    }

    @Test
    void theNodesOfAPatternThatIsAddedByHandAreNotRemovedButExported() throws IOException {
        export("--split", "/devices/*").succeeds();
        Path manifest = config.resolve("revtree.yaml");
        Files.writeString(
                manifest, Files.readString(manifest).replace("\npatterns:\n", "\npatterns:\n- /adapters/*\n"));
        assertThat(revtree.run("plan", config.toString(), "--prune", "--allow-empty", "--exit-code")
                        .code())
                .isZero();
        export().prints("1 file written, 0 removed, 2 unchanged");
        assertThat(manifest).content().contains("exported_patterns:\n- /adapters/*\n");
    }

    @Test
    void aReaderAtAServerExportsAgain() throws IOException {
        try (ServedTree served = new ServedTree(folder.resolve("served"), "main")) {
            revtree = served.client().with("REVTREE_TOKEN", served.reader());
            assertThat(export("--split", "/devices/*").err()).contains("cannot be kept: rita has the role read");
            served.client().run("set", "/devices/olt-1", "vlan=6").commit();
            assertThat(export().out()).isEqualToIgnoringNewLines("1 file written, 0 removed, 1 unchanged");
            Map<String, String> exported = files();
            served.client().run("set", "/", "name=uncovered").commit();
            export().prints("0 files written, 0 removed, 2 unchanged");
            assertThat(files()).isEqualTo(exported);
        }
    }

    @Test
    void secretsStaySealedAndAnOlderStateCanBeExportedOverThem() throws IOException {
        export("--split", "/devices/*").succeeds();
        Path key = folder.resolve("tree.key");
        Keyring.generate(key);
        revtree.run("schema", "--secret", "access.Device.snmp_community", "--seal-with", key.toString());
        revtree.run("set", "/devices/olt-1", "snmp_community=hunter2");
        export().prints("1 file written, 0 removed, 1 unchanged");
        assertThat(files().get(OLT)).contains("revtree:sealed:").doesNotContain("hunter2");
        assertThat(revtree.run("plan", config.toString(), "--exit-code").code()).isZero();
        export("--at", "main~2").prints("1 file written, 0 removed, 1 unchanged");
        assertThat(files().get(OLT)).doesNotContain("snmp_community");
    }

    @Test
    void otherPatternsDivideTheFolderAnew() throws IOException {
        export("--split", "/devices/*", "--split", "/devices/*/ports/*").succeeds();
        export("--split", "/devices/*").prints("1 file written, 3 removed, 1 unchanged");
        assertThat(files()).containsOnlyKeys("revtree.yaml", OLT, ONU);
    }

    @Test
    void foreignFilesAndLinksStopAnExportBeforeItWrites() throws IOException {
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        revtree.file("config/compose.yaml", "{}");
        Files.createSymbolicLink(config.resolve("devices"), elsewhere);
        assertThat(export("--split", "/devices/*", "--force").err())
                .contains("compose.yaml: the file matches no pattern", "devices: links", "nothing was exported");
        assertThat(files()).containsOnlyKeys("compose.yaml");
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void wrongArgumentsAreExplained() {
        export().fails(2, "--split");
        export("--split", "/", "--reveal").fails(2, "--reveal");
        export("--split", "/", "/devices").fails(2, "instead of a PATH");
        export("--split", "/", "--name", "a b").fails(2, "--name");
        export("--split", "/devices/**").fails(1, "/devices/**", "* only for a key");
        export("--split", "/notes/*").fails(1, "have no keys");
        export("--split", "/devices").fails(1, "/devices/*");
        revtree.run("export", "--split", "/").fails(2, "--dir");
        assertThat(config).doesNotExist();
    }

    @Test
    void aDeletedFileOnlyComesBackByForce() throws IOException {
        export("--split", "/devices/*").succeeds();
        Files.delete(config.resolve(OLT));
        export().fails(1, "the deleted files of /devices/olt-1", "--prune", "--force");
        export("--force").prints("1 file written, 0 removed, 1 unchanged");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "UTF-16LE,false"})
    void aHotfixChangesOnlyItsValueAndBecomesTheBase(Charset charset, boolean hasMark) throws IOException {
        export("--split", "/devices/*").succeeds();
        String text = (hasMark ? "\ufeff" : "") + "# 😀\r\nparentId: 'olt-1' # uplink\r\n\r\nkind: ONU # why\r\n";
        Files.writeString(config.resolve(ONU), text, charset);
        for (String kind : List.of("OLT", "ONU")) {
            revtree.run("set", "/devices/onu%2F2", "kind=" + kind).commit();

            assertThat(export().err()).isEmpty();

            assertThat(config.resolve(ONU))
                    .hasBinaryContent(text.replace("ONU", kind).getBytes(charset));
            assertThat(revtree.run("plan", config.toString(), "--exact", "--exit-code")
                            .code())
                    .isZero();
        }
    }

    @Test
    void theFilesThatLoseCommentsAreNamed() throws IOException {
        revtree.file("config/" + OLT, "# head\nvlan: [ # broken\n");
        revtree.file("config/" + ONU, "kind: ONU # stays\nlabels: {a: ' # not a comment'}\n");
        assertThat(export("--split", "/devices/*", "--force").err())
                .contains(OLT + " has lost comments")
                .hasLineCount(1);
        assertThat(files().get(OLT)).startsWith("# head\nid: olt-1\n");

        revtree.file("config/" + ONU, "kind: ONU # stays\nlabels:\n  a: b # goes\n  c: d\n");
        assertThat(export("--force").err()).contains(ONU + " has lost comments").hasLineCount(1);
    }

    @Test
    @Tag("ci")
    void sealingAndRekeyingKeepCommentsButNoPlainSecretInAnAnchor() throws IOException {
        String key = folder.resolve("tree.key").toString();
        Keyring.generate(Path.of(key));
        revtree.run("schema", "--secret", "access.Device.snmp_community", "--seal-with", key);
        revtree.run("set", "/devices/onu%2F2", "snmp_community=hunter2");
        revtree.file("config/" + ONU, "x-a: &a hunter2\nsnmp_community: *a # why\nparent_id: olt-1\nkind: ONU\n");
        String sealed = "snmp_community: revtree:sealed:\\S+ # why\nparent_id: olt-1\nkind: ONU\n";

        export("--split", "/devices/*", "--force").succeeds();
        String before = files().get(ONU);
        assertThat(before).matches(sealed);

        revtree.run("rekey", "--key-file", key);
        export().succeeds();
        assertThat(files().get(ONU)).matches(sealed).isNotEqualTo(before);
    }

    @Test
    void aRewrittenFileKeepsItsHead() throws IOException {
        String head = "# first\n\n--- # second\n  # owner: team x\n$schema: \"a.json\"\n";
        revtree.file(
                "config/" + OLT,
                head
                        + "labels:\n  site: |-\n    Faro\nmodel: a\n    # would join Faro\nkind: OLT\nvlan: 5\nports: []\n");
        revtree.file("config/devices/onu%2F2.json", "{\"vlan\"\n: 1, \"$schema\": \"b.json\"}");
        assertThat(export("--split", "/devices/*", "--force").err()).contains(OLT + " has lost comments");
        assertThat(files().get(OLT)).startsWith(head + "id: olt-1\n");
        assertThat(files().get("devices/onu%2F2.json")).startsWith("{\n  \"$schema\": \"b.json\",\n  \"id\"");
        export().prints("0 files written, 0 removed, 2 unchanged");
    }

    @Test
    void theFilesOfAPatternThatTheSchemaHasLostAreReplacedByForce() throws IOException {
        revtree.file("config/revtree.yaml", "name: config\npatterns: [/, '/boxes/*']\n");
        revtree.file("config/root.yaml", "{}");
        revtree.file("config/boxes/olt-1.yaml", "{}");
        assertThat(export("--split", "/devices/*").err()).contains("--force");
        export("--split", "/devices/*", "--force").prints("2 files written, 2 removed, 0 unchanged");
        assertThat(files()).containsOnlyKeys("revtree.yaml", OLT, ONU);
    }
}
