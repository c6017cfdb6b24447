package io.revtree.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the layout of lists for a terminal and for a pipe. */
@Tag("ci")
class TableTest {

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    private Output output(boolean isTerminal, Style.Coloring coloring) {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                screen,
                OutputStream.nullOutputStream(),
                Map.of("TERM", "xterm"),
                Duration.ZERO,
                isTerminal);
        return new Output(screen, Style.of(terminal, coloring)).forPeople();
    }

    private List<String> shown() {
        return screen.toString(UTF_8).lines().toList();
    }

    private List<String> aligned(String... lines) {
        try (Table table = new Table(output(true, Style.Coloring.NEVER), "A", "B", "C")) {
            List.of(lines).forEach(table::line);
        }
        return shown();
    }

    @Test
    void shortRowsAndRemarksKeepTheirPlaces() {
        assertThat(aligned("one\ttwo\tthree", "-- a remark without columns", "1\t2", "\t\t3"))
                .containsExactly(
                        "A    B    C", "one  two  three", "-- a remark without columns", "1    2", "          3");
    }

    @Test
    void anEmptyTableHasNoHeadings() {
        assertThat(aligned()).isEmpty();
    }

    @Test
    void aCellIsAsWideAsTheTerminalShowsIt() {
        assertThat(aligned("東京都\tx", "🚀\tx", "e\u0301\tx", "\u202e\tx", "ｱü\tx"))
                .containsExactly("A       B  C", "東京都  x", "🚀      x", "e\u0301       x", "\\u202e  x", "ｱü      x");
    }

    @Test
    void coloursTakeNoRoom() {
        Output out = output(true, Style.Coloring.ALWAYS);
        try (Table table = new Table(out, "A", "B")) {
            table.line(out.style().conflict("red") + "\tx");
            table.line("plain\tx");
        }
        assertThat(shown())
                .containsExactly(
                        "\u001b[1mA\u001b[m      \u001b[1mB\u001b[m", "\u001b[1;31mred\u001b[m    x", "plain  x");
    }

    @Test
    void aRowContinuesBelowAVeryLongCell() {
        String wide = "w".repeat(65);
        assertThat(aligned("one\t" + wide + "\tx", "1\t2\t" + wide))
                .containsExactly("A    B  C", "one  " + wide, "        x", "1    2  " + wide);
    }

    @Test
    void aLongListIsPrintedWhileItGrowsAndRepeatsItsHeadingsOnlyForWiderColumns() {
        try (Table table = new Table(output(true, Style.Coloring.NEVER), "A", "B")) {
            for (int i = 0; i < 2_000; i++) {
                table.line("a\tb");
            }
            assertThat(shown()).hasSize(2_001).containsOnlyOnce("A  B");
            table.line("wider\tb");
        }
        assertThat(shown()).endsWith("a  b", "A      B", "wider  b");
    }

    @Test
    void largeRowsAreNotCollected() {
        try (Table table = new Table(output(true, Style.Coloring.NEVER), "A", "B")) {
            table.line("a\t" + "b".repeat(1 << 20));
            assertThat(shown()).hasSize(2);
        }
    }

    @Test
    void aPipeGetsTheLinesAsTheyAre() {
        Output out = output(false, Style.Coloring.AUTO);
        try (Table table = new Table(out, "A", "B")) {
            table.line("東京\t x \t");
        }
        out.flush();
        assertThat(screen.toString(UTF_8)).isEqualTo("東京\t x \t\n");
    }
}
