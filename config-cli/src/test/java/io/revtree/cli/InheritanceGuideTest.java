package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the guide on inherited values. */
@Tag("ci")
class InheritanceGuideTest {

    @Test
    void theCommandsPrintWhatItShows(@TempDir Path folder) throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder);
        String[] blocks =
                Files.readString(Path.of("../docs/guides/inheritance.md")).split("```(proto)?\n", -1);
        revtree.run(
                        "init",
                        "--root",
                        "Net",
                        "--schema",
                        revtree.file("net.proto", "syntax = \"proto3\";\n" + blocks[1])
                                .toString())
                .commit();

        for (String example :
                (blocks[3] + blocks[9]).substring("revtree ".length()).split("\nrevtree ", -1)) {
            List<String> lines = example.replace("'", "").lines().toList();
            var result = revtree.run(lines.get(0).split(" ", -1));

            assertThat(result.code()).as(example + result.err()).isEqualTo(example.contains("\n! ") ? 1 : 0);
            assertThat((result.out() + result.err()).lines().toList()).containsAll(lines.subList(1, lines.size()));
        }
        assertThat(revtree.run("reconcile", "pull", "/hosts/*", "--agents", "--refs")
                        .err())
                .contains("--refs also reads the layers in Host.role");
    }
}
