package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/guides/secrets.md. {@link SecretOptionsTest} runs those on marks. */
class SecretsManualTest {

    private static final String PROTO = """
            syntax = "proto3";
            package lab;
            import "revtree/options.proto";
            message Lab {
              repeated Switch devices = 1 [(revtree.child_node) = {key: "name"}];
            }
            message Switch {
              string name = 1;
              string password = 2;
              bytes private_key = 3;
            }
            """;

    private static final String STDIN = "typed-on-stdin";
    private static final Pattern SUBSTITUTION = Pattern.compile("text=\\$\\((.*)\\) && (.*)\"\\$text\"");

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder);
        revtree.run(
                        "init",
                        "--root",
                        "lab.Lab",
                        "--schema",
                        revtree.file("lab.proto", PROTO).toString())
                .commit();
        run("revtree add /devices name=olt-01");
    }

    @Test
    void aValueFromStdinIsSealedAndRevealed() throws IOException {
        assertThat(runSection("## Marking a field").get(1)).contains("lab.Switch.password = 2: secret is on; was off");
        run("revtree schema --secret Switch.private_key");

        assertThat(runSection("## Setting a secret")).singleElement().asString().doesNotContain(STDIN);
        assertThat(runSection("## Files in Git")).singleElement().asString().doesNotContain(STDIN);
        List<String> read = runSection("## Revealing");
        assertThat(read.get(0)).startsWith("revtree:sealed:");
        assertThat(read.get(1)).isEqualTo(STDIN + "\n");
    }

    /** Runs the commands between a heading and the next one, and returns the output of each. */
    private List<String> runSection(String heading) throws IOException {
        return Files.readAllLines(Path.of("../docs/guides/secrets.md")).stream()
                .dropWhile(line -> !line.equals(heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .map(line -> line.replaceFirst("^\\$ ", ""))
                .filter(line -> line.startsWith("revtree ") || line.startsWith("text="))
                .map(this::run)
                .toList();
    }

    /** Runs a line as a shell would, but with the streams of the test in place of redirections. */
    private String run(String line) {
        String command = SUBSTITUTION
                .matcher(line)
                .replaceAll(inner -> Matcher.quoteReplacement(
                        inner.group(2) + run(inner.group(1)).strip()))
                .replaceFirst(" [<>] \\S+", "");
        CommandLineRun.Result result = revtree.runWith(
                STDIN,
                Stream.of(ShownCommand.arguments(command))
                        .map(word ->
                                word.endsWith(".key") ? folder.resolve(word).toString() : word)
                        .toArray(String[]::new));
        assertThat(result.code()).as("%s", result).isZero();
        return result.out();
    }
}
