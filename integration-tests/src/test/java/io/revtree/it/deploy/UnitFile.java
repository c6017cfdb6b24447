package io.revtree.it.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A systemd unit, translated into shell commands for tests that have no systemd. */
record UnitFile(String text) {

    static UnitFile read(Path file) throws IOException {
        return new UnitFile(Files.readString(file));
    }

    /** Returns the installation commands at the top of the file. */
    String steps() {
        return values("#   ").collect(Collectors.joining("\n"));
    }

    /** Returns the value of a setting that the unit has once. */
    String setting(String name) {
        return values(name + "=").findFirst().orElseThrow();
    }

    /** Returns a script that runs the unit's commands in its folder and with its environment, and ends at the first failure. */
    String script() {
        // As in systemd, variables are split into words, but no file names are matched.
        Stream<String> start = Stream.of("set -ef", "cd " + setting("WorkingDirectory"));
        Stream<String> variables = values("Environment=").map(variable -> "export '" + variable + "'");
        Stream<String> files = values("EnvironmentFile=")
                .map(file -> (file.startsWith("-") ? "[ ! -e " + file.substring(1) + " ] || " : "")
                        + "while read -r line; do export \"$line\"; done <" + file.replaceFirst("^-", ""));
        Stream<String> checks = values("ExecStartPre=").map(command -> command.replace("$$", "$"));
        return List.of(start, variables, files, checks, Stream.of("exec " + setting("ExecStart"))).stream()
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
    }

    private Stream<String> values(String beginning) {
        return text.replaceAll("\\\\\n#?", "")
                .lines()
                .filter(line -> line.startsWith(beginning))
                .map(line -> line.substring(beginning.length()));
    }
}
