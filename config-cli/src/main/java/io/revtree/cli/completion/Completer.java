package io.revtree.cli.completion;

import io.revtree.cli.command.TreeAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.request.RefKind;
import io.revtree.status.ReconcilerStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the possible values of the word at the cursor, from the commands and options of picocli's model. */
final class Completer {

    /** Tells a shell to complete the names of files. */
    private static final Candidate FILES = new Candidate(":files", "");

    private final CommandSpec all;
    private final Terminal terminal;

    /** The values of options before the cursor, by their longest names. */
    private final Map<String, String> options = new HashMap<>();

    /** The first argument, if it is the path of a node. */
    private @Nullable String node;

    /**
     * One possible value of a word.
     *
     * @param text the whole word, without quotes
     * @param description what it means; empty if the text says it all
     */
    record Candidate(String text, String description) {

        /** Returns whether this is an instruction for the shell instead of a value. */
        boolean isDirective() {
            return equals(FILES);
        }

        /** Returns the text and the description, separated by a tab. */
        String line() {
            return description.isEmpty() ? text : text + "\t" + description;
        }
    }

    Completer(CommandSpec all, Terminal terminal) {
        this.all = all;
        this.terminal = terminal;
    }

    /**
     * Returns the possible values of the last word.
     *
     * @param words the words after the name of the program, up to the cursor
     */
    @SuppressWarnings("ReferenceEquality") // the top command is one object
    List<Candidate> complete(List<String> words) {
        CommandSpec command = all;
        OptionSpec open = null; // the option whose value is next
        boolean onlyArguments = false;
        int position = 0;
        for (String word : words.subList(0, words.size() - 1)) {
            if (open != null) {
                options.put(open.longestName(), word);
                open = null;
            } else if (!onlyArguments && word.equals("--")) {
                onlyArguments = true;
            } else if (!onlyArguments && word.startsWith("-")) {
                String[] parts = word.split("=", 2);
                OptionSpec option = command.findOption(parts[0]);
                if (option != null && parts.length > 1) {
                    options.put(option.longestName(), parts[1]);
                } else if (option != null && option.arity().min() > 0) {
                    open = option;
                }
            } else if (command == all && all.subcommands().containsKey(word)) {
                command = all.subcommands().get(word).getCommandSpec();
            } else {
                node = position == 0 && word.startsWith("/") && !word.contains("*") ? word : node;
                position++;
            }
        }
        String word = words.get(words.size() - 1);
        if (open != null) {
            return values(open, word);
        }
        if (!onlyArguments && word.startsWith("-")) {
            return options(command, word);
        }
        int index = position;
        return command == all
                ? commands(word)
                : command.positionalParameters().stream()
                        .filter(parameter -> parameter.index().contains(index))
                        .findFirst()
                        .map(parameter -> values(parameter, word))
                        .orElse(List.of());
    }

    private List<Candidate> options(CommandSpec command, String word) {
        String[] parts = word.split("=", 2);
        OptionSpec valued = parts.length > 1 ? command.findOption(parts[0]) : null;
        if (valued != null) {
            return values(valued, parts[1]).stream()
                    .map(value -> value.isDirective()
                            ? value
                            : new Candidate(parts[0] + "=" + value.text(), value.description()))
                    .toList();
        }
        return matching(
                word,
                command.options().stream().filter(option -> !option.hidden()),
                OptionSpec::longestName,
                option -> option.description()[0]);
    }

    private List<Candidate> commands(String word) {
        return matching(
                word,
                all.subcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(command -> !command.usageMessage().hidden()),
                CommandSpec::name,
                command -> command.usageMessage().description()[0]);
    }

    private static <T> List<Candidate> matching(
            String word, Stream<T> all, Function<T, String> name, Function<T, String> description) {
        return all.filter(each -> name.apply(each).startsWith(word))
                .map(each -> new Candidate(name.apply(each), description.apply(each)))
                .toList();
    }

    /** Returns the values of an option or argument. Its label says what they are. */
    private List<Candidate> values(ArgSpec argument, String word) {
        Iterable<String> fixed = argument.completionCandidates();
        if (fixed != null) {
            return plain(
                    word, StreamSupport.stream(fixed.spliterator(), false).map(each -> each.toLowerCase(Locale.ROOT)));
        }
        return switch (argument.paramLabel()) {
            case "FILE", "DIR", "DIR|FILE", "PROGRAM", "COMMAND [ARGUMENT...]" -> List.of(FILES);
            case "COMMAND" -> commands(word);
            case "check" -> matching(word, Stream.of("check"), name -> name, name -> "");
            case "BRANCH" -> inTree(word, tree -> refs(tree, RefKind.BRANCH, word));
            case "TAG" -> inTree(word, tree -> refs(tree, RefKind.TAG, word));
            case "REV", "FROM", "TO" ->
                inTree(word, tree -> Stream.concat(refs(tree, RefKind.BRANCH, word), refs(tree, RefKind.TAG, word)));
            case "PATH", "NEW_PATH", "CONTAINER", "PATTERN" ->
                inTree("", tree -> PathCompletion.of(tree, word).stream());
            case "RECONCILER" ->
                inTree(
                        word,
                        tree -> tree.service().reconcilers().list().stream().map(ReconcilerStatus::name));
            case "COMMIT" ->
                inTree(
                        word,
                        tree -> tree.service().confirmations().unconfirmed().stream()
                                .map(status -> CommitLines.shortId(status.commit())));
            case "PROPOSAL" ->
                inTree(
                        word,
                        tree -> tree.service().proposals().list(false).stream().map(open -> Long.toString(open.id())));
            case "SIDE[:PATH]" -> sides(word);
            case "FIELD" -> fields(word, false);
            case "FIELD=VALUE" -> fields(word, true);
            default -> List.of();
        };
    }

    private List<Candidate> fields(String word, boolean isAssigned) {
        String path = node;
        return path == null
                ? List.of()
                : inTree(word, tree -> FieldCompletion.of(tree.head(), path, word, isAssigned).stream());
    }

    private static Stream<String> refs(TreeConnection tree, RefKind kind, String begins) {
        return tree.service().refs(kind, begins, Integer.MAX_VALUE).keySet().stream();
    }

    private List<Candidate> sides(String word) {
        int colon = word.indexOf(':');
        return colon < 0
                ? plain(word, Stream.of("ours", "theirs", "ours:/", "theirs:/"))
                : inTree(
                        "",
                        tree -> PathCompletion.of(tree, word.substring(colon + 1)).stream()
                                .map(path -> word.substring(0, colon + 1) + path));
    }

    private static List<Candidate> plain(String word, Stream<String> values) {
        return matching(word, values, value -> value, value -> "");
    }

    /** Reads names from the tree that the options before the cursor select. */
    private List<Candidate> inTree(String word, Function<TreeConnection, Stream<String>> names) {
        TreeAddress address =
                TreeAddress.of(options.get("--store"), options.get("--server"), options.get("--token-file"), terminal);
        try (TreeConnection tree = address.open(options.get("--branch"), null, warning -> {})) {
            return plain(word, names.apply(tree));
        }
    }
}
