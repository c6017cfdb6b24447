package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unicode's bidirectional controls in keys, values and messages reorder no text that people read. */
class TextDirectionTest {
    private static final String CONTROLS = "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";
    private static final String TEXT = "a" + CONTROLS + "z";
    private static final String PATH = "/devices/" + TEXT;

    private final CommandLineRun revtree;

    TextDirectionTest(@TempDir Path folder) {
        revtree = new CommandLineRun(folder).initSmall();
        revtree.run("add", "/devices", "id=" + TEXT, "firmware_version=" + TEXT, "-m", TEXT)
                .commit();
        revtree.run("set", PATH, "labels.site=" + TEXT, "--propose", "-m", TEXT);
    }

    private void assertShownAsEscapes(String... commands) {
        for (String command : commands) {
            CommandLineRun.Result result = revtree.run(command.split(" "));
            assertThat(result.out() + result.err())
                    .as(command)
                    .contains("\\u202e")
                    .doesNotContainPattern("[" + CONTROLS + "]");
        }
    }

    @Test
    void aTerminalGetsNone() {
        revtree.onTerminal();
        assertShownAsEscapes(
                "ls /devices", "get " + PATH, "get " + PATH + " --format yaml", "blame " + PATH, "log", "export");
    }

    @Test
    void linesForPeopleHaveNoneInAPipeEither() {
        assertShownAsEscapes(
                "log",
                "show",
                "diff main~1 main",
                "proposals",
                "proposals 1",
                "get " + PATH + "x",
                "set " + PATH + " vlan=5 --dry-run",
                "undo " + PATH);
    }

    @Test
    void programsGetTheStoredText() {
        for (String command : List.of(
                "ls /devices",
                "get " + PATH,
                "get " + PATH + " --field firmware_version",
                "export --format yaml",
                "find --text " + TEXT,
                "proposals 1 --json")) {
            assertThat(revtree.run(command.split(" ")).out())
                    .as(command)
                    .contains(TEXT)
                    .doesNotContain("\\u202e");
        }
    }
}
