package io.revtree.cli;

import io.revtree.service.value.FieldAssignment;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The arguments of a command that takes values, which may be secrets. A slip makes a value the path, the parameter of an option or an
 * argument too many, and an error would quote it before any schema is known.
 */
final class TypedValues {

    /** The arguments of a command that takes no values. */
    static final TypedValues NONE = new TypedValues(List.of());

    private static final Set<String> COMMANDS = Set.of("set", "add", "seal", "find");

    private static final Pattern OPTION = Pattern.compile("(?s)-.|--[a-z-]++(=.*)?");

    private final List<String> arguments;

    private TypedValues(List<String> arguments) {
        this.arguments = arguments;
    }

    /** Returns the values among the arguments of the program. */
    static TypedValues of(List<String> arguments) {
        String command =
                arguments.stream().filter(Revtree::isCommand).findFirst().orElse("");
        return COMMANDS.contains(command) ? new TypedValues(arguments) : NONE;
    }

    /** Returns whether the command takes no values. */
    boolean isEmpty() {
        return arguments.isEmpty();
    }

    /** Returns whether an error can name the argument that picocli has refused: it is not a value, or looks like an option. */
    boolean canName(UnmatchedArgumentException fault) {
        return isEmpty() || OPTION.matcher(fault.getUnmatched().get(0)).matches();
    }

    /** Returns the position of an argument behind the name of the program, counted from 1. */
    int position(String argument) {
        return arguments.lastIndexOf(argument) + 1;
    }

    /** Returns a text in which each whole {@code NAME=VALUE} and each JSON object of the arguments lacks its value. */
    String hiddenIn(String text) {
        String hidden = text;
        for (String argument : arguments.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList()) {
            if (argument.startsWith("{") && argument.contains(":")) {
                hidden = hidden.replace(argument, "{…}");
            } else if (!argument.startsWith("/") && hasValue(argument)) {
                hidden = hidden.replace(argument, FieldAssignment.withoutValue(argument) + "=…");
            }
        }
        return hidden;
    }

    /** Returns whether an argument has a value. The parameter of {@code --field} has none, though it can have a {@code =}. */
    private boolean hasValue(String argument) {
        int at = arguments.indexOf(argument);
        return FieldAssignment.withoutValue(argument).length() < argument.length() - 1
                && (at == 0 || !arguments.get(at - 1).equals("--field") || !argument.contains("["));
    }
}
