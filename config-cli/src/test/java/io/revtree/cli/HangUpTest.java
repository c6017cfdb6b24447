package io.revtree.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests a commit with a deadline in a process of its own, on a terminal that the program {@code script} provides. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class HangUpTest {

    @TempDir
    private Path folder;

    @Test
    void aWaitingCommandOutlivesItsTerminalAndTakesItsCommitBackWhenItIsTerminated() throws Exception {
        assumeTrue(ShellSession.isInstalled("script"));
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        ProcessBuilder builder = new ProcessBuilder(
                "script",
                "-qfec",
                "exec \"$JAVA\" -XX:TieredStopAtLevel=1 io.revtree.cli.Main set /devices/olt-1 --confirm-within 10m <\"$INPUT\"",
                "/dev/null");
        builder.environment().keySet().removeIf(name -> name.startsWith("REVTREE_"));
        builder.environment()
                .putAll(Map.of(
                        "SHELL", "/bin/sh",
                        "JAVA",
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                        "CLASSPATH", System.getProperty("java.class.path"),
                        "INPUT", revtree.file("input.json", "{\"vlan\": 7}").toString(),
                        "REVTREE_STORE", "rocksdb:" + revtree.store()));
        Process terminal = builder.redirectErrorStream(true).start();
        List<ProcessHandle> command = List.of();
        try (BufferedReader screen = terminal.inputReader(UTF_8)) {
            assertThat(screen.lines().anyMatch(line -> line.contains(" to confirm, ")))
                    .isTrue();
            command = terminal.children().toList();
            terminal.getOutputStream().write("extend 5h\r".getBytes(UTF_8));
            terminal.getOutputStream().flush();
            assertThat(screen.lines().anyMatch(line -> line.startsWith("5h"))).isTrue();

            terminal.destroyForcibly().waitFor();
            assertThat(revtree.run("get", "/devices/olt-1").out()).contains("\"vlan\": 7");
            command.forEach(ProcessHandle::destroy);

            // An orphan that has ended may count as alive until somebody collects it, so this waits for the lock of the
            // store.
            RunningCommand.await(() -> revtree.run("tag", "later").code() == 0, () -> "the command ends");
            assertThat(revtree.run("log", "-n", "1").out()).contains("rolled back by");
            assertThat(revtree.run("get", "/devices/olt-1").out()).contains("\"vlan\": 5");
        } finally {
            command.forEach(ProcessHandle::destroyForcibly);
            terminal.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
        }
    }
}
