package io.revtree.cli.plan;

import io.revtree.ChangeId;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.advice.FailOnOption;
import io.revtree.cli.command.ExpectOption;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.SummaryLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.folder.Folder;
import io.revtree.service.FolderOutcome;
import io.revtree.service.Outcome;
import io.revtree.service.folder.FolderFiles;
import io.revtree.service.request.Choices;
import io.revtree.service.request.WriteOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The {@code plan} command, which prints what {@code apply} would do, and can save that. */
@Command(
        name = "plan",
        description = {
            "Print what applying a folder of files would change, and commit nothing.",
            "The plan also has the drift that stays, the nodes whose files are gone, conflicts and violations. The exit"
                    + " code is 1 if there are conflicts, violations, or advice that --fail-on names. The id of the change goes to stderr."
        },
        footer = {
            "",
            "Examples:",
            "  revtree plan config --out change.plan --format markdown > comment.md",
            "  revtree plan config --exact --prune --allow-empty --exit-code    # 4 if the tree differs from the files"
        })
public final class PlanCommand extends ServiceCommand {

    private static final int HAS_CHANGES = 4;

    /** The values of {@code --format}. */
    enum Layout {
        TEXT,
        MARKDOWN
    }

    @Parameters(paramLabel = "DIR", description = "The folder with revtree.yaml, as export --dir writes it.")
    private Path directory = Path.of("");

    @Option(names = "--out", paramLabel = "FILE", description = "Save the plan for apply, unless the command fails.")
    private @Nullable Path file;

    @Option(names = "--exit-code", description = "Exit with 4 if the plan has changes.")
    private boolean tellsChanges;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = LayoutConverter.class,
            description = "text, or markdown for a comment in a pull request; by default text.")
    private Layout layout = Layout.TEXT;

    @Mixin
    private FolderOptions merge = new FolderOptions();

    @Mixin
    private FailOnOption failOn = new FailOnOption();

    private boolean hasChanges;

    @Override
    protected boolean isPaged() {
        return true;
    }

    @Override
    protected int exitCode() {
        return tellsChanges && hasChanges ? HAS_CHANGES : 0;
    }

    @Override
    protected void run(Output out) {
        List<String> take = merge.take();
        WriteOptions dryRun =
                WriteOptions.dryRun(Choices.of(take, null), Integer.MAX_VALUE).failingOn(failOn.codes(terminal()));
        try (TreeConnection tree = openToRead()) {
            FolderFiles files = FolderFiles.read(directory, tree.head(), ProgressPrinter.ofFolders(terminal()));
            Folder folder = files.folder();
            FolderOutcome planned = new Application(folder, merge.how())
                    .plan(tree, dryRun.readFrom(files.input(tree.head().schema())), terminal());
            Outcome outcome = planned.outcome();
            PlanFindings findings = new PlanFindings(planned, files, tree);
            hasChanges = !outcome.changes().isEmpty();
            String obstacles = findings.obstacles();
            ChangeId id = outcome.changeId();
            if (file != null
                    && obstacles.isEmpty()
                    && outcome.advice().stream().noneMatch(each -> each.isAnyOf(dryRun.failOn()))) {
                SavedPlan.write(file, tree, folder, merge.how(), take, Objects.requireNonNull(id));
            }
            ExpectOption.tell(id, terminal());
            outcome.reach().forEach(each -> note(SummaryLines.reach(each)));
            new AdviceLines(terminal(), this::nextCommand).print(outcome.advice());
            print(findings.report(merge.how().prunes()), outcome, out);
            if (!obstacles.isEmpty()) {
                throw new CommandFault("the plan has " + obstacles
                        + (file == null ? "" : "; " + file + " was not written") + ". "
                        + (outcome.conflicts().isEmpty() ? "Correct the files" : FolderOptions.ADVICE));
            }
            AdviceLines.failIfAny(outcome.advice(), dryRun.failOn());
        }
    }

    private void print(PlanReport report, Outcome outcome, Output out) {
        try {
            if (layout == Layout.MARKDOWN) {
                MarkdownPlan.print(report, outcome.advice(), failOn.codes(terminal()), outcome.reach(), out);
            } else {
                report.print(out);
            }
            out.flush();
        } catch (Output.ReaderGoneException e) {
            // The exit code tells a script about the plan, however much of it was read.
        }
    }

    /** Reads the value of {@code --format}. */
    static final class LayoutConverter implements ITypeConverter<Layout> {

        @Override
        public Layout convert(String text) {
            return switch (text) {
                case "text" -> Layout.TEXT;
                case "markdown" -> Layout.MARKDOWN;
                default -> throw new TypeConversionException("'" + text + "' is neither text nor markdown");
            };
        }
    }
}
