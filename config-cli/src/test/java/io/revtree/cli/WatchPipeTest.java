package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code watch} in a process of its own, whose stdout is a pipe. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class WatchPipeTest {

    @TempDir
    private Path folder;

    @Test
    void watchEndsWithItsReaderAlthoughItHasNothingMoreToPrint() throws Exception {
        assumeTrue(ProgramRun.of(folder, List.of("tail", "--version"), Map.of())
                .out()
                .contains("GNU coreutils"));
        CommandLineRun cli = new CommandLineRun(folder).initSmall();
        Process watch = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "watch",
                        "/adapters/*",
                        "--state",
                        "--store",
                        "rocksdb:" + cli.store())
                .redirectError(folder.resolve("watch.log").toFile())
                .start();
        try {
            try (BufferedReader lines = watch.inputReader(StandardCharsets.UTF_8)) {
                assertThat(lines.readLine()).contains("\"kind\":\"STATE\"");
                assertThat(lines.readLine()).contains("\"kind\":\"RESYNC\"");
                cli.run("set", "/adapters/xgs", "vendor=Acme").commit();
                assertThat(lines.readLine()).contains("\"kind\":\"UPDATE\"");
            }
            assertThat(watch.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(watch.exitValue()).isZero();
        } finally {
            watch.destroyForcibly();
        }
    }
}
