package io.revtree.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the progress of work that reports nothing itself. */
class StepProgressTest {

    @Test
    @Timeout(120)
    void aStepIsRepeatedWhileItsThreadIsBusy() throws IOException {
        Pipe screen = Pipe.open();
        try (OutputStream err = Channels.newOutputStream(screen.sink());
                BufferedReader lines = new BufferedReader(Channels.newReader(screen.source(), UTF_8));
                StepProgress progress = new StepProgress(new Terminal(
                        InputStream.nullInputStream(),
                        OutputStream.nullOutputStream(),
                        err,
                        Map.of(),
                        Duration.ZERO,
                        true))) {
            progress.begin("writing");

            assertThat(lines.lines().limit(3))
                    .hasSize(3)
                    .allMatch(line -> line.matches("revtree: writing, \\d+ s so far"));
        }
    }
}
