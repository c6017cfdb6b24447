package io.revtree.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The way in which benchmarks start the command line: by the {@code revtree} script of this checkout. */
public final class CommandStarts {

    private CommandStarts() {}

    /** Returns the checkout whose command line is measured. */
    public static Path own() {
        return Path.of(
                Objects.requireNonNull(System.getenv("REVTREE_CHECKOUT"), "benchmarks/run sets REVTREE_CHECKOUT"));
    }

    /** Runs a command, and returns the lines of its stdout and stderr. */
    static List<String> output(String store, Path folder, String... arguments) {
        List<String> program = new ArrayList<>(List.of(own().resolve("revtree").toString()));
        program.addAll(List.of(arguments));
        Path output = folder.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder(program).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("REVTREE_STORE", store);
        try {
            int code = builder.start().waitFor();
            if (code != 0) {
                throw new IllegalStateException(
                        program + " ended with exit code " + code + ": " + Files.readString(output));
            }
            return Files.readAllLines(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
