package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types into real shells, and checks the arguments that revtree gets after the Tab key has completed them. */
@Tag("ci")
class ShellCompletionTest {

    /** A key with the characters that shells treat specially. */
    private static final String KEY = "a 1's \"2\"/02:ü$";

    private static final String PATH = "/adapters/a 1's \"2\"%2F02:ü$";

    @TempDir
    private Path folder;

    private CommandLineRun revtree;

    @BeforeEach
    void createTree() throws IOException {
        revtree = new CommandLineRun(folder).initSmall();
        revtree.run("add", "/adapters", "--json", "{\"id\": \"" + KEY.replace("\"", "\\\"") + "\"}")
                .commit();
        program("real", "exec " + ArchivedCommand.get() + " \"$@\"\n");
    }

    /** Installs a revtree that completes by the given command, and only prints its arguments when it is entered. */
    private void completeBy(String command) {
        program("revtree", """
                [ "$1" != __complete ] || { COMMAND; exit; }
                echo "GOT $(printf '[%s]' "$@") END"
                """.replace("COMMAND", command));
    }

    /** Lets this JVM complete, through two named pipes, which saves the start of a JVM for each Tab key. */
    private Closeable completeHere() throws IOException, InterruptedException {
        Path request = folder.resolve("request");
        Path answer = folder.resolve("answer");
        assertThat(new ProcessBuilder("mkfifo", request.toString(), answer.toString())
                        .start()
                        .waitFor())
                .isZero();
        completeBy("printf '%s\\0' \"$@\" >'" + request + "'; cat '" + answer + "'");
        Thread answering = new Thread(() -> {
            try {
                for (String words = Files.readString(request); !words.isEmpty(); words = Files.readString(request)) {
                    String[] arguments = words.substring(0, words.length() - 1).split("\0", -1);
                    Files.writeString(answer, revtree.run(arguments).out());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        answering.setDaemon(true);
        answering.start();
        return () -> new RandomAccessFile(request.toFile(), "rw").close(); // an empty request ends the thread
    }

    private void program(String name, String script) {
        Path file = revtree.file("bin/" + name, "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Map<String, String> environment() {
        return Map.of(
                "PATH",
                folder.resolve("bin") + File.pathSeparator + System.getenv("PATH"),
                "REVTREE_STORE",
                "rocksdb:" + revtree.store(),
                "ZDOTDIR",
                folder.toString(),
                "PAGER",
                "sed s/^/PAGED/",
                "CI",
                "",
                "NO_COLOR",
                "");
    }

    private ShellSession start(String shell, String command) throws IOException {
        assumeTrue(ShellSession.isInstalled("script"), "script is not installed");
        assumeTrue(ShellSession.isInstalled(shell), shell + " is not installed");
        revtree.file("completion", revtree.run("completion", shell).succeeds().out());
        return ShellSession.start(command, folder, environment());
    }

    /** Types a command with Tab keys, and checks which arguments it gets. */
    private static void completes(ShellSession shell, String typed, String arguments) throws IOException {
        assertThat(shell.type("revtree " + typed + "\r", " END")).as(typed).contains("GOT " + arguments + " END");
    }

    private static void completesEverything(ShellSession shell) throws IOException {
        completes(shell, "bla\t/ad\t/a\t", "[blame][" + PATH + "]");
        completes(shell, "get --branch=m\t '/adapters/a 1\t", "[get][--branch=main][" + PATH + "]");
        completes(shell, "import comp\t", "[import][completion]");
    }

    @Test
    void bashCompletesCommandsOptionsBranchesAndPaths() throws IOException {
        revtree.file(".bashrc", ". ./completion\nPS1='" + ShellSession.PROMPT + "'\n");
        completeBy("real \"$@\"");
        try (ShellSession shell = start("bash", "bash --noprofile --rcfile .bashrc -i")) {
            completesEverything(shell);
            // Bash replaces only what follows the colon.
            completes(
                    shell,
                    "merge --take ours:/adapters/a\\ 1\\'s\\ \\\"2\\\"%2F02:\t",
                    "[merge][--take][ours:" + PATH + "]");
        }
    }

    @Test
    @SuppressWarnings("try")
    void zshCompletesCommandsOptionsBranchesAndPaths() throws Exception {
        revtree.file(".zshrc", "autoload -U compinit\ncompinit -u -D\n. ./completion\n");
        try (ShellSession shell = start("zsh", "zsh -d -i");
                Closeable _ = completeHere()) {
            completesEverything(shell);
        }
    }

    @Test
    @SuppressWarnings("try")
    void fishCompletesCommandsOptionsBranchesAndPaths() throws Exception {
        revtree.file("prompt.fish", "function fish_prompt; echo -n '" + ShellSession.PROMPT + "'; end\n");
        try (ShellSession shell = start("fish", "fish --no-config -C '. ./prompt.fish; . ./completion' -i");
                Closeable _ = completeHere()) {
            completesEverything(shell);
        }
    }

    @Test
    void aRealTerminalGetsColoursAndAPagerAndAPipeDoesNot() throws IOException {
        assumeTrue(ShellSession.isInstalled("script"), "script is not installed");
        try (ShellSession shell = ShellSession.start("sh -i", folder, environment())) {
            assertThat(shell.type("real log; echo TH'E END'\r", "THE END"))
                    .contains("PAGED\u001b[33m")
                    .doesNotContain("Z\ttester");
            assertThat(shell.type("real log | cat; echo TH'E END'\r", "THE END"))
                    .doesNotContain("PAGED")
                    .contains("Z\ttester\tsmall");
        }
    }
}
