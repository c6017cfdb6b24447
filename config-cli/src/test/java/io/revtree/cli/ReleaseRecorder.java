package io.revtree.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records the command line of a release. It runs only on request, as {@code integration-tests/releases/README.md} describes. */
class ReleaseRecorder {

    @TempDir
    private Path folder;

    @Test
    void recordsTheCommandLine() throws IOException {
        EarlierRelease release = EarlierRelease.of(System.getProperty("revtree.it.release", "next"));
        Files.write(
                release.folder().resolve("commands.txt"),
                CommandModel.ofThisBuild().entrySet().stream()
                        .map(use -> use.getKey() + ": " + use.getValue())
                        .toList());
        CommandLineRun revtree = release.onItsTree(folder);
        Files.write(
                release.folder().resolve("output.txt"),
                Transcript.COMMANDS.stream()
                        .map(command -> Transcript.run(revtree, command).toString())
                        .toList());
    }
}
