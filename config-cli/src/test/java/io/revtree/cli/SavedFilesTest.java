package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that files are read as editors, Windows and PowerShell save them. */
@Tag("ci")
class SavedFilesTest {

    private static final String JSON = "{\n  \"name\": \"Zürich\",\n  \"notes\": [{\"text\": \"a\"}]\n}\n";
    private static final String YAML = "# Saved by an editor.\nname: Zürich\nnotes:\n- text: a\n";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).init();
    }

    private Path saved(String name, String text, Charset charset) throws IOException {
        return Files.write(folder.resolve(name), text.getBytes(charset));
    }

    /** The first character of a text is a byte-order mark, if there is one. */
    @ParameterizedTest
    @CsvSource({
        "UTF-8, true, '\r\n'",
        "UTF-8, false, '\r'",
        "UTF-16LE, true, '\r\n'",
        "UTF-16BE, true, '\n'",
        "UTF-16LE, false, '\r\n'",
        "UTF-16BE, false, '\r'"
    })
    void encodingsAndLineEndsMakeNoDifference(Charset charset, boolean hasMark, String lineEnd) throws IOException {
        String mark = hasMark ? "\uFEFF" : "";
        Path json = saved("tree.json", mark + JSON.replace("\n", lineEnd), charset);
        revtree.run("import", json.toString()).commit();
        assertThat(revtree.run("get", "/").lines()).contains("  \"name\": \"Zürich\"");
        Path yaml = saved("tree.yaml", mark + YAML.replace("\n", lineEnd), charset);
        revtree.run("import", yaml.toString()).isNote("nothing changed");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true, '\r\n'", "UTF-8, false, '\r'", "UTF-16LE, true, '\r\n'", "UTF-16BE, false, '\n'"})
    void schemaFilesAreReadInTheSameForms(Charset charset, boolean hasMark, String lineEnd) throws IOException {
        String proto = """
                syntax = "proto3"; // the comment ends with the line
                import "google/protobuf/duration.proto";
                message Root { string name = 1; google.protobuf.Duration age = 2; }
                """;
        Path file = saved("root.proto", (hasMark ? "\uFEFF" : "") + proto.replace("\n", lineEnd), charset);
        CommandLineRun other = new CommandLineRun(folder.resolve("other"));
        other.run("init", "--schema", file.toString(), "--root", "Root").commit();
        other.run("set", "/", "name=a", "age=5s").commit();
    }

    @Test
    void aForeignCharacterInASchemaFileIsNamed() throws IOException {
        CommandLineRun other = new CommandLineRun(folder.resolve("other"));
        Path quotes = saved("quotes.proto", "syntax = “proto3”;\n", StandardCharsets.UTF_8);
        other.run("init", "--schema", quotes.toString(), "--root", "Root")
                .fails(1, "quotes.proto:1: “ is a typographic quotation mark; write \"");
        Path space = saved("space.proto", "syntax = \"proto3\";\nmessage\u00a0Root {}\n", StandardCharsets.UTF_8);
        other.run("init", "--schema", space.toString(), "--root", "Root")
                .fails(1, "space.proto:2: the character U+00A0 does not belong here; remove it");
    }

    @Test
    void aTextInAnOlderEncodingIsRefusedWithThePlace() throws IOException {
        Path json = saved("tree.json", JSON, StandardCharsets.ISO_8859_1);
        revtree.run("import", json.toString())
                .fails(
                        1,
                        "tree.json, line 2, column 13: not UTF-8, but perhaps ü in an older encoding; save the text as");
        Path yaml = saved("tree.yaml", YAML, Charset.forName("windows-1252"));
        revtree.run("import", yaml.toString()).fails(1, "tree.yaml, line 2, column 8: not UTF-8");
    }

    @Test
    void aNulCharacterIsRefusedWithThePlace() throws IOException {
        Path json = saved("tree.json", JSON.replace("ü", "\0"), StandardCharsets.UTF_8);
        revtree.run("import", json.toString()).fails(1, "tree.json, line 2, column 13: a NUL character");
    }
}
