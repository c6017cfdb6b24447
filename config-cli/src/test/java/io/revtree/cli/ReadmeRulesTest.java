package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's example of rules. */
class ReadmeRulesTest {

    @Test
    void theCommandsPrintWhatTheReadmeAndTheManualShow(@TempDir Path folder) throws IOException {
        String readme = Files.readString(Path.of("../README.md"));
        int start = readme.indexOf("$ ./revtree init");
        List<String> shown =
                readme.substring(start, readme.indexOf("```", start)).lines().toList();
        CommandLineRun revtree = new CommandLineRun(folder);
        Path file = revtree.file("olt.yaml", shown.get(1).split("'", -1)[1].replace("\\n", "\n"));

        revtree.run(arguments(shown.get(0).replace(" examples/", " ../examples/")))
                .commit();
        CommandLineRun.Result refused = revtree.run(arguments(shown.get(2).replace("olt.yaml", file.toString())));

        assertThat((refused.out() + refused.err())
                        .replace(file.toString(), "olt.yaml")
                        .lines())
                .containsExactlyElementsOf(shown.subList(3, shown.size()));
        assertThat(Path.of("../docs/rules.md")).content().contains(shown.get(3));
    }

    private static String[] arguments(String line) {
        return line.replace("$ ./revtree ", "").split(" ", -1);
    }
}
