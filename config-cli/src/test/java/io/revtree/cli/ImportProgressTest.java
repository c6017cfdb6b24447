package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the progress and the summary of an import. */
class ImportProgressTest {

    @TempDir
    private Path folder;

    private CommandLineRun revtree;
    private String file;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).init();
        file = revtree.file(
                        "all.yaml",
                        "health: {state: HEALTHY}\ndevices: [{id: a, ports: [{port_no: 1}, {port_no: 2}]}, {id: b}]")
                .toString();
    }

    /** Returns the lines on stderr, without their times and the repetitions of a slow machine. */
    private List<String> notes(String... arguments) {
        CommandLineRun.Result result = revtree.run(arguments);
        assertThat(result.code()).as(result.err()).isZero();
        return result.err()
                .lines()
                .map(line -> line.replace("revtree: ", "").replaceAll("\\d+(\\.\\d)? s\\b", "N s"))
                .distinct()
                .toList();
    }

    @Test
    void aShortImportEndsWithASummaryOnlyOnATerminal() {
        revtree.run("import", file).commit();
        revtree.onTerminal();

        assertThat(notes("import", file)).containsExactly("read 6 nodes in N s", "nothing changed");
        String list = revtree.file("list.yaml", "[{id: x}, {id: y}]").toString();
        assertThat(notes("import", list, "/adapters", "--dry-run")).startsWith("read 2 nodes in N s");
        assertThat(notes("import", list, "/adapters", "--propose")).startsWith("read 2 nodes in N s");
        assertThat(notes("import", list, "/adapters")).containsExactly("imported 2 nodes in N s");
    }

    @Test
    void aLargeImportInAScriptHasTheSummaryAlone() {
        revtree.withConstantProgress();
        String many = IntStream.range(0, 10_000)
                .mapToObj(i -> "{\"id\": \"d" + i + "\"}")
                .collect(Collectors.joining(",", "[", "]"));

        assertThat(notes("import", revtree.file("many.json", many).toString(), "/adapters"))
                .containsExactly("imported 10000 nodes in N s");
    }

    @Test
    void aTerminalShowsEachStepOfALongImport() {
        revtree.withConstantProgress().onTerminal();
        assertThat(notes("import", file, "--extend"))
                .containsExactly(
                        "inferring the schema, N s so far",
                        "parsing the input, N s so far",
                        "writing the nodes, N s so far",
                        "imported 6 nodes in N s");
    }

    @Test
    void aDirectoryCountsItsFiles() {
        revtree.withConstantProgress().onTerminal();
        revtree.file("devices/a.yaml", "ports: [{port_no: 1}]");
        revtree.file("devices/b.yaml", "vlan: 7");
        assertThat(notes("import", folder.resolve("devices").toString(), "/devices"))
                .containsExactly(
                        "1 file read so far",
                        "2 files read so far",
                        "writing the nodes, N s so far",
                        "imported 3 nodes from 2 files in N s");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aRealTerminalGetsTheSummaryWhileStdoutIsCaptured() throws IOException {
        assumeTrue(ShellSession.isInstalled("script"));
        Map<String, String> environment = Map.of(
                "JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "CLASSPATH", System.getProperty("java.class.path"));
        try (ShellSession shell = ShellSession.start("sh", folder, environment)) {
            String command =
                    "$JAVA -XX:TieredStopAtLevel=1 io.revtree.cli.Main import all.yaml --store rocksdb:store >id\r";
            assertThat(shell.type(command, ShellSession.PROMPT)).contains("revtree: imported 6 nodes in ");
        }
        assertThat(folder.resolve("id")).content().matches("[0-9a-f]{64}\n");
    }

    @Test
    void aTableHasOneSummary() {
        revtree.onTerminal();
        assertThat(notes("import", revtree.file("devices.csv", "id,vlan\na,7\n").toString(), "/devices"))
                .singleElement()
                .asString()
                .startsWith("1 row: 1 node added");
    }
}
