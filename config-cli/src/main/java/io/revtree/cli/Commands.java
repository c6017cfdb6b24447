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
import io.revtree.cli.admin.schema.MigrateCommand;
import io.revtree.cli.admin.schema.RekeyCommand;
import io.revtree.cli.admin.schema.SchemaCommand;
import io.revtree.cli.agent.AgentCommand;
import io.revtree.cli.command.NearMatches;
import io.revtree.cli.completion.CompleteCommand;
import io.revtree.cli.completion.CompletionCommand;
import io.revtree.cli.confirm.ConfirmCommand;
import io.revtree.cli.confirm.RollbackCommand;
import io.revtree.cli.confirm.UnconfirmedCommand;
import io.revtree.cli.demo.DemoCommand;
import io.revtree.cli.edit.EditCommand;
import io.revtree.cli.infer.InferCommand;
import io.revtree.cli.load.ImportCommand;
import io.revtree.cli.login.LoginCommand;
import io.revtree.cli.login.LogoutCommand;
import io.revtree.cli.login.WhoamiCommand;
import io.revtree.cli.plan.ApplyCommand;
import io.revtree.cli.plan.PlanCommand;
import io.revtree.cli.proposal.ApproveCommand;
import io.revtree.cli.proposal.CommentCommand;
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
import io.revtree.cli.status.RolloutCommand;
import io.revtree.cli.status.StatusCommand;
import io.revtree.cli.write.AddCommand;
import io.revtree.cli.write.CherryPickCommand;
import io.revtree.cli.write.MergeCommand;
import io.revtree.cli.write.MvCommand;
import io.revtree.cli.write.RestoreCommand;
import io.revtree.cli.write.RevertCommand;
import io.revtree.cli.write.RmCommand;
import io.revtree.cli.write.SealCommand;
import io.revtree.cli.write.SetCommand;
import io.revtree.cli.write.UndoCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** The subcommands of {@code revtree}, in the groups and the order in which the help lists them. */
final class Commands {

    static final List<Group> GROUPS = List.of(
            new Group("Start")
                    .with("demo", DemoCommand.class)
                    .with("infer", InferCommand.class)
                    .with("init", InitCommand.class)
                    .with("schema", SchemaCommand.class)
                    .with("migrate", MigrateCommand.class),
            new Group("Read")
                    .with("get", GetCommand.class)
                    .with("ls", LsCommand.class)
                    .with("find", FindCommand.class)
                    .with("refs", RefsCommand.class)
                    .with("check", CheckCommand.class)
                    .with("export", ExportCommand.class)
                    .with("watch", WatchCommand.class),
            new Group("Change")
                    .with("set", SetCommand.class)
                    .with("add", AddCommand.class)
                    .with("edit", EditCommand.class)
                    .with("rm", RmCommand.class)
                    .with("mv", MvCommand.class)
                    .with("import", ImportCommand.class),
            new Group("History")
                    .with("log", LogCommand.class)
                    .with("show", ShowCommand.class)
                    .with("diff", DiffCommand.class)
                    .with("blame", BlameCommand.class)
                    .with("tag", TagCommand.class)
                    .with("undo", UndoCommand.class)
                    .with("restore", RestoreCommand.class)
                    .with("revert", RevertCommand.class),
            new Group("Branches")
                    .with("branch", BranchCommand.class)
                    .with("merge", MergeCommand.class)
                    .with("cherry-pick", CherryPickCommand.class),
            new Group("Files")
                    .with("plan", PlanCommand.class)
                    .with("apply", ApplyCommand.class)
                    .with("folders", FoldersCommand.class),
            new Group("Review")
                    .with("propose", ProposeCommand.class)
                    .with("proposals", ProposalsCommand.class)
                    .with("comment", CommentCommand.class)
                    .with("approve", ApproveCommand.class)
                    .with("reject", RejectCommand.class)
                    .with("land", LandCommand.class),
            new Group("Confirmed commits")
                    .with("unconfirmed", UnconfirmedCommand.class)
                    .with("confirm", ConfirmCommand.class)
                    .with("rollback", RollbackCommand.class),
            new Group("Reconcilers")
                    .with("reconcile", ReconcileCommand.class)
                    .with("agent", AgentCommand.class)
                    .with("status", StatusCommand.class)
                    .with("retry", RetryCommand.class)
                    .with("pause", PauseCommand.class)
                    .with("resume", ResumeCommand.class)
                    .with("rollout", RolloutCommand.class),
            new Group("Secrets")
                    .with("keygen", KeygenCommand.class)
                    .with("seal", SealCommand.class)
                    .with("rekey", RekeyCommand.class),
            new Group("Server")
                    .with("serve", ServeCommand.class)
                    .with("token", TokenCommand.class)
                    .with("access", AccessCommand.class)
                    .with("login", LoginCommand.class)
                    .with("logout", LogoutCommand.class)
                    .with("whoami", WhoamiCommand.class),
            new Group("Maintenance")
                    .with("backup", BackupCommand.class)
                    .with("copy", CopyCommand.class)
                    .with("verify", VerifyCommand.class)
                    .with("prune", PruneCommand.class)
                    .with("gc", GcCommand.class)
                    .with("compress", CompressCommand.class)
                    .with("upgrade", UpgradeCommand.class),
            new Group("Help").with("completion", CompletionCommand.class).with("help", HelpCommand.class));

    private Commands() {}

    /** Returns a new map of all subcommands by name, including the hidden one for completion. */
    static Map<String, Class<?>> byName() {
        Map<String, Class<?>> all = new LinkedHashMap<>();
        for (Group group : GROUPS) {
            all.putAll(group.commands());
        }
        all.put(CompleteCommand.NAME, CompleteCommand.class);
        return all;
    }

    /** Returns the error for a word that is not a command. */
    static String unknown(String word) {
        List<String> names = GROUPS.stream()
                .flatMap(group -> group.commands().keySet().stream())
                .toList();
        return "there is no command " + word + NearMatches.suggestion(word, names);
    }

    /** Returns the list for the top-level help. The summary of a command is the first line of its description. */
    static String list(Help help) {
        StringBuilder list = new StringBuilder();
        for (Group group : GROUPS) {
            list.append("%n%s:%n".formatted(group.title()));
            for (CommandLine command : help.commandSpec().subcommands().values()) {
                CommandSpec spec = command.getCommandSpec();
                if (group.commands().containsKey(spec.name())) {
                    list.append("  %-11s  %s%n"
                            .formatted(spec.name(), spec.usageMessage().description()[0]));
                }
            }
        }
        return list.toString();
    }

    /** A heading of the help and its commands. Their names are repeated here, since reading all annotations would slow the start. */
    record Group(String title, Map<String, Class<?>> commands) {

        Group(String title) {
            this(title, new LinkedHashMap<>());
        }

        Group with(String name, Class<?> command) {
            commands.put(name, command);
            return this;
        }
    }
}
