package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.CommandLineRun.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A new repository of the installed Git, which takes the stream of {@code export --git}. */
final class GitRepository {

    private final Path folder;
    private final Path work;

    GitRepository(Path parent) throws IOException {
        folder = Files.createTempDirectory(parent, "git");
        work = Files.createDirectory(folder.resolve("work"));
        git("init", "--quiet", "--initial-branch=main");
    }

    /** Returns a repository with a successful export, in which {@code git fsck} finds nothing. */
    static GitRepository of(Path parent, Result export) throws IOException {
        assertThat(export.code()).as(export.err()).isZero();
        GitRepository repository = new GitRepository(parent);
        repository.fastImport(export).succeeds();
        repository.git(
                "symbolic-ref",
                "HEAD",
                repository
                        .git("for-each-ref", "--format=%(refname)", "refs/heads")
                        .get(0));
        assertThat(repository.git("fsck", "--strict", "--full", "--no-progress"))
                .isEmpty();
        return repository;
    }

    ProgramRun fastImport(Result export) throws IOException {
        Files.writeString(folder.resolve("stream"), export.out());
        return run(List.of("sh", "-c", "git -C work fast-import --quiet <stream"));
    }

    /** Runs a command that must succeed, and returns its lines. */
    List<String> git(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", "work"));
        command.addAll(List.of(arguments));
        return run(command).succeeds().out().lines().toList();
    }

    private ProgramRun run(List<String> command) {
        try {
            return ProgramRun.of(folder, command, Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Checks a revision out, and returns the directory with its files. */
    Path checkout(String revision) {
        git("checkout", "--quiet", "--force", "--detach", revision);
        return work;
    }

    /** Checks that the commits of {@code main} are those of the shell's log, each with the files that {@code export --dir} gives it. */
    void assertHasFilesOf(CommandLineRun shell, List<String> commits, String... options) throws IOException {
        List<String> own = git("rev-list", "--reverse", "refs/heads/main");
        assertThat(own).hasSameSizeAs(commits);
        for (int i = 0; i < own.size(); i++) {
            Path expected = Files.createTempDirectory(folder, "export").resolve("config");
            List<String> command =
                    new ArrayList<>(List.of("export", "--dir", expected.toString(), "--at", commits.get(i)));
            command.addAll(List.of(options));
            Result export = shell.run(command.toArray(String[]::new));
            assertThat(export.code()).as(export.err()).isZero();
            assertThat(texts(checkout(own.get(i)).resolve("config")))
                    .as("commit %d", i)
                    .isEqualTo(texts(expected));
        }
    }

    /** Returns the ids in the log of a shell's branch, the oldest first. */
    static List<String> commitsOf(CommandLineRun shell) {
        List<String> ids = new ArrayList<>();
        shell.run("log").lines().stream()
                .filter(line -> !line.startsWith("--"))
                .forEach(line -> ids.add(0, line.split("\t", 2)[0]));
        return ids;
    }

    /** Returns the texts of all files below a directory by their relative paths. */
    static SortedMap<String, String> texts(Path directory) throws IOException {
        SortedMap<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(directory.relativize(file).toString(), Files.readString(file));
            }
        }
        return texts;
    }
}
