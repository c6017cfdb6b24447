package io.revtree.cli;

import static io.revtree.cli.ShownCommand.arguments;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's schema and commands, and the refusal of a file that the guide to rules shows. */
class ReadmeTest {

    private static final String IMPORTS = """
            syntax = "proto3";
            import "buf/validate/validate.proto";
            import "revtree/options.proto";
            import "revtree/rules.proto";
            """;

    @Test
    void theSchemaOfTheControllerRefusesALargeVlan(@TempDir Path folder) throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder);
        Path schema = revtree.file("network.proto", IMPORTS + block("proto"));
        revtree.run("init", "--schema", schema.toString(), "--root", "Network").commit();
        revtree.run("add", "/devices", "id=olt-01", "vlan=4094").commit();

        assertThat(revtree.run("set", "/devices/olt-01", "vlan=4095").err())
                .contains("1 violation; nothing was committed");
    }

    @Test
    void theCommandsOfTheOperatorGiveTheResultThatIsShown(@TempDir Path folder) throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder).with("REVTREE_AUTHOR", "Anna");
        revtree.file("config/devices/olt-01.yaml", "vlan: 7\nmtu: 1500\n");
        revtree.file("config/devices/olt-02.yaml", "vlan: 7\nmtu: 1500\n");
        block("sh").lines().filter(line -> line.startsWith("revtree ")).forEach(line -> run(revtree, folder, line));
        revtree.file("config/devices/olt-01.yaml", "vlan: 20\nmtu: 1500\n");
        revtree.run("set", "/devices/olt-02", "mtu=9000").commit();

        revtree.onTerminal().with("NO_COLOR", "1");
        String shown = block("console");
        String session = shown.lines()
                .filter(line -> line.startsWith("$ "))
                .map(line -> line + "\n" + run(revtree, folder, line))
                .collect(joining());

        assertThat(withoutIdAndTime(session)).isEqualTo(withoutIdAndTime(shown));
        assertThat(revtree.run("get", "/devices/olt-02").out()).contains("9000");
    }

    /** Returns the README's first block of code in a language. */
    private static String block(String language) throws IOException {
        return Files.readString(Path.of("../README.md"))
                .split("```" + language + "\n", -1)[1]
                .split("```", -1)[0];
    }

    /** Runs a command that must succeed, as a shell in the folder would, and returns its stdout. */
    private static String run(CommandLineRun revtree, Path folder, String line) {
        String[] parts = line.split(" > ", 2);
        CommandLineRun.Result result = revtree.run(Stream.of(arguments(parts[0]))
                .map(word -> word.matches("config(/.*)?|net\\.proto")
                        ? folder.resolve(word).toString()
                        : word)
                .toArray(String[]::new));
        assertThat(result.code()).as("%s", result).isZero();
        if (parts.length > 1) {
            revtree.file(parts[1], result.out());
        }
        return result.out();
    }

    private static String withoutIdAndTime(String text) {
        return text.replaceAll("[0-9a-f]{64}", "ID")
                .replaceAll("[0-9a-f]{12}  (just now|\\d+ \\w+ ago)", "ID  TIME")
                .replaceAll("  +", "  ");
    }

    @Test
    void aRefusalNamesTheLineOfTheFileAsTheGuideShows(@TempDir Path folder) throws IOException {
        CommandLineRun revtree = new CommandLineRun(folder);
        revtree.run(arguments("revtree init --schema ../examples/src/main/proto/access/network.proto"
                        + " --root access.Network --rules"))
                .commit();
        Path file = revtree.file("olt.yaml", "id: olt-01\nvlan: 5000\n");

        String refusal =
                revtree.run("import", file.toString(), "/devices/olt-01").out();

        assertThat(refusal).contains("olt.yaml:2:7");
        assertThat(Path.of("../docs/guides/rules.md")).content().contains(refusal.replace(file.toString(), "olt.yaml"));
    }
}
