package io.revtree.cli;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/** The manual's page of commands is generated from their help, with every argument, option and example. */
class CommandReferenceTest {

    private static final Path PAGE = Path.of("../docs/reference/commands.md");
    private static final String MARK = "<!-- generated: the rest of this page -->\n";

    /** An option that so many commands have with the same words is described once. */
    private static final int SHARING_COMMANDS_MIN = 8;

    /** Words of the help that are typed as they are: options and environment variables. */
    private static final Pattern CODE = Pattern.compile("(?<![\\w-])--?[a-z][a-z-]*|\\b[A-Z]+(_[A-Z]+)+\\b");

    private final Map<String, List<CommandSpec>> groups = groups();
    private final Map<String, Long> uses = groups.values().stream()
            .flatMap(List::stream)
            .flatMap(CommandReferenceTest::options)
            .collect(groupingBy(CommandReferenceTest::row, TreeMap::new, counting()));

    @Test
    void thePageFollowsFromTheHelp() throws IOException {
        String present = Files.readString(PAGE).replace("\r\n", "\n");
        String renewed = present.substring(0, present.indexOf(MARK)) + MARK + page();
        Files.writeString(Path.of("target/commands.md"), renewed);

        assertThat(present.equals(renewed))
                .as("to update the page, run: cp config-cli/target/commands.md docs/reference/commands.md")
                .isTrue();
    }

    private static Map<String, List<CommandSpec>> groups() {
        Map<String, List<CommandSpec>> groups = new LinkedHashMap<>();
        for (Commands.Group group : Commands.GROUPS) {
            List<CommandSpec> commands = new ArrayList<>();
            group.commands()
                    .forEach((name, type) ->
                            commands.add(CommandSpec.forAnnotatedObject(type).name(name)));
            commands.removeIf(command -> command.usageMessage().hidden());
            groups.put(group.title(), commands);
        }
        return groups;
    }

    private String page() {
        StringBuilder page = new StringBuilder("\n| group | commands |\n|---|---|\n");
        groups.forEach((title, commands) -> page.append("| %s | %s |\n"
                .formatted(
                        title,
                        commands.stream()
                                .map(command -> "[%1$s](#%1$s)".formatted(command.name()))
                                .collect(joining(", ")))));
        page.append("\n## Common options\n\nEvery command takes these:\n");
        page.append(table(options(CommandSpec.forAnnotatedObject(new Revtree(Terminal.ofProcess())))
                .filter(option -> option.scopeType() == ScopeType.INHERIT)
                .map(CommandReferenceTest::row)));
        page.append("\nEach command below names those of the following options that it takes.\n");
        page.append(table(uses.keySet().stream().filter(this::isShared)));
        groups.forEach((title, commands) -> {
            page.append("\n## Commands: ").append(title).append('\n');
            commands.forEach(command -> page.append(section(command)));
        });
        return page.toString();
    }

    private String section(CommandSpec command) {
        StringBuilder text = new StringBuilder("\n### " + command.name() + "\n");
        text.append(block(synopsis(command)));
        text.append('\n')
                .append(prose(command.usageMessage().description(), "\n\n"))
                .append('\n');
        text.append(table(Stream.concat(
                        command.positionalParameters().stream().filter(argument -> !argument.hidden()),
                        options(command))
                .map(CommandReferenceTest::row)
                .filter(row -> !isShared(row))));
        String shared = options(command)
                .filter(option -> isShared(row(option)))
                .map(option -> "`" + option.longestName() + "`")
                .collect(joining(", "));
        if (!shared.isEmpty()) {
            text.append("\n[Common options](#common-options): ").append(shared).append(".\n");
        }
        return text + footer(command);
    }

    /** Returns the remarks below the options, and then the examples, which the help indents or puts behind "Example:". */
    private static String footer(CommandSpec command) {
        Map<Boolean, List<String>> lines = Stream.of(command.usageMessage().footer())
                .flatMap(line -> line.formatted().lines())
                .map(line -> line.replaceFirst("^Examples?:", " "))
                .filter(line -> !line.isBlank())
                .collect(partitioningBy(line -> line.startsWith(" ")));
        String remarks = prose(lines.getOrDefault(false, List.of()).toArray(String[]::new), " ");
        return (remarks.isEmpty() ? "" : "\n" + remarks + "\n") + block(lines.getOrDefault(true, List.of()).stream());
    }

    private boolean isShared(String row) {
        return uses.getOrDefault(row, 0L) >= SHARING_COMMANDS_MIN;
    }

    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(OptionSpec::longestName));
    }

    /** Returns the forms of a command with its required options and its arguments. */
    private static Stream<String> synopsis(CommandSpec command) {
        String[] custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            return Stream.of(custom);
        }
        StringBuilder text = new StringBuilder("revtree " + command.name());
        options(command)
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> text.append(" %s %s".formatted(option.longestName(), option.paramLabel())));
        command.positionalParameters().forEach(argument -> text.append(' ').append(label(argument)));
        return Stream.of(text.toString());
    }

    private static String label(PositionalParamSpec argument) {
        String label = argument.paramLabel()
                + (argument.isMultiValue() && !argument.paramLabel().contains("...") ? "..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static String row(ArgSpec argument) {
        String name = argument.paramLabel();
        if (argument instanceof OptionSpec option) {
            name = String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + name);
        }
        return Stream.of("`" + name + "`", prose(argument.description(), " "))
                .map(cell -> cell.replace("|", "\\|"))
                .collect(joining(" | ", "| ", " |\n"));
    }

    /** Returns lines of the help as Markdown that shows them as they are. */
    private static String prose(String[] lines, String joint) {
        String text = Stream.of(lines).flatMap(String::lines).collect(joining(joint));
        return CODE.matcher(text.replaceAll("[\\\\*<`\\[]", "\\\\$0")).replaceAll("`$0`");
    }

    private static String table(Stream<String> rows) {
        String all = rows.collect(joining());
        return all.isEmpty() ? "" : "\n| argument or option | meaning |\n|---|---|\n" + all;
    }

    private static String block(Stream<String> lines) {
        String all = lines.map(String::strip).collect(joining("\n")).strip();
        return all.isEmpty() ? "" : "\n```sh\n" + all + "\n```\n";
    }
}
