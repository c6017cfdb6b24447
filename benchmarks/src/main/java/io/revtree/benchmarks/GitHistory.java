package io.revtree.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A Git repository like the tree of {@link LongHistory}, with Git's filters of changed paths: files in 100 folders, of which each commit
 * changes one at random. It is deleted afterwards.
 */
final class GitHistory implements AutoCloseable {

    private static final int FOLDERS = 100;

    private final Path folder = FreshStore.newFolder();

    GitHistory(int files, int commits) {
        Path script = folder.resolve("script");
        SplittableRandom random = new SplittableRandom(1);
        try (Writer out = Files.newBufferedWriter(script)) {
            out.write(commit(0));
            for (int file = 0; file < files; file++) {
                out.write(change(file, 0));
            }
            for (int commit = 1; commit <= commits; commit++) {
                out.write(commit(commit) + change(1 + random.nextInt(files - 1), commit));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        run(git("init", "--bare", "--quiet"));
        run(git("fast-import", "--quiet").redirectInput(script.toFile()));
        run(git("commit-graph", "write", "--reachable", "--changed-paths", "--no-progress"));
    }

    private static String commit(int number) {
        return "commit refs/heads/main\ncommitter a <a> " + (1_700_000_000 + number) + " +0000\ndata 0\n";
    }

    private static String change(int file, int version) {
        return "M 644 inline " + path(file) + "\ndata <<END\n" + file + " " + version + "\nEND\n";
    }

    private static String path(int file) {
        return "d" + file % FOLDERS + "/f" + file;
    }

    /** Runs {@code git log} for a file that only the first commit changed. */
    void logOfUnchangedFile() {
        run(git("log", "--oneline", "main", "--", path(0)));
    }

    private ProcessBuilder git(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "--git-dir=" + folder.resolve("git")));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    private static void run(ProcessBuilder command) {
        try {
            if (command.start().waitFor() != 0) {
                throw new IllegalStateException(String.join(" ", command.command()) + " failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Git cannot be started; install it, or add -p git=false", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while Git was running", e);
        }
    }

    @Override
    public void close() {
        FreshStore.delete(folder);
    }
}
