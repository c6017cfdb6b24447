package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests for help, the version, errors in arguments, and output streams. */
class UsageTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "infer",
                "init",
                "import",
                "export",
                "plan",
                "apply",
                "get",
                "ls",
                "find",
                "set",
                "add",
                "edit",
                "rm",
                "mv",
                "seal",
                "refs",
                "check",
                "log",
                "show",
                "diff",
                "blame",
                "tag",
                "restore",
                "undo",
                "branch",
                "merge",
                "cherry-pick",
                "revert",
                "propose",
                "proposals",
                "comment",
                "approve",
                "reject",
                "land",
                "confirm",
                "rollback",
                "unconfirmed",
                "watch",
                "reconcile",
                "agent",
                "status",
                "retry",
                "pause",
                "resume",
                "rollout",
                "login",
                "logout",
                "whoami",
                "access",
                "keygen",
                "rekey",
                "migrate",
                "copy",
                "backup",
                "verify",
                "schema",
                "folders",
                "compress",
                "upgrade",
                "demo",
                "completion"
            })
    @Tag("ci")
    void everyCommandHasHelp(String command) {
        CommandLineRun.Result help =
                new CommandLineRun(folder).run(command, "--help").succeeds();
        assertThat(help.out()).startsWith("Usage: revtree " + command);
        assertThat(help.out().lines()).allMatch(line -> line.length() <= 100);
        assertThat(new CommandLineRun(folder).run("help", command).succeeds().out())
                .isEqualTo(help.out());
    }

    @Test
    void theHelpListsEachCommandOnOneLineOfAGroup() {
        String help = new CommandLineRun(folder).run("--help").succeeds().out();
        assertThat(help.lines()).allMatch(line -> line.length() <= 100);
        String list = help.substring(help.indexOf("Start:"), help.indexOf("PATH is"));
        assertThat(list.lines().filter(line -> line.endsWith(":")))
                .containsExactly(
                        "Start:",
                        "Read:",
                        "Change:",
                        "History:",
                        "Branches:",
                        "Files:",
                        "Review:",
                        "Confirmed commits:",
                        "Reconcilers:",
                        "Secrets:",
                        "Server:",
                        "Maintenance:",
                        "Help:");
        assertThat(list.lines().filter(line -> line.startsWith(" ")))
                .allMatch(line -> line.matches("  [a-z-]+ +[A-Z].*\\."))
                .map(line -> line.strip().split(" ", 2)[0])
                .containsExactlyElementsOf(Commands.byName().keySet().stream()
                        .filter(name -> !name.equals("__complete"))
                        .toList());
        assertThat(new CommandLineRun(folder).run("help").out()).isEqualTo(help);
    }

    @Test
    void theVersionIsOneLine() {
        assertThat(new CommandLineRun(folder).run("--version").lines())
                .singleElement()
                .asString()
                .startsWith("revtree ");
    }

    @Test
    void wrongArgumentsEndWithExitCode2() {
        CommandLineRun revtree = new CommandLineRun(folder);
        revtree.run().fails(2, "a command is missing");
        revtree.run("frobnicate").fails(2, "there is no command frobnicate");
        revtree.run("get", "/", "--colour").fails(2, "there is no option --colour");
        revtree.run("get").fails(2, "PATH", "revtree get --help");
        revtree.run("get", "/", "/devices").fails(2, "the argument \"/devices\" is one too many");
        revtree.run("get", "/", "--depth", "x").fails(2, "'x' is not a whole number");
        revtree.run("log", "-n", "9999999999999999999").fails(2, "is not a whole number, or it is too large");
        revtree.run("get", "/", "--depth", "1", "--deep").fails(2, "revtree: --depth");
        revtree.run("demo", "here", "--page").fails(2, "--page writes no files; leave out here");
        revtree.run("demo", "--port", "7380").fails(2, "add --page");
        revtree.run("demo", "--page", "--port", "70000").fails(2, "a port is 0 to 65535, not 70000");
        revtree.run("set", "/", "name=\uFFFD").fails(2, "LC_ALL=C.UTF-8");
    }

    @Test
    void anArgumentThatBeginsWithAtIsNotReadAsAFile() {
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        revtree.run("set", "/", "name=@home").commit();
        revtree.run("add", "/devices", "--json", "{\"id\": \"@x\"}").commit();
        assertThat(revtree.run("get", "/devices/@x").out()).contains("@x");
    }

    @Test
    void aStackTraceIsShownOnlyOnRequest() {
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        assertThat(revtree.run("get", "/devices/absent").err()).doesNotContain("\tat ");
        assertThat(revtree.run("get", "/devices/absent", "--stacktrace").err()).contains("\tat io.revtree.");
    }

    @Test
    void aClosedPipeIsNotAnError() {
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertThat(runInto(failing("Broken pipe"), err, revtree)).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void aFailedWriteToStdoutIsAnError() {
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertThat(runInto(failing("No space left on device"), err, revtree)).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo("revtree: the results cannot be written: No space left on device\n");
        assertThat(runInto(failing("No space left on device"), err, revtree, "get", "--help"))
                .isEqualTo(1);
    }

    @Test
    void aCommitThatCannotBePrintedIsToldAndIsASuccess() {
        CommandLineRun revtree = new CommandLineRun(folder).initSmall();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertThat(runInto(failing("No space left on device"), err, revtree, "set", "/", "name=x"))
                .isZero();
        String head = revtree.run("log", "--long", "-n", "1").lines().get(0).substring(0, 64);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo("revtree: commit " + head
                        + " was made, but the results cannot be written: No space left on device\n");
        assertThat(revtree.run("get", "/").out()).contains("\"name\": \"x\"");
    }

    private static int runInto(OutputStream out, OutputStream err, CommandLineRun revtree) {
        return runInto(out, err, revtree, "log");
    }

    private static int runInto(OutputStream out, OutputStream err, CommandLineRun revtree, String... command) {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(), out, err, Map.of("REVTREE_STORE", "rocksdb:" + revtree.store()));
        return Main.run(terminal, command);
    }

    private static OutputStream failing(String reason) {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(reason);
            }
        };
    }
}
