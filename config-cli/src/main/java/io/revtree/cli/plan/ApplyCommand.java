package io.revtree.cli.plan;

import io.revtree.ChangeId;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.UnexpectedChangeException;
import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.write.CommitCommand;
import io.revtree.folder.ApplyOptions;
import io.revtree.service.FolderOutcome;
import io.revtree.service.Outcome;
import io.revtree.service.folder.FolderFiles;
import io.revtree.service.request.Choices;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.value.SourceLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code apply} command, which merges a folder of files or a saved plan into the tree. */
@Command(
        name = "apply",
        description = {
            "Merge a folder of files or a saved plan into the tree.",
            "The command prints the id of the commit.",
            "Changes that others have made in the tree stay. A saved plan has its options, and is applied only if it still"
                    + " makes the change that it showed."
        },
        footer = {
            "",
            "Examples:",
            "  revtree apply config --prune -m 'close the site in Faro'",
            "  revtree apply change.plan"
        })
public final class ApplyCommand extends CommitCommand {

    @Parameters(paramLabel = "DIR|FILE", description = "The folder with revtree.yaml, or a file from plan --out.")
    private Path source = Path.of("");

    @Mixin
    private FolderOptions merge = new FolderOptions();

    /** The files of the folder; null for a saved plan. */
    private @Nullable FolderFiles files;

    @Override
    protected void run(Output out) {
        if (Files.isDirectory(source)) {
            applyFolder(out);
        } else {
            applyPlan(SavedPlan.read(source), out);
        }
    }

    private void applyFolder(Output out) {
        WriteOptions options = options(null, Choices.of(merge.take(), null), false);
        try (TreeConnection tree = open()) {
            FolderFiles read = FolderFiles.read(source, tree.head(), ProgressPrinter.ofFolders(terminal()));
            files = read;
            WriteOptions ofFiles = options.readFrom(read.input(tree.head().schema()));
            Application application = new Application(read.folder(), merge.how());
            commit(tree, out, () -> application.run(tree, ofFiles, terminal()).outcome());
        }
    }

    private void applyPlan(SavedPlan plan, Output out) {
        WriteOptions options = options(null, Choices.of(plan.take(), null), false);
        refuseContradictions(plan, options.expect());
        try (TreeConnection tree = open()) {
            Application application = new Application(plan.folderFor(tree), plan.how());
            commit(tree, out, () -> {
                FolderOutcome applied = application.run(tree, options.expecting(plan.change()), terminal());
                requireHolds(plan.change(), applied);
                if (applied.report().alreadyApplied() != null) {
                    note("this plan is already applied, by commit "
                            + applied.report().alreadyApplied());
                }
                return applied.outcome();
            });
        } catch (UnexpectedChangeException e) {
            throw new CommandFault(
                    source + " is out of date, since the tree or the base of its folder has changed; nothing was"
                            + " committed. The current change is printed; plan again",
                    e);
        }
    }

    /** Refuses options that would make another change than that of the plan. The plan's own may be repeated. */
    private void refuseContradictions(SavedPlan plan, @Nullable ChangeId expected) {
        ApplyOptions given = merge.how();
        ApplyOptions saved = plan.how();
        List<String> take = merge.take();
        refuseIf(given.prunes() && !saved.prunes(), "without --prune");
        refuseIf(given.isExact() && !saved.isExact(), "without --exact");
        refuseIf(given.allowsEmpty() && !saved.allowsEmpty(), "without --allow-empty");
        refuseIf(!take.isEmpty() && !Set.copyOf(take).equals(Set.copyOf(plan.take())), "without this --take");
        refuseIf(expected != null && !expected.equals(plan.change()), "for another change than that of --expect");
    }

    private void refuseIf(boolean contradicts, String how) {
        if (contradicts) {
            throw usage(source + " was planned " + how + "; leave the option out, or plan again");
        }
    }

    /** Refuses the dry run of a plan that no longer holds. The service only compares the id of a commit. */
    private void requireHolds(ChangeId planned, FolderOutcome applied) {
        Outcome now = applied.outcome();
        if (isDryRun()
                && applied.report().alreadyApplied() == null
                && now.conflicts().isEmpty()
                && !planned.equals(now.changeId())) {
            throw new UnexpectedChangeException(
                    planned,
                    new ConfigPreview(
                            now.changes().shown(),
                            List.of(),
                            now.violations(),
                            now.violationCount(),
                            now.changeId(),
                            now.changes().schema(),
                            now.changes().moves()));
        }
    }

    @Override
    protected String conflictRemedy() {
        return files == null ? source + " is out of date; plan again" : FolderOptions.ADVICE;
    }

    @Override
    protected @Nullable SourceLocation locate(Violation violation) {
        return files == null ? null : files.locate(violation);
    }

    @Override
    protected @Nullable SourceLocation locate(Conflict conflict) {
        return files == null ? null : files.locate(conflict.path(), conflict.field());
    }
}
