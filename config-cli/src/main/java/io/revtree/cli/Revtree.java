package io.revtree.cli;

import io.revtree.cli.command.Program;
import io.revtree.cli.completion.CompleteCommand;
import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The {@code revtree} command with its subcommands and the options that all of them have. */
@Command(
        name = "revtree",
        description = "Keeps a configuration tree the way Git keeps source: every change is a commit.",
        versionProvider = Revtree.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        footer = {
            "",
            "PATH is / for the root, or consists of field names and keys, such as /devices/olt-01/ports/7.",
            "In a key, write %% / , and control characters as %%25 %%2F %%2C and so on.",
            "REV is a branch, a tag, a commit id or its first 6 or more digits, or main~3.",
            "",
            "Exit codes: 0 done, 1 refused, not found or damaged, 2 wrong usage, 3 the store or the server cannot",
            "be used, 4 plan --exit-code has found changes, 130 ended by Ctrl-C.",
            "",
            "Environment:",
            "  REVTREE_STORE     the URL of the store, if there is no --store or --server",
            "  REVTREE_SERVER    the URL of a server, if there is no --store or --server",
            "  REVTREE_TOKEN     your token for the server, if there is no --token-file; it wins over a login",
            "  REVTREE_AUTHOR    the author of commits, if there is no --author",
            "  REVTREE_KEY_FILE  the file with the private key of secrets, if there is no --key-file",
            "  REVTREE_PROTOC    the protobuf compiler that init, schema and migrate use"
        })
final class Revtree implements Program, Runnable {

    static {
        // No option uses picocli's converters for these types, and looking them up takes a twentieth of a short
        // command.
        System.getProperties().putIfAbsent("picocli.converters.excludes", "java.sql.*,java.time.*");
    }

    private final Terminal terminal;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print the description of a command and its options.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print the version.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean version;

    @Option(names = "--stacktrace", scope = ScopeType.INHERIT, description = "Print the stack trace of an error.")
    @SuppressWarnings("UnusedVariable") // Main looks for it before the arguments are parsed
    private boolean stackTrace;

    @Option(
            names = "--color",
            scope = ScopeType.INHERIT,
            paramLabel = "WHEN",
            description = "Colour results: always, never, or auto, which means on a terminal only.")
    private Style.Coloring coloring = Style.Coloring.AUTO;

    Revtree(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * Returns the command line for these arguments. Picocli learns the options of only those subcommands that the arguments name, because
     * describing all to it takes longer than most commands run. Help and completion also get the names and summaries of the others.
     */
    static CommandLine commandLine(Terminal terminal, String... args) {
        CommandLine line = new CommandLine(new Revtree(terminal));
        Map<String, Class<?>> all = Commands.byName();
        String first = args.length == 0 ? "" : args[0];
        if (all.containsKey(first) && !first.equals("help") && !first.equals(CompleteCommand.NAME)) {
            return line.addSubcommand(first, all.get(first));
        }
        // Completion gets its line as one argument.
        List<String> words = List.of(String.join(" ", args).split("[^\\w-]+", -1));
        all.forEach((name, type) -> line.addSubcommand(name, words.contains(name) ? type : summaryOf(type)));
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Commands::list);
        return line;
    }

    /** Returns a subcommand without its options and its action. */
    private static CommandSpec summaryOf(Class<?> type) {
        Command declared = type.getAnnotation(Command.class);
        CommandSpec summary = CommandSpec.create();
        summary.usageMessage().description(declared.description()).hidden(declared.hidden());
        return summary;
    }

    /** Returns whether a word is the name of a subcommand. */
    static boolean isCommand(String word) {
        return Commands.byName().containsKey(word);
    }

    @Override
    public Terminal terminal() {
        return terminal;
    }

    @Override
    public Style style() {
        return Style.of(terminal, coloring);
    }

    @Override
    public Class<?> mainClass() {
        return Main.class;
    }

    @Override
    public int run(Terminal other, String... args) {
        return Main.run(other, args);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    /** Reads the version from the manifest of the jar. */
    static final class Version implements CommandLine.IVersionProvider {

        static String line() {
            String version = Version.class.getPackage().getImplementationVersion();
            return "revtree " + (version == null ? "(not from its jar)" : version);
        }

        @Override
        public String[] getVersion() {
            return new String[] {line()};
        }
    }
}
