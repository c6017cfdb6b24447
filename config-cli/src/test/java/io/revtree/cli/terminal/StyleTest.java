package io.revtree.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.cli.CommandLineRun;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests for results on a terminal: colours, relative times and the pager. */
@Tag("ci")
class StyleTest {

    private static final String ESCAPE = "\u001b[";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() {
        revtree = new CommandLineRun(folder).initSmall();
        revtree.run("set", "/devices/olt-1", "vlan=6").commit();
    }

    @ParameterizedTest
    @CsvSource({
        "PT-5S, just now",
        "PT1.9S, just now",
        "PT2S, 2 seconds ago",
        "PT119S, 119 seconds ago",
        "PT2M, 2 minutes ago",
        "PT47H, 47 hours ago",
        "P2D, 2 days ago",
        "P60D, 2 months ago",
        "P729D, 24 months ago",
        "P730D, 2 years ago"
    })
    void timesAreRelativeInTheLargestUnitWithAtLeastTwo(Duration age, String text) {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        assertThat(Style.age(Duration.between(now.minus(age), now))).isEqualTo(text);
    }

    @Test
    void aTerminalGetsColoursAndRelativeTimes() {
        revtree.onTerminal();
        assertThat(revtree.run("diff", "main~1", "main").out()).contains(ESCAPE + "31m5", ESCAPE + "32m6");
        for (String[] command : new String[][] {{"log"}, {"blame", "/devices/olt-1"}}) {
            assertThat(revtree.run(command).lines().stream().skip(1))
                    .isNotEmpty()
                    .allMatch(line -> line.contains(ESCAPE) && line.matches(".*  (just now|\\d+ \\w+s ago)  .*"));
        }
        assertThat(revtree.run("watch", "/**", "--from", "main~1", "-n", "1").out())
                .matches("(?s).*\"time\":\"20[^\"]*Z\",\"age\":\"(just now|\\d+ \\w+s ago)\".*");
    }

    @Test
    void theEnvironmentAndTheOptionSwitchColoursOff() {
        String plain = revtree.run("log", "-n", "1").out();
        revtree.onTerminal();
        assertThat(revtree.run("log", "-n", "1").out()).contains(ESCAPE);
        assertThat(revtree.run("log", "-n", "1", "--color", "never").out())
                .doesNotContain(ESCAPE)
                .isNotEqualTo(plain);
        revtree.with("NO_COLOR", "1");
        assertThat(revtree.run("log").out()).doesNotContain(ESCAPE);
        assertThat(revtree.run("log", "--color=always").out()).contains(ESCAPE);
    }

    @Test
    void dumbTerminalsAndContinuousIntegrationGetPlainResults() {
        String plain = revtree.run("log").succeeds().out();
        assertThat(plain).doesNotContain(ESCAPE).doesNotContain(" ago");
        revtree.onTerminal().with("TERM", "dumb");
        assertThat(revtree.run("log").out()).isEqualTo(plain);
        revtree.with("TERM", "xterm").with("CI", "true");
        assertThat(revtree.run("log").out()).isEqualTo(plain);
    }

    @Test
    void aPipeGetsColoursOnlyOnRequest() {
        assertThat(revtree.run("diff", "main~1", "main", "--color", "always").out())
                .contains(ESCAPE);
        assertThat(revtree.run("log", "--color", "always").out()).doesNotContain(" ago");
        revtree.run("log", "--color", "sometimes").fails(2, "--color", "'sometimes' is none of always, never, auto");
    }

    @Test
    void longResultsGoThroughThePager() throws IOException {
        String plain = revtree.run("get", "/devices").succeeds().out();
        Path paged = folder.resolve("paged");
        revtree.onTerminal().with("PAGER", "cat > '" + paged + "'");
        assertThat(revtree.run("get", "/devices").succeeds().out()).isEmpty();
        assertThat(paged).hasContent(plain);
        Files.delete(paged);
        revtree.run("set", "/", "name=x").commit();
        assertThat(paged).as("only results that can be long").doesNotExist();
        revtree.run("get", "/devices/absent").fails(1, "/devices/absent");
        assertThat(paged).as("no pager without results").doesNotExist();
    }

    @Test
    void aTerminalObeysNoTextOfAUser() {
        String hiding = "a\u009b8m";
        revtree.run("set", "/devices/olt-1", "vendor=" + hiding, "-m", hiding, "--author", hiding)
                .commit();
        for (String command : List.of(
                "get /devices/olt-1",
                "get /devices/olt-1 --format yaml",
                "diff main~1 main",
                "log",
                "show main",
                "blame /devices/olt-1",
                "watch /** --from main~1 -n 1")) {
            assertThat(revtree.run(command.split(" ")).succeeds().out())
                    .as(command)
                    .contains("8m")
                    .doesNotContain("\u009b");
        }
        assertThat(revtree.run("get", "/devices/" + hiding).err())
                .contains("8m")
                .doesNotContain("\u009b");
    }

    @Test
    void lessShowsColoursWhateverTheUserSetsForIt() throws IOException {
        Path options = folder.resolve("options");
        revtree.onTerminal().with("PAGER", "cat >/dev/null; printf %s \"$LESS\" > '" + options + "'");
        revtree.run("log").succeeds();
        assertThat(options).hasContent("FRX");
        revtree.with("LESS", "-MS").run("log").succeeds();
        assertThat(options).hasContent("-R -MS");
    }

    @Test
    void leavingThePagerEndsTheCommandWithoutAnError() {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(),
                Map.of("PAGER", "true"));
        try (Pager pager = new Pager(terminal)) {
            Output out = new Output(pager);
            assertThatThrownBy(() -> {
                        while (true) {
                            out.line("more");
                        }
                    })
                    .isInstanceOf(Output.ReaderGoneException.class);
        }
    }

    @Test
    void aMomentIsInThePastOrInTheFuture() {
        assertThat(Style.moment(Duration.ofMinutes(3))).isEqualTo("3 minutes ago");
        assertThat(Style.moment(Duration.ofSeconds(-20))).isEqualTo("in 20 seconds");
        assertThat(Style.moment(Duration.ofMillis(-500))).isEqualTo("now");
    }
}
