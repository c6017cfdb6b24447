package io.revtree.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the shell tells of heirs and of empty lists, on a store and through a server. */
@Tag("ci")
class InheritedChangesTest {
    private static final String GROUP = "= effective change of 3 inheriting nodes: /hosts/a, /hosts/b, /hosts/z";
    private static final String WARNING = ": an empty list or map cannot override";

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    private final Stage stage = STAGES.nextWithHeirs();

    @TempDir
    Path folder;

    private CommandLineRun shell(boolean isServed) {
        return isServed ? stage.serverShell("ada") : stage.storeShell("ada");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dryRunsReviewsAndPlansShowHeirs(boolean isServed) throws IOException {
        CommandLineRun shell = shell(isServed);
        assertThat(shell.run("set", "/defaults", "labels.owner=ops", "--dry-run")
                        .out()
                        .lines())
                .endsWith(GROUP, "  ~ /hosts/a labels[\"owner\"]: \"noc\" -> \"ops\"");
        shell.run("set", "/defaults", "labels.owner=ops", "--propose");
        assertThat(shell.run("proposals", "1").out().lines()).contains(GROUP);
        assertThat(shell.run("schema", "--no-inherit-deep", "heirs.Host", "--dry-run")
                        .out()
                        .lines())
                .contains("= effective change of 1 inheriting node: /hosts/z");

        shell.run("export", "--dir", folder.toString(), "--split", "/defaults");
        Path file = folder.resolve("defaults.yaml");
        Files.writeString(file, Files.readString(file).replace("noc", "ops"));
        assertThat(shell.run("plan", folder.toString(), "--format", "markdown")
                        .out()
                        .lines())
                .contains("#### Inherited values", GROUP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theReviewOfANewHostShowsItsInheritedValues(boolean isServed) {
        CommandLineRun shell = shell(isServed);
        shell.run("add", "/hosts", "name=n", "--propose");
        assertThat(shell.run("proposals", "1").out())
                .contains("= effective change of 1 inheriting node: /hosts/n", "noc");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theEffectiveLogHasTheEditsOfLayers(boolean isServed) {
        CommandLineRun shell = shell(isServed);
        shell.run("set", "/defaults", "labels.owner=ops", "-m", "new owner");
        assertThat(shell.run("log", "/hosts/a").out()).doesNotContain("new owner");
        assertThat(shell.run("log", "/hosts/a", "--effective", "--author", "ada", "--since", "1h", "-n", "1")
                        .out()
                        .lines())
                .singleElement()
                .asString()
                .endsWith("new owner");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyCommandWarnsOfAnEmptyList(boolean isServed) throws IOException {
        CommandLineRun shell = shell(isServed).with("EDITOR", "sed -i s/mtu:.*/dns:\\\\x20[]/");
        shell.run("export", "--dir", folder.toString(), "--split", "/hosts/*");
        Files.writeString(folder.resolve("hosts/a.yaml"), "name: a\ndns: []\n");
        for (String command : List.of(
                "set /hosts/a dns=[]",
                "set /hosts/z labels={} --dry-run",
                "set /hosts/a --json {\"dns\":[]}",
                "set /hosts/a --field dns --json []",
                "add /hosts --json {\"name\":\"n\",\"dns\":[]} --dry-run",
                "plan DIR",
                "apply DIR",
                "import DIR/hosts/a.yaml /hosts/a",
                "import DIR/hosts /hosts",
                "edit /hosts/b --format yaml",
                "rm /hosts/z --field labels.rack")) {
            String[] words = Stream.of(command.split(" ", -1))
                    .map(word -> word.replace("DIR", folder.toString()))
                    .toArray(String[]::new);
            assertThat(shell.run(words).err()).as(command).containsOnlyOnce(WARNING);
        }
    }
}
