package io.revtree.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@code console} block of the manual: commands after {@code $}, each followed by its output. In the output, "…" stands for any text, and
 * ids, times and processes stand for any others.
 */
public record ShownSession(List<Step> steps) {

    private static final Pattern VARIABLE =
            Pattern.compile("…|\\b[0-9a-f]{12,64}\\b|process \\d+ on \\S+|\\d+ \\w+ ago|\\b\\d+m\\b");

    /** One command with the lines that the page shows below it. */
    public record Step(String command, List<String> output) {

        /** Returns whether a command has printed just the shown lines. Stdout and stderr have no common order. */
        public boolean matches(CommandLineRun.Result result) {
            List<String> printed = (result.out() + result.err()).lines().toList();
            return printed.size() == output.size()
                    && output.stream()
                            .allMatch(line ->
                                    printed.stream().anyMatch(patternOf(line).asMatchPredicate()));
        }

        /** Runs the command, after a function has replaced its names of files. */
        public CommandLineRun.Result run(CommandLineRun cli, UnaryOperator<String> localized) {
            return cli.run(ShownCommand.arguments(localized.apply(command)));
        }
    }

    /** Reads the first {@code console} block below a heading of a page, such as {@code guides/agents.md}. */
    public static ShownSession below(String page, String heading) throws IOException {
        String block = Files.readString(Path.of("../docs", page))
                .split(Pattern.quote(heading + "\n"), 2)[1]
                .split("```console\n", 2)[1]
                .split("```", 2)[0];
        return new ShownSession(Stream.of(block.split("(?m)^\\$ ", -1))
                .skip(1)
                .map(text -> text.lines().toList())
                .map(lines -> new Step(lines.get(0), lines.subList(1, lines.size())))
                .toList());
    }

    /** Runs all commands, and compares their output with the page. */
    public void replay(CommandLineRun cli, UnaryOperator<String> localized) {
        assertThat(steps).isNotEmpty();
        for (Step step : steps) {
            CommandLineRun.Result result = step.run(cli, localized);
            assertThat(step.matches(result))
                    .as("%s has printed:%n%s%s", step.command(), result.out(), result.err())
                    .isTrue();
        }
    }

    private static Pattern patternOf(String line) {
        return Pattern.compile(
                Stream.of(VARIABLE.split(line, -1)).map(Pattern::quote).collect(joining(".*")));
    }
}
