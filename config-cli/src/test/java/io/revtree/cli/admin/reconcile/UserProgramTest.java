package io.revtree.cli.admin.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.cli.RunningCommand;
import io.revtree.reconciler.internal.engine.ProgramExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
class UserProgramTest {

    /** More than a pipe holds. */
    private static final String LARGE = "x".repeat(1 << 20);

    private static final Duration NEVER = Duration.ofMinutes(10);

    /** A script that notes its own process, a child, an orphan in another group and a child in another session. */
    private static final String FAMILY = """
            cd "$0"
            cat
            sleep 600 & echo $! >>all
            (timeout 600 sleep 600 & echo $! >>all)
            setsid sleep 600 & echo $! >>all
            echo $$ >>all
            mv all pids
            wait
            """;

    @TempDir
    private Path folder;

    private UserProgram script(String text) {
        return new UserProgram(List.of("sh", "-c", "cd \"$0\"\n" + text, folder.toString()), Map.of(), NEVER);
    }

    @Test
    void argumentsReachTheProgramAsTheyAre() throws Exception {
        assertThat(new UserProgram(List.of("echo", "$HOME", "*", "a;b"), Map.of(), NEVER).run(""))
                .isEqualTo(new ProgramExit(0, "$HOME * a;b"));
    }

    @Test
    void theOutputIsStderrOrElseStdout() throws Exception {
        assertThat(script("echo out; echo err >&2; exit 3").run("")).isEqualTo(new ProgramExit(3, "err"));
        assertThat(script("cat; echo >&2; exit 65").run("Söhne")).isEqualTo(new ProgramExit(65, "Söhne"));
    }

    @Test
    void aProgramNeedNotReadALargeInputAndMayEchoIt() throws Exception {
        assertThat(script("true").run(LARGE)).isEqualTo(new ProgramExit(0, ""));
        assertThat(script("cat; echo; echo end").run(LARGE)).isEqualTo(new ProgramExit(0, "end"));
    }

    @Test
    void aLongOutputIsCutBetweenLines() throws Exception {
        String output = script("seq 100000 200000 >&2").run("").output();

        assertThat(output).hasSizeBetween(1_700, 1_900).endsWith("\n200000");
        assertThat(output.lines()).allMatch(line -> line.length() == 6);
    }

    @Test
    void aLongLineIsWholeOrLeftOut() throws Exception {
        String line = "y".repeat(5_000);

        assertThat(script("echo first; cat").run(line).output()).isEqualTo(line);
        assertThat(script("cat").run(LARGE).output()).isEqualTo("(the last line is too long to be shown)");
    }

    @Test
    void theUnfinishedLineOfAKilledProgramIsLeftOut() throws Exception {
        assertThat(script("printf 'whole\\nhal'; kill -9 $$").run("")).isEqualTo(new ProgramExit(137, "whole"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDaemonThatKeepsThePipesOpenNeitherDelaysTheEndNorIsKilled() throws Exception {
        ProgramExit exit = script("exec 3<&0; sleep 600 <&3 & echo $!").run(LARGE);
        try {
            assertThat(isRunning(exit.output())).isTrue();
        } finally {
            ProcessHandle.of(Long.parseLong(exit.output())).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anInterruptKillsChildrenOrphansAndThoseThatAreForkedMeanwhile() throws Exception {
        UserProgram program = script("""
                trap '' TERM INT HUP
                echo $$ >>pids
                sleep 600 & echo $! >>pids
                (sleep 600 & echo $! >>pids)
                setsid sh -c '(sleep 600 & echo $! >>pids); touch detached; exec sleep 600' & echo $! >>pids
                for n in $(seq 200); do (sleep 600 & echo $! >>pids); touch forking; sleep 0.005; done
                wait
                """);
        FutureTask<ProgramExit> run = new FutureTask<>(() -> program.run(LARGE));
        Thread caller = new Thread(run);
        caller.start();
        RunningCommand.await(
                () -> Files.exists(folder.resolve("forking")) && Files.exists(folder.resolve("detached")),
                () -> "the script forks");

        caller.interrupt();

        assertThatThrownBy(run::get).hasCauseInstanceOf(InterruptedException.class);
        assertThat(Files.readAllLines(folder.resolve("pids")))
                .hasSizeGreaterThanOrEqualTo(6)
                .allSatisfy(pid -> assertThat(isRunning(pid)).as(pid).isFalse());
    }

    /** A process that runs {@link #FAMILY} in a folder, and never enforces the time-out itself. */
    static final class Caller {
        public static void main(String[] args) throws Exception {
            new UserProgram(List.of("sh", "-c", FAMILY, args[0]), Map.of(), Duration.parse(args[1])).run("");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @EnabledOnOs(OS.LINUX)
    @Tag("ci")
    void aRunEndsWithItsCallerOrAtItsTimeOut(boolean isCallerKilled) throws IOException {
        Process caller = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Caller.class.getName(),
                        folder.toString(),
                        (isCallerKilled ? NEVER : Duration.ofSeconds(2)).toString())
                .start();
        try {
            RunningCommand.await(() -> Files.exists(folder.resolve("pids")), () -> "the script forks");
            List<String> pids = Files.readAllLines(folder.resolve("pids"));
            if (isCallerKilled) {
                caller.destroyForcibly();
            }

            RunningCommand.await(() -> pids.stream().noneMatch(UserProgramTest::isRunning), () -> pids + " end");
        } finally {
            caller.destroyForcibly();
        }
    }

    private static boolean isRunning(String pid) {
        try {
            return !Files.readString(Path.of("/proc", pid, "stat")).matches("(?s).*\\) [ZX] .*");
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void aProgramThatCannotBeStartedIsRefusedWithTheReason() throws IOException {
        Path file = folder.resolve("push.sh");
        assertRefused("echo hello", "not on the PATH; no shell is used");
        assertRefused("", "not on the PATH");
        assertRefused(file.toString(), "there is no such file");
        assertRefused("./absent.sh", "in the current folder, " + Path.of("").toAbsolutePath());
        assertRefused(folder.toString(), "it is not a file");
        Files.writeString(file, "#!/bin/sh\r\n");
        assertRefused(file.toString(), "chmod +x");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        assertRefused(file.toString(), "carriage return");
        Files.writeString(file, "#! /no/python -u\n");
        assertRefused(file.toString(), "the interpreter /no/python,");
    }

    private static void assertRefused(String program, String reason) {
        assertThatThrownBy(() -> new UserProgram(List.of(program), Map.of(), NEVER))
                .hasMessageContainingAll("'" + program + "' cannot be started", reason);
    }

    @Test
    void aProgramInheritsNoVariableThatLeadsToTheStoreOrTheKey() {
        Map<String, String> own = Map.of("HOME", "h", "REVTREE_KEY_FILE", "k", "PASS", "p", "ETCDCTL_USER", "u");

        assertThat(ProgramEnvironment.of(own, "etcd://me:${env:PASS}@localhost/a"))
                .containsOnlyKeys("HOME", "ETCDCTL_USER");
        assertThat(ProgramEnvironment.of(own, "etcd:a")).containsOnlyKeys("HOME", "PASS");
        assertThat(ProgramEnvironment.of(Map.of("PGPASSWORD", "p"), "postgresql://me@db/a"))
                .isEmpty();
        assertThat(ProgramEnvironment.of(Map.of("PGPASSWORD", "p"), "memory:")).hasSize(1);
    }
}
