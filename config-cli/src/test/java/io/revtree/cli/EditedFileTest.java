package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.service.text.TextInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for the file that edit gives to the editor, and for continuing with it. */
@Tag("ci")
class EditedFileTest {

    private static final String OLT = "/devices/olt-1";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() throws IOException {
        revtree = new CommandLineRun(folder).initSmall();
        revtree.with("TMPDIR", Files.createDirectories(folder.resolve("tmp")).toString());
    }

    /** Runs edit with an editor that is a shell script, which has the file as {@code $1} and runs in the test's folder. */
    private CommandLineRun.Result edit(String script, String... arguments) {
        revtree.with("EDITOR", "sh '" + revtree.file("editor.sh", "cd '" + folder + "'; " + script) + "'");
        return revtree.run(
                Stream.concat(Stream.of("edit"), Stream.of(arguments)).toArray(String[]::new));
    }

    private List<Path> left() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("tmp"))) {
            return files.toList();
        }
    }

    @Test
    void theEditorGetsNothingButJsonAlsoWhenItContinues() throws IOException {
        String exported = revtree.run("export", OLT).out();
        assertThat(edit("cp \"$1\" first; sed -i 's/: 5/: 6/' \"$1\"", OLT, "--dry-run")
                        .code())
                .isZero();
        assertThat(folder.resolve("first")).hasContent(exported);
        assertThat(left()).hasSize(1);
        Path moved = Files.move(left().get(0), folder.resolve("moved.json"));
        edit("cp \"$1\" second", "--resume", moved.toString()).commit();
        assertThat(folder.resolve("second")).hasContent(exported.replace(": 5", ": 6"));
        assertThat(left()).isEmpty();
    }

    @Test
    void aTextCanBeResumedIfTheProcessDiesWhileTheEditorIsOpen() {
        edit(
                        "cp -r tmp crashed; mv crashed/*.json typed; sed 's/: 5/: 6/' typed > \"crashed/${1##*/}\"; echo \"${1##*/}\" > name",
                        OLT)
                .isNote("nothing changed");
        String name =
                TextInput.read(folder.resolve("name").toString(), System.in).strip();
        edit("true", "--resume", folder.resolve("crashed").resolve(name).toString())
                .commit();
        revtree.run("diff", "main~1", "main").prints("~ /devices/olt-1 vlan: 5 -> 6");
        assertThat(folder.resolve("crashed")).isEmptyDirectory();
    }

    @Test
    void aTextStaysInOneFileIfTheEditorFails() throws IOException {
        assertThat(edit("sed -i 's/: 5/: 6/' \"$1\"; exit 3", OLT).err()).contains("your text is kept");
        assertThat(left())
                .singleElement()
                .satisfies(file -> assertThat(file).content().contains("# Path: " + OLT));
    }

    @Test
    void aFileOfRelease02IsResumedWithTheSpaceAtTheEndOfItsKey() {
        String commit = revtree.run("add", "/devices", "id=a ").commit();
        Path file = revtree.file("old.json", """
                # Save the file and leave the editor to commit your changes. An unchanged or empty file commits nothing.
                # Path: /devices/a\s
                # Branch: main
                # Commit: %s
                {"id": "a ", "vlan": 7}
                """.formatted(commit));
        edit("true", "--resume", file.toString()).commit();
        assertThat(revtree.run("get", "/devices/a ").out()).contains("\"vlan\": 7");
    }

    @Test
    void aKeyKeepsItsEndIfTheEditorTrimsLines() throws IOException {
        for (String key : List.of("a  ", "a\u2003", "a%20")) {
            revtree.run("add", "/devices", "id=" + key, "vlan=1").commit();
            String path = "/devices/" + key.replace("%", "%25");
            assertThat(edit("sed -i 's/vlan: 1/vlan: 7/; s/ *$//' \"$1\"", path, "--format", "yaml", "--dry-run")
                            .code())
                    .isZero();
            edit("true", "--resume", left().get(0).toString()).commit();
            assertThat(revtree.run("get", path).out()).contains("\"vlan\": 7");
        }
    }

    @Test
    void aBlockOfYamlAtTheEndOfTheFileKeepsItsLastCharacters() {
        revtree.run("add", "/notes", "text=x", "by=a\nb\n").commit();
        edit("sed -i 's/text: x/text: y/' \"$1\"", "/notes/2", "--format", "yaml")
                .commit();
        assertThat(revtree.run("get", "/notes/2").out()).contains("\"y\"", "\"a\\nb\\n\"");
        String kept = edit("printf 'txt: 1\\nby: |+\\n  a \\n\\n' > \"$1\"", "/notes/2", "--format", "yaml")
                .err()
                .replaceFirst("(?s).*--resume (\\S+).*", "$1");
        edit("sed -i 's/^txt/text/' \"$1\"", "--resume", kept).commit();
        assertThat(JsonParser.parseString(revtree.run("get", "/notes/2").out())
                        .getAsJsonObject()
                        .get("by")
                        .getAsString())
                .isEqualTo("a \n\n");
    }
}
