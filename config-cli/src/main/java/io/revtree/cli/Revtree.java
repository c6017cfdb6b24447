package io.revtree.cli;

import io.revtree.cli.admin.BackupCommand;
import io.revtree.cli.admin.CompressCommand;
import io.revtree.cli.admin.CopyCommand;
import io.revtree.cli.admin.FoldersCommand;
import io.revtree.cli.admin.GcCommand;
import io.revtree.cli.admin.PruneCommand;
import io.revtree.cli.admin.ServeCommand;
import io.revtree.cli.admin.TokenCommand;
import io.revtree.cli.admin.UpgradeCommand;
import io.revtree.cli.admin.VerifyCommand;
import io.revtree.cli.admin.access.AccessCommand;
import io.revtree.cli.admin.reconcile.ReconcileCommand;
import io.revtree.cli.admin.schema.InitCommand;
import io.revtree.cli.admin.schema.KeygenCommand;
import io.revtree.cli.admin.schema.RekeyCommand;
import io.revtree.cli.admin.schema.SchemaCommand;
import io.revtree.cli.command.Program;
import io.revtree.cli.completion.CompleteCommand;
import io.revtree.cli.completion.CompletionCommand;
import io.revtree.cli.confirm.ConfirmCommand;
import io.revtree.cli.confirm.RollbackCommand;
import io.revtree.cli.confirm.UnconfirmedCommand;
import io.revtree.cli.demo.DemoCommand;
import io.revtree.cli.edit.EditCommand;
import io.revtree.cli.login.LoginCommand;
import io.revtree.cli.login.LogoutCommand;
import io.revtree.cli.plan.ApplyCommand;
import io.revtree.cli.plan.PlanCommand;
import io.revtree.cli.proposal.ApproveCommand;
import io.revtree.cli.proposal.LandCommand;
import io.revtree.cli.proposal.ProposalsCommand;
import io.revtree.cli.proposal.ProposeCommand;
import io.revtree.cli.proposal.RejectCommand;
import io.revtree.cli.read.BlameCommand;
import io.revtree.cli.read.CheckCommand;
import io.revtree.cli.read.DiffCommand;
import io.revtree.cli.read.ExportCommand;
import io.revtree.cli.read.FindCommand;
import io.revtree.cli.read.GetCommand;
import io.revtree.cli.read.LogCommand;
import io.revtree.cli.read.LsCommand;
import io.revtree.cli.read.RefsCommand;
import io.revtree.cli.read.ShowCommand;
import io.revtree.cli.read.WatchCommand;
import io.revtree.cli.refs.BranchCommand;
import io.revtree.cli.refs.TagCommand;
import io.revtree.cli.status.PauseCommand;
import io.revtree.cli.status.ResumeCommand;
import io.revtree.cli.status.RetryCommand;
import io.revtree.cli.status.StatusCommand;
import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.write.AddCommand;
import io.revtree.cli.write.CherryPickCommand;
import io.revtree.cli.write.ImportCommand;
import io.revtree.cli.write.MergeCommand;
import io.revtree.cli.write.MvCommand;
import io.revtree.cli.write.RestoreCommand;
import io.revtree.cli.write.RevertCommand;
import io.revtree.cli.write.RmCommand;
import io.revtree.cli.write.SealCommand;
import io.revtree.cli.write.SetCommand;
import io.revtree.cli.write.UndoCommand;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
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
        commandListHeading = "%nCommands:%n",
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
            "  REVTREE_PROTOC    the protobuf compiler that init and schema use"
        })
final class Revtree implements Program, Runnable {

    /** The subcommands by name, in the order in which the help lists them. */
    private static final Map<String, Class<?>> COMMANDS = new LinkedHashMap<>();

    static {
        COMMANDS.put("init", InitCommand.class);
        COMMANDS.put("import", ImportCommand.class);
        COMMANDS.put("export", ExportCommand.class);
        COMMANDS.put("plan", PlanCommand.class);
        COMMANDS.put("apply", ApplyCommand.class);
        COMMANDS.put("get", GetCommand.class);
        COMMANDS.put("ls", LsCommand.class);
        COMMANDS.put("find", FindCommand.class);
        COMMANDS.put("refs", RefsCommand.class);
        COMMANDS.put("check", CheckCommand.class);
        COMMANDS.put("set", SetCommand.class);
        COMMANDS.put("add", AddCommand.class);
        COMMANDS.put("edit", EditCommand.class);
        COMMANDS.put("rm", RmCommand.class);
        COMMANDS.put("mv", MvCommand.class);
        COMMANDS.put("seal", SealCommand.class);
        COMMANDS.put("log", LogCommand.class);
        COMMANDS.put("show", ShowCommand.class);
        COMMANDS.put("diff", DiffCommand.class);
        COMMANDS.put("blame", BlameCommand.class);
        COMMANDS.put("tag", TagCommand.class);
        COMMANDS.put("restore", RestoreCommand.class);
        COMMANDS.put("undo", UndoCommand.class);
        COMMANDS.put("branch", BranchCommand.class);
        COMMANDS.put("merge", MergeCommand.class);
        COMMANDS.put("cherry-pick", CherryPickCommand.class);
        COMMANDS.put("revert", RevertCommand.class);
        COMMANDS.put("propose", ProposeCommand.class);
        COMMANDS.put("proposals", ProposalsCommand.class);
        COMMANDS.put("approve", ApproveCommand.class);
        COMMANDS.put("reject", RejectCommand.class);
        COMMANDS.put("land", LandCommand.class);
        COMMANDS.put("confirm", ConfirmCommand.class);
        COMMANDS.put("rollback", RollbackCommand.class);
        COMMANDS.put("unconfirmed", UnconfirmedCommand.class);
        COMMANDS.put("watch", WatchCommand.class);
        COMMANDS.put("reconcile", ReconcileCommand.class);
        COMMANDS.put("status", StatusCommand.class);
        COMMANDS.put("retry", RetryCommand.class);
        COMMANDS.put("pause", PauseCommand.class);
        COMMANDS.put("resume", ResumeCommand.class);
        COMMANDS.put("serve", ServeCommand.class);
        COMMANDS.put("token", TokenCommand.class);
        COMMANDS.put("login", LoginCommand.class);
        COMMANDS.put("logout", LogoutCommand.class);
        COMMANDS.put("access", AccessCommand.class);
        COMMANDS.put("keygen", KeygenCommand.class);
        COMMANDS.put("rekey", RekeyCommand.class);
        COMMANDS.put("copy", CopyCommand.class);
        COMMANDS.put("backup", BackupCommand.class);
        COMMANDS.put("prune", PruneCommand.class);
        COMMANDS.put("gc", GcCommand.class);
        COMMANDS.put("folders", FoldersCommand.class);
        COMMANDS.put("verify", VerifyCommand.class);
        COMMANDS.put("schema", SchemaCommand.class);
        COMMANDS.put("compress", CompressCommand.class);
        COMMANDS.put("upgrade", UpgradeCommand.class);
        COMMANDS.put("demo", DemoCommand.class);
        COMMANDS.put("completion", CompletionCommand.class);
        COMMANDS.put(CompleteCommand.NAME, CompleteCommand.class);
        COMMANDS.put("help", HelpCommand.class);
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
     * Returns the command line for these arguments. If they name a subcommand, it has no other ones, because describing
     * all of them to picocli takes longer than most commands run.
     */
    static CommandLine commandLine(Terminal terminal, String... args) {
        CommandLine line = new CommandLine(new Revtree(terminal));
        Map<String, Class<?>> needed = new LinkedHashMap<>(COMMANDS);
        needed.keySet().retainAll(named(args));
        boolean aboutOthers = needed.containsKey("help") || needed.keySet().equals(Set.of(CompleteCommand.NAME));
        (needed.isEmpty() || aboutOthers ? COMMANDS : needed).forEach(line::addSubcommand);
        return line;
    }

    /** Returns whether a word is the name of a subcommand. */
    static boolean isCommand(String word) {
        return COMMANDS.containsKey(word);
    }

    /** Returns the words that may name the subcommand; for completion, those of the line that is completed too. */
    private static List<String> named(String... args) {
        if (args.length > 0 && args[0].equals(CompleteCommand.NAME)) {
            return List.of(String.join(" ", args).split(" ", -1));
        }
        return Arrays.stream(args).limit(1).toList();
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
