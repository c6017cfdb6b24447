package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import io.revtree.server.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the import of a directory into a tree with a hand-written schema. */
class DirectoryImportTest {
    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private String directory;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
        directory = folder.resolve("in").toString();
    }

    @Test
    void oneCommitReplacesOnlyTheNodesThatHaveAFile() {
        revtree.file("in/olt-1.yaml", "vlan: 6");
        revtree.file("in/onu%2F3.json", "{\"id\": \"onu/3\"}");
        revtree.file("in/.hidden.yaml", "{");
        String before = revtree.run("export").out();
        assertThat(revtree.run("import", directory, "/devices").err()).contains("[removes-nodes]", "[keeps-nodes]");

        assertThat(revtree.run("export", "--at", "main~1").out()).isEqualTo(before);
        revtree.run("export", "/devices/olt-1", "--format", "yaml").prints("id: olt-1", "vlan: 6");
        revtree.run("ls", "/devices").prints("olt-1", "onu%2F2", "onu%2F3");
        revtree.file("in/old/x.yaml", "{");
        Result again = revtree.withConstantProgress().run("import", directory, "/devices");
        assertThat(again.code()).isZero();
        assertThat(again.out()).isEmpty();
        assertThat(again.err()).contains("2 files read so far", "skipped");
    }

    @Test
    void subdirectoriesAreImportedIntoTheContainersOfTheRootTogetherOrNotAtAll() {
        String before = revtree.run("export").out();
        revtree.file("in/README", "");
        revtree.file("in/devices/olt-9.yaml", "vlan: 9");
        revtree.file("in/logical-devices/l9.yaml", "colour: red");
        assertThat(revtree.run("import", directory).err()).contains("l9.yaml:1:", "nothing was committed");
        assertThat(revtree.run("export").out()).isEqualTo(before);

        revtree.file("in/sites/faro.yaml", "racks: 2");
        Result extended = revtree.run("import", directory, "--extend");

        assertThat(extended.code()).as(extended.err()).isZero();
        assertThat(extended.err()).contains("skipped", "README");
        assertThat(revtree.run("export", "--at", "main~1").out()).isEqualTo(before);
        revtree.run("get", "/devices/olt-9", "--field", "vlan").prints("9");
        revtree.run("get", "/logical_devices/l9", "--field", "colour").prints("red");
        revtree.run("get", "/sites/faro", "--field", "racks").prints("2");
    }

    @Test
    void anEmptySubdirectoryIsSkippedAndChangesNothing() throws IOException {
        revtree.file("in/adapters/.gitkeep", "");
        Files.createDirectories(Path.of(directory, "archive"));
        revtree.run("import", directory).fails(1, "has no .yaml, .yml or .json file");

        revtree.file("in/devices/olt-9.yaml", "vlan: 9");
        String adapters = revtree.run("export", "/adapters").out();
        Result plain = revtree.run("import", directory);
        assertThat(plain.code()).as(plain.err()).isZero();
        assertThat(plain.err()).contains("skipped", "adapters and 1 more; an empty directory changes nothing");
        revtree.run("get", "/devices/olt-9", "--field", "vlan").prints("9");

        revtree.file("in/sites/faro.yaml", "racks: 2");
        Result extended = revtree.run("import", directory, "--extend");
        assertThat(extended.code()).as(extended.err()).isZero();
        revtree.run("get", "/sites/faro", "--field", "racks").prints("2");
        assertThat(revtree.run("export", "/adapters").out()).isEqualTo(adapters);
        assertThat(revtree.run("ls", "/archive").code()).isNotZero();
    }

    @Test
    void aSubdirectoryWithOnlyOtherFilesIsRefused() {
        revtree.file("in/adapters/all.csv", "id\na");
        revtree.file("in/devices/olt-9.yaml", "vlan: 9");
        revtree.run("import", directory).fails(1, "adapters has no .yaml, .yml or .json file");
    }

    @Test
    void theHelpTellsThatADirectoryOfContainersHasNoDocumentOfItsOwn() {
        revtree.file("in/devices/olt-9.yaml", "vlan: 9");
        revtree.file("in/notes.yaml", "");
        revtree.run("import", directory).fails(1, "not a container with keys");
        assertThat(revtree.run("import", "--help").out().replaceAll("\\s+", " "))
                .contains("must then have no YAML or JSON file of its own");
    }

    @Test
    void aNameCanBeAKeyOfSeveralFields() {
        revtree.file("in/olt-1,9.yaml", "");
        assertThat(revtree.run("import", directory, "/logical_devices/l/ports").code())
                .isZero();
        revtree.run("get", "/logical_devices/l/ports/olt-1,9").succeeds();
        assertThat(revtree.run("import", directory, "/devices/olt-1/ports").err())
                .contains("its name is not a key");
    }

    @Test
    void allErrorsAreToldAndNothingIsCommitted() {
        revtree.file("in/a.yaml", "kind: OLT\nvlan: hunter2");
        revtree.file("in/b.yaml", "vlan: 1\nid: hunter2");
        revtree.file("in/c.yaml", "ports:\n- port_no: 1\n- port_no: 1");
        revtree.file("in/d.yaml", "vlan: 1");
        Result result = revtree.run("import", directory, "/devices");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .contains("a.yaml:2:", "b.yaml:2:", "c.yaml:3:", "3 errors")
                .doesNotContain("hunter2");
        revtree.run("ls", "/devices").prints("olt-1", "onu%2F2");
        revtree.run("import", directory).fails(1, "not a container with keys", "such as /adapters");
    }

    @Test
    void aViolationNamesItsFileAndLine() {
        assertThat(revtree.run("schema", "--unique", "access.Device.vlan").code())
                .isZero();
        revtree.file("in/z.yaml", "kind: OLT\nvlan: 5");
        Result result = revtree.run("import", directory, "/devices");
        assertThat(result.out() + result.err()).contains("z.yaml:2:");
    }

    @Test
    void aServerPreviewsProposesAndCommits() throws IOException {
        revtree.file("in/new.yaml", "vlan: 6");
        try (ServedStore served = new ServedStore(revtree, null)) {
            CommandLineRun anna = served.shell("anna", Role.WRITE);
            assertThat(anna.run("import", directory, "/devices", "--dry-run").out())
                    .contains("+ /devices/new");
            assertThat(anna.run("import", directory, "/devices", "--propose").out())
                    .isEqualTo("1\n");
            assertThat(anna.run("import", directory, "/devices").out()).matches("[0-9a-f]{64}\n");
        }
    }

    @Test
    void anExportOverTheImportedFilesChangesOnlyTheChangedLines(@TempDir Path other) throws IOException {
        CommandLineRun own = new CommandLineRun(other);
        String text = """
    asn: 4200000001 # private
    console-ports: # front
      - {baud-rate: 1200, type: usb} # old
      - {baud-rate: 9600, type: rj45} # tested
    """;
        Path file = own.file("config/types/a.yml", text);
        String types = other.resolve("config/types").toString();
        own.run(
                        "init",
                        "--root",
                        "config.Root",
                        "--schema",
                        own.file("t.proto", own.run("infer", types).out()).toString())
                .commit();
        own.run("import", types, "/types").commit();
        own.run("set", "/types/a", "asn=4200000002", "console_ports[0]=null").commit();

        own.run("export", "--dir", other.resolve("config").toString(), "--split", "/types/*", "--force");

        assertThat(Files.readString(file))
                .isEqualTo(text.replace("0001", "0002").replaceFirst(".*usb.*\n", ""));
    }
}
