package io.revtree.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The arguments that {@code revtree.cmd} passes in an environment variable. As arguments of {@code java.exe}, they would lose the
 * characters that the ANSI code page lacks, and their wildcards would be replaced by the names of files.
 */
final class WindowsArguments {

    /** The property that names the variable. Unlike the variable, child processes do not inherit it. */
    private static final String PROPERTY = "revtree.argumentsVariable";

    private WindowsArguments() {}

    /** Returns the arguments from the launcher, or else the given ones. */
    static String[] orElse(String[] given) {
        String variable = System.getProperty(PROPERTY);
        return variable == null
                ? given
                : split(Objects.requireNonNullElse(System.getenv(variable), "")).toArray(String[]::new);
    }

    /** Splits a command line by the rules of Microsoft's C runtime. */
    static List<String> split(String line) {
        List<String> arguments = new ArrayList<>();
        StringBuilder argument = new StringBuilder();
        boolean hasBegun = false;
        boolean isQuoted = false;
        int backslashes = 0;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            boolean separates = !isQuoted && (next == ' ' || next == '\t');
            if (next == '"') {
                argument.setLength(argument.length() - (backslashes + 1) / 2); // before a quote, two stand for one
                if (backslashes % 2 == 1) {
                    argument.append('"');
                } else if (isQuoted && line.startsWith("\"", i + 1)) {
                    argument.append('"');
                    i++;
                } else {
                    isQuoted = !isQuoted;
                }
            } else if (!separates) {
                argument.append(next);
            } else if (hasBegun) {
                arguments.add(argument.toString());
                argument.setLength(0);
            }
            hasBegun = !separates;
            backslashes = next == '\\' ? backslashes + 1 : 0;
        }
        if (hasBegun) {
            arguments.add(argument.toString());
        }
        return arguments;
    }
}
