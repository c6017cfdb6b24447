package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Keyring;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class OverrideWarningsTest {

    private static final Path FILES = Path.of("src/test/resources/io/revtree/scenarios");

    private final CommandLineRun revtree;

    OverrideWarningsTest(@TempDir Path folder) {
        revtree = new CommandLineRun(folder);
        revtree.run(
                        "init",
                        "--root",
                        "heirs.Root",
                        "--schema",
                        FILES.resolve("heirs.proto").toString(),
                        "--no-inherit-deep",
                        "heirs.Host",
                        "--seal-with",
                        Keyring.generate(folder.resolve("key")).file().toString())
                .commit();
        revtree.run("import", FILES.resolve("heirs.yaml").toString()).commit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set /hosts/a dns[+]=ns2         | /hosts/a dns: this overrides the whole value of /defaults, so the node loses its elements
            set /hosts/* --where name=b dns[+]=ns2 | /hosts/b dns: this overrides the whole value
            set /hosts/a labels.rack=r2     | /hosts/a labels: this overrides the whole value of /defaults, so the node loses owner
            set /hosts/z password=          | /hosts/z password: the empty text overrides the value of /groups/core
            set /groups/core dns[+]=ns2     | /groups/core dns: this overrides the whole value of /defaults, so its heirs lose its elements
            set /groups/core dns=[]         | cannot override, so its heirs inherit the values of /defaults
            """)
    void aValueThatHidesMoreThanItSeemsToGetsAWarning(String command, String warning) {
        assertThat(revtree.run((command + " --dry-run").split(" ", -1)).err()).contains(warning);
        assertThat(revtree.run(command.split(" ", -1)).err()).contains(warning);
    }

    @Test
    void ordinaryOverridesGetNone() {
        for (String command : List.of(
                "/hosts/a dns=[\"ns2\"]",
                "/hosts/a dns[+]=ns3",
                "/hosts/a labels.owner=me mtu=0",
                "/hosts/z labels.more=x",
                "/defaults dns=[]")) {
            assertThat(revtree.run(("set " + command).split(" ", -1)).err()).doesNotContain("overrid");
        }
    }
}
