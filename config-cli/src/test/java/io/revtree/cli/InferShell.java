package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.revtree.cli.CommandLineRun.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A shell that follows the advice of {@code infer}, with all files in one folder. */
final class InferShell {
    final CommandLineRun revtree;
    private final Path folder;

    InferShell(Path folder) {
        this(folder, new CommandLineRun(folder));
    }

    InferShell(Path folder, CommandLineRun revtree) {
        this.folder = folder;
        this.revtree = revtree;
    }

    Result attempt(String line) {
        String[] parts = line.split(" > ", 2);
        Result result = revtree.run(Stream.of(ShownCommand.arguments(parts[0]))
                .map(word -> word.matches(
                                "in|later/\\w+|devices|hosts|groups|roles|\\w+_vars|\\w+\\.(key|proto|desc|csv|yaml)")
                        ? folder.resolve(word).toString()
                        : word)
                .toArray(String[]::new));
        if (parts.length > 1) {
            revtree.file(parts[1], result.out());
        }
        return result;
    }

    /** Runs a command that must succeed. */
    Result run(String line) {
        Result result = attempt(line);
        assertThat(result.code()).as("%s", result).isZero();
        return result;
    }

    /** Infers a schema, and runs the commands that infer names. */
    Result adopt(String arguments) {
        return follow(run("revtree infer " + arguments + " > net.proto"));
    }

    /** Extends the schema, and runs the commands that infer names. */
    Result extend(String arguments) {
        return follow(run("revtree infer --extend " + arguments + " > extended.proto"));
    }

    /** Runs the commands that another one has printed, with the key file of {@link #adopt}. */
    Result follow(Result advice) {
        advice.err()
                .lines()
                .filter(line -> line.startsWith("  revtree "))
                .forEach(line -> run(line.replace("KEY_FILE", "net.key")));
        return advice;
    }

    /** Returns the native form of a node, with its secrets. */
    JsonElement exported(String path) {
        return JsonParser.parseString(run("revtree export --native " + path
                        + (Files.exists(folder.resolve("net.key")) ? " --reveal --key-file net.key" : ""))
                .out());
    }

    /** Returns the native form of an effective node, with its secrets. */
    JsonElement effective(String path) {
        return exported(path + " --effective");
    }
}
