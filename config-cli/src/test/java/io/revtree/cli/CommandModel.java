package io.revtree.cli;

import io.revtree.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Range;

/**
 * All options and arguments of the command line, to compare releases. The keys are options, such as {@code log -n}, and
 * positions of arguments, such as {@code log [0]}. The values say how many values each one takes, and whether it is
 * required.
 */
final class CommandModel {

    private static final String REQUIRED = " required";

    private final Map<String, String> uses = new TreeMap<>();

    private CommandModel() {}

    /** Returns the options and arguments of this build. */
    static Map<String, String> ofThisBuild() {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(),
                Map.of());
        CommandModel model = new CommandModel();
        String all = String.join(" ", Commands.byName().keySet());
        model.add(Revtree.commandLine(terminal, "help", all).getCommandSpec(), "");
        return model.uses;
    }

    /** Parses lines that consist of a key, a colon and a value. */
    static Map<String, String> read(List<String> lines) {
        Map<String, String> uses = new TreeMap<>();
        for (String line : lines) {
            int colon = line.lastIndexOf(": ");
            uses.put(line.substring(0, colon), line.substring(colon + 2));
        }
        return uses;
    }

    /**
     * Finds options and arguments that worked in an older release and do not work in a newer one.
     *
     * @return a line for each incompatible change; empty if there is none
     */
    static List<String> breaks(Map<String, String> older, Map<String, String> newer) {
        List<String> breaks = new ArrayList<>();
        older.forEach((key, use) -> {
            String now = newer.get(key);
            if (now == null
                    || range(now).min() > range(use).min()
                    || range(now).max() < range(use).max()) {
                breaks.add(key + ": was " + use + ", is " + now);
            }
        });
        newer.forEach((key, use) -> {
            String help = key.substring(0, key.indexOf(' ') + 1) + "-h";
            if (use.endsWith(REQUIRED)
                    && older.containsKey(help)
                    && !older.getOrDefault(key, "").endsWith(REQUIRED)) {
                breaks.add(key + ": is required now");
            }
        });
        return breaks;
    }

    private void add(CommandSpec command, String name) {
        command.optionsMap().forEach((option, spec) -> uses.put(name + option, use(spec)));
        for (PositionalParamSpec place : command.positionalParameters()) {
            uses.put(name + "[" + place.index() + "]", use(place));
        }
        command.subcommands().forEach((subcommand, line) -> add(line.getCommandSpec(), name + subcommand + " "));
    }

    private static Range range(String use) {
        return Range.valueOf(use.replace(REQUIRED, ""));
    }

    private static String use(ArgSpec spec) {
        return spec.arity() + (spec.required() ? REQUIRED : "");
    }
}
