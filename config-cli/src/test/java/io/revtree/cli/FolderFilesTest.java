package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Schema;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.examples.access.Network;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.folder.FolderFiles;
import io.revtree.service.folder.FolderTexts;
import io.revtree.service.text.InputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the reading of folders that people have written. */
class FolderFilesTest {

    private static final Schema SCHEMA = Schema.builder(Network.getDescriptor())
            .secret("access.Device.snmp_community")
            .build();
    private static final JsonCodec CODEC = new JsonCodec(Network.getDescriptor());

    @TempDir
    private Path folder;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Duration progressInterval = Duration.ofHours(1);

    @BeforeEach
    void writeManifest() throws IOException {
        patterns("/devices/*");
    }

    private void patterns(String patterns) throws IOException {
        write("revtree.yaml", "name: lab\npatterns: [" + patterns + "]\n");
    }

    private void write(String name, String text) throws IOException {
        write(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private void write(String name, byte[] bytes) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.write(folder.resolve(name), bytes);
    }

    private Terminal terminal() {
        return new Terminal(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), err, Map.of(), progressInterval, false);
    }

    private FolderFiles read() {
        return FolderFiles.read(folder, SCHEMA, ProgressPrinter.ofFolders(terminal()));
    }

    private List<String> nodes() {
        return read().nodes().entrySet().stream()
                .map(node -> node.getKey() + " " + CODEC.line(node.getValue()).replace("\"", ""))
                .toList();
    }

    private List<String> printed() {
        List<String> lines = err.toString(StandardCharsets.UTF_8)
                .replace(folder + "/", "")
                .lines()
                .toList();
        err.reset();
        return lines;
    }

    private void assertErrors(String... beginnings) {
        assertThatThrownBy(this::read)
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith(folder + " has " + beginnings.length + " error");
        assertThat(printed())
                .zipSatisfy(
                        List.of(beginnings),
                        (line, beginning) -> assertThat(line).startsWith(beginning));
    }

    @Test
    void aFileMayLeaveOutItsKeyOrAPartOfIt() throws IOException {
        patterns("/, /health, /devices/*, /devices/*/ports/*, /logical_devices/l/ports/*");
        write("root.yaml", "name: lab\nlogical_devices: [{id: l}]");
        write("health.yaml", "{}");
        write("devices/Berlin.yaml", "vlan: 5");
        write("devices/Berlin/ports/7.yml", "label: a");
        write("logical_devices/l/ports/a%2Fb,3.json", "{\"$schema\": \"x\", \"portNo\": 3}");
        assertThat(nodes())
                .containsExactly(
                        "/devices/Berlin {id:Berlin,vlan:5}",
                        "/devices/Berlin/ports/7 {port_no:7,label:a}",
                        "/health {}",
                        "/logical_devices/l/ports/a%2Fb,3 {device_id:a/b,port_no:3}",
                        "/ {name:lab,logical_devices:[{id:l}]}");
    }

    @Test
    void filesAreReadAsPeopleSaveThem() throws IOException {
        write("devices/a.YAML", "\ufeff# mine\r\n---\r\nvlan: 1 # one\r\n");
        write("devices/b.json", "{\"vlan\": 2}\r\n".getBytes(StandardCharsets.UTF_16));
        Files.writeString(Path.of(URI.create(folder.toUri() + "devices/Mu%CC%88nchen.yaml")), "id: München");
        assertThat(nodes())
                .containsExactly(
                        "/devices/München {id:München}", "/devices/a {id:a,vlan:1}", "/devices/b {id:b,vlan:2}");
    }

    @Test
    void documentationAndLitterAreIgnored() throws IOException {
        for (String name : List.of(
                "Makefile",
                ".git/config.json",
                ".gitlab-ci.yml",
                "devices/README.md",
                "devices/a.yaml~",
                "devices/#a.yaml#",
                "devices/.a.yaml.swp",
                "devices/a.yaml.orig",
                "devices/Thumbs.db",
                "img/a.png")) {
            write(name, "\0");
        }
        Files.createSymbolicLink(folder.resolve("devices/.#a.yaml"), Path.of("anna@host.1"));
        write("devices/a.yaml", "{}");
        assertThat(nodes()).containsExactly("/devices/a {id:a}");
    }

    @Test
    void allErrorsOfAllFilesAreToldWithTheirLines() throws IOException {
        patterns("/devices/*, /devices/*/ports/1");
        write("adapters/x.yaml", "{}");
        write("devices/a.yaml", "vlan: 1\nid: b\nports:\n- port_no: 2\n- port_no: 1");
        write("devices/a/ports/one.yaml", "{}");
        write("devices/b.json", "{}");
        write("devices/b.yaml", "{}");
        write("devices/c.yaml", "vlan: 1\nvlam: 2");
        write("devices/d.yaml", "\nid: Köln".getBytes(StandardCharsets.ISO_8859_1));
        write("devices/e.yaml", "ports:\n- port_no: 2\n- port_no: 2");
        write("devices/f.yaml.txt", "{}");
        write("devices/g%.yaml", "{}");
        write("devices/h.yaml", "");
        Files.createSymbolicLink(folder.resolve("devices/i.yaml"), Path.of("b.yaml"));
        assertErrors(
                "adapters/x.yaml: the file matches no pattern",
                "devices/a.yaml:2:5: the key is 'b', but the name of the file says 'a'",
                "devices/a.yaml:5:3: /devices/a/ports/1 has a file of its own; move it to devices/a/ports/1.yaml",
                "devices/a/ports/one.yaml: the name 'one' is not a key of ports",
                "devices/b.yaml: devices/b.json is the file of /devices/b too",
                "devices/c.yaml:2:",
                "devices/d.yaml:2:6: not UTF-8",
                "devices/e.yaml:3:3: $.ports[1]: has the same port_no",
                "devices/f.yaml.txt: the file of a node ends in .yaml",
                "devices/g%.yaml: a % in a name",
                "devices/h.yaml:1:1: it is empty",
                "devices/i.yaml: links and special files are not followed");
    }

    @Test
    void aPlainSecretIsRefusedAndNeverQuoted() throws IOException {
        patterns("/");
        write("root.yaml", "devices:\n- id: a\n  snmp_community: hunter2");
        assertErrors(
                "root.yaml:3:19: devices[0].snmp_community is a secret in plain text; replace it with the text that revtree seal");
        for (String slip :
                List.of("snmp_community: *hunter2", "snmp_community: [hunter2]", "snmp_comunity hunter2: x")) {
            write("root.yaml", "devices:\n- " + slip);
            assertThatThrownBy(this::read).isInstanceOf(InputException.class);
            assertThat(printed())
                    .singleElement()
                    .asString()
                    .startsWith("root.yaml:2:")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void theManifestIsChecked() throws IOException {
        write("revtree.yaml", "name: a b\npaterns: [/]\ncommit: main");
        assertErrors(
                "revtree.yaml:1: the folder needs a list of patterns",
                "revtree.yaml:1: the name of a folder has",
                "revtree.yaml:2: there is no key 'paterns'",
                "revtree.yaml:3: the commit is not a whole id");
        patterns("/notes/*");
        assertErrors("revtree.yaml: /notes/*: the children of notes have no keys");
    }

    @Test
    void theFirstThousandErrorsAreShown() {
        Map<String, String> texts = new HashMap<>(Map.of("revtree.yaml", "{name: a, patterns: [/]}"));
        for (int i = 0; i < 1_002; i++) {
            texts.put("\u001b[2J" + i + ".yaml", "{}");
        }
        assertThatThrownBy(
                        () -> FolderFiles.of(FolderTexts.of("f", texts), SCHEMA, ProgressPrinter.ofFolders(terminal())))
                .hasMessage("f has 1002 errors, of which the first 1000 are shown");
        assertThat(printed()).hasSize(1_000).noneMatch(line -> line.contains("\u001b"));
    }

    @Test
    void aValueLeadsBackToItsLine() throws IOException {
        write("devices/a.yaml", "vlan: 1\nports:\n- port_no: 2\n  label: x");
        FolderFiles files = read();
        assertThat(files.locate("/devices/a/ports/2", "label")).hasToString(folder + "/devices/a.yaml:4:10");
        assertThat(files.fileOf("/devices/a/ports/9")).isEqualTo(folder + "/devices/a.yaml");
        assertThat(files.locate("/devices/b", "vlan")).isNull();
    }

    @Test
    void aLongRunShowsProgress() throws IOException {
        write("devices/a.yaml", "{}");
        progressInterval = Duration.ZERO;
        read();
        assertThat(printed()).contains("revtree: 2 files read", "revtree: 1 file of 1 checked");
    }

    @Test
    void aMistypedNameIsRefusedWhereverAPatternExpectsFiles() throws IOException {
        patterns("/health, /devices/*/ports/*");
        write("devices/a/ports/1.yam", "{}");
        write("devices/b/ports/01.yml", "{}");
        write("devices/c/ports/1", "{}");
        write("health.ymal", "{}");
        assertErrors(
                "devices/a/ports/1.yam: the file of a node ends in",
                "devices/b/ports/01.yml: the name '01' is not a key of ports; rename it to 1.yml",
                "devices/c/ports/1: the file of a node ends in",
                "health.ymal: the file of a node ends in");
    }
}
