package io.revtree.cli;

import io.revtree.server.GeneratedTables;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The manual has a table of commands for each group of {@code revtree help}, with the first line of each description. */
class CommandTablesTest {

    private final GeneratedTables tables = new GeneratedTables("command", "purpose");

    @Test
    void theTablesFollowFromTheCommands() throws IOException {
        for (Commands.Group group : Commands.GROUPS) {
            group.commands()
                    .forEach((name, type) -> add(
                            group.title(), CommandSpec.forAnnotatedObject(type).name(name)));
        }
        tables.assertInPage("docs/reference/command-line.md");
    }

    private void add(String group, CommandSpec command) {
        if (command.subcommands().isEmpty()) {
            tables.add(
                    group, "`" + synopsis(command) + "`", command.usageMessage().description()[0]);
        }
        command.subcommands().values().forEach(below -> add(group, below.getCommandSpec()));
    }

    /** Returns the name of a command with its required options and its arguments. */
    private static String synopsis(CommandSpec command) {
        StringBuilder text = new StringBuilder(command.qualifiedName());
        command.options().stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> text.append(" %s %s".formatted(option.longestName(), option.paramLabel())));
        for (PositionalParamSpec argument : command.positionalParameters()) {
            String label = argument.paramLabel()
                    + (argument.isMultiValue() && !argument.paramLabel().contains("...") ? "..." : "");
            text.append(' ').append(argument.arity().min() == 0 ? "[" + label + "]" : label);
        }
        return text.toString();
    }
}
