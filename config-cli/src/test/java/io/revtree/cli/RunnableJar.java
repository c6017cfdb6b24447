package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Commands that start the runnable jar, and a signal that ends it. */
final class RunnableJar {

    private static final Path JAR = Path.of("target", "revtree.jar").toAbsolutePath();
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** An archive of classes, which saves a third of each start. The JVM ignores a missing one. */
    private static final Path ARCHIVE =
            Path.of("target", "tests-" + ProcessHandle.current().pid() + ".jsa").toAbsolutePath();

    /** JVM options for a quick and quiet start, as in the {@code revtree} script. */
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:cds*=off", "-Dsun.misc.unsafe.memory.access=allow");

    /** The command in a shell. */
    static final String REVTREE =
            command(List.of()).stream().map(word -> "'" + word + "' ").collect(Collectors.joining());

    private RunnableJar() {}

    /** Returns the command that runs the jar with some arguments. */
    static List<String> command(List<String> args, String... jvmOptions) {
        return command("-XX:SharedArchiveFile=" + ARCHIVE, List.of(jvmOptions), args);
    }

    /** Returns a command that also archives its classes for the later ones, unless that is done or the JVM cannot. */
    static List<String> archivingCommand(List<String> args) {
        if (Files.exists(ARCHIVE) || !System.getProperty("java.vm.info", "").contains("sharing")) {
            return command(args);
        }
        ARCHIVE.toFile().deleteOnExit();
        return command("-XX:ArchiveClassesAtExit=" + ARCHIVE, List.of(), args);
    }

    private static List<String> command(String archiveOption, List<String> jvmOptions, List<String> args) {
        List<String> command = new ArrayList<>(List.of(JAVA, archiveOption));
        command.addAll(OPTIONS);
        command.addAll(jvmOptions);
        command.addAll(List.of("-jar", JAR.toString()));
        command.addAll(args);
        return command;
    }

    /** Sends the signal of Ctrl-C, or SIGTERM in a background job of a shell, whose processes all ignore the former. */
    static void assertEndsOnSignal(Process process) throws IOException, InterruptedException {
        boolean isIgnored =
                new ProcessBuilder("sh", "-c", "kill -INT $$").start().waitFor() == 0;
        new ProcessBuilder("kill", isIgnored ? "-TERM" : "-INT", Long.toString(process.pid()))
                .start()
                .waitFor();
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).isEqualTo(isIgnored ? 143 : 130);
    }
}
