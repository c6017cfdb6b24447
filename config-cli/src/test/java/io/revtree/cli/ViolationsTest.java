package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for commits that the checks of a server refuse. */
class ViolationsTest {

    private static final String OLT = "/devices/olt-1";
    private static final String TOO_HIGH = " vlan: a VLAN is at most 4094 (vlan-range)";

    @TempDir
    private Path folder;

    private static ServedTree served;

    private CommandLineRun revtree;

    @BeforeAll
    static void serve(@TempDir Path shared) throws IOException {
        served = new ServedTree(shared, "main");
        served.client().run("tag", "start").prints();
    }

    @BeforeEach
    void returnToStart() throws IOException {
        assertThat(served.client().run("restore", "/", "start").code()).isZero();
        revtree = served.client()
                .with("TMPDIR", Files.createDirectory(folder.resolve("tmp")).toString());
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    private CommandLineRun.Result importDevices(int count) {
        String devices = IntStream.range(0, count)
                .mapToObj(i -> "{\"id\": \"d" + i + "\", \"vlan\": 5000}")
                .collect(Collectors.joining(",\n", "[", "]"));
        return revtree.runWith(devices, "import", "-", "/devices");
    }

    @Test
    void eachViolationHasALineAndTheErrorHasTheirNumber() {
        CommandLineRun.Result refused = importDevices(2);

        assertThat(refused.out().lines())
                .containsExactly("! stdin:1:23: /devices/d0" + TOO_HIGH, "! stdin:2:22: /devices/d1" + TOO_HIGH);
        assertThat(refused.err()).isEqualTo("revtree: 2 violations; nothing was committed\n");
        assertThat(refused.code()).isEqualTo(1);
        revtree.run("diff", "start").prints();
    }

    @Test
    void theNumberCountsViolationsThatAreNotListed() {
        CommandLineRun.Result refused = importDevices(1_001);

        assertThat(refused.out().lines()).hasSize(1_000);
        assertThat(refused.err()).contains("1001 violations, of which the first 1000 are printed");
    }

    @Test
    void aDryRunWithViolationsPrintsThemBehindItsChangesAndFails() {
        CommandLineRun.Result preview = revtree.run("set", OLT, "vlan=5000", "--dry-run");

        assertThat(preview.out().lines()).containsExactly("~ /devices/olt-1 vlan: 5 -> 5000", "! " + OLT + TOO_HIGH);
        assertThat(preview.err())
                .isEqualTo("change " + preview.changeId() + "\nrevtree: 1 violation; nothing was committed\n");
        assertThat(preview.code()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE"})
    void anImportAndItsDryRunNameTheFileAndTheLine(String encoding) throws IOException {
        Path file =
                Files.writeString(folder.resolve("olt.yaml"), "id: olt-1\r\nvlan: 5000\r\n", Charset.forName(encoding));
        String line = "! " + file + ":2:7: " + OLT + TOO_HIGH;

        assertThat(revtree.run("import", file.toString(), OLT).out().lines()).containsExactly(line);
        assertThat(revtree.run("import", file.toString(), OLT, "--dry-run")
                        .out()
                        .lines())
                .endsWith(line);
    }

    @Test
    void setAndAddNameTheLineOfStdinButNoneOfAnArgument() {
        assertThat(revtree.runWith("model: m\nvlan: 5000", "set", OLT, "--format=yaml")
                        .out())
                .isEqualTo("! stdin:2:7: " + OLT + TOO_HIGH + "\n");
        assertThat(revtree.runWith("\n 5000", "set", OLT, "--field=vlan").out())
                .isEqualTo("! stdin:2:2: " + OLT + TOO_HIGH + "\n");
        assertThat(revtree.runWith("{\"id\": \"x\",\n\"vlan\": 5000}", "add", "/devices")
                        .out())
                .isEqualTo("! stdin:2:9: /devices/x" + TOO_HIGH + "\n");
        assertThat(revtree.run("set", OLT, "--yaml", "vlan: 5000").out()).isEqualTo("! " + OLT + TOO_HIGH + "\n");
    }

    @Test
    void aYamlTextComesBackWithOneCommentForEachViolationAndWithAllThatWasTyped() throws IOException {
        String typed = """
                devices:
                # typed by hand
                - id: a
                  model: |+
                    # VIOLATION: part of the value

                  vlan: 5000
                - {id: b, vlan: 6000}
                """;
        String comment = "# VIOLATION: /devices/%s" + TOO_HIGH + "\n";
        Path editor = revtree.file("editor.sh", """
                cd '%s'
                if [ -f first ]; then sed 1,4d "$1" > second; sed -i 's/6000/6/' "$1"
                elif [ -f begun ]; then sed 1,4d "$1" > first; sed -i 's/5000/5/' "$1"
                else touch begun; sed -i '5,$d' "$1"; cat typed >> "$1"
                fi
                """.formatted(folder));
        Files.writeString(folder.resolve("typed"), typed);

        revtree.onTerminal()
                .with("EDITOR", "sh " + editor)
                .run("edit", "/", "--format=yaml")
                .commit();

        String withB = typed.replace("- {id: b", comment.formatted("b") + "- {id: b");
        assertThat(folder.resolve("first"))
                .hasContent(withB.replace("  vlan: 5000", comment.formatted("a") + "  vlan: 5000"));
        assertThat(folder.resolve("second")).hasContent(withB.replace("5000", "5"));
        assertThat(revtree.run("get", "/devices/a").out()).contains("\"# VIOLATION: part of the value\\n\\n\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--message=m", "--dry-run"})
    void aScriptLearnsTheLineOfTheKeptFile(String option) throws IOException {
        String printed = revtree.with("EDITOR", "sed -i 's/: 5,/: 5000,/'")
                .run("edit", OLT, option)
                .out();

        Matcher location = Pattern.compile("! (.*):(\\d+):11: ").matcher(printed);
        assertThat(location.find()).as(printed).isTrue();
        int line = Integer.parseInt(location.group(2));
        assertThat(Files.readAllLines(Path.of(location.group(1))).subList(line - 2, line))
                .containsExactly("# VIOLATION: " + OLT + TOO_HIGH, "  \"vlan\": 5000,");
    }

    @Test
    void theEditorOpensAgainWithTheViolationAboveTheText() throws IOException {
        Path shown = folder.resolve("shown");
        Path editor = revtree.file("editor.sh", """
                cp "$1" '%s'
                sed -i 's/: 5000,/: 6,/; s/: 5,/: 5000,/; s/Faro/Porto/' "$1"
                """.formatted(shown));

        revtree.onTerminal().with("EDITOR", "sh " + editor).run("edit", OLT).commit();

        assertThat(Files.readString(shown)).startsWith("# NOT COMMITTED: 1 violation: " + OLT + TOO_HIGH + "\n");
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 6,", "Porto");
        assertThat(folder.resolve("tmp")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"in a script", "given up at a terminal", "--dry-run"})
    void aTextWithViolationsIsKeptAndCanBeResumed(String way) throws IOException {
        if (way.endsWith("terminal")) {
            revtree.onTerminal();
        }
        revtree.with("EDITOR", "sed -i 's/: 5,/: 5000,/; s/Faro/Porto/'");

        CommandLineRun.Result refused = revtree.run("edit", OLT, way.startsWith("--") ? way : "--message=m");

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.out() + refused.err()).contains(OLT + TOO_HIGH);
        try (Stream<Path> kept = Files.list(folder.resolve("tmp"))) {
            revtree.with("EDITOR", "sed -i 's/: 5000,/: 6,/'")
                    .run("edit", "--resume", kept.findFirst().orElseThrow().toString())
                    .commit();
        }
        assertThat(revtree.run("get", OLT).out()).contains("\"vlan\": 6,", "Porto");
    }
}
