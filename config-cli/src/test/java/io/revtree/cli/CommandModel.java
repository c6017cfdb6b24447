package io.revtree.cli;

import io.revtree.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** The options of all commands. */
final class CommandModel {

    private CommandModel() {}

    /** Returns each option behind the name of its command, as in {@code log -n}. */
    static Set<String> options() {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(),
                Map.of());
        String all = String.join(" ", Commands.byName().keySet());
        return options(Revtree.commandLine(terminal, "help", all).getCommandSpec(), "")
                .collect(Collectors.toSet());
    }

    private static Stream<String> options(CommandSpec command, String name) {
        return Stream.concat(
                command.optionsMap().keySet().stream().map(option -> name + option),
                command.subcommands().entrySet().stream()
                        .flatMap(each -> options(each.getValue().getCommandSpec(), name + each.getKey() + " ")));
    }
}
