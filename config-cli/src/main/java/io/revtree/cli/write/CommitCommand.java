package io.revtree.cli.write;

import io.revtree.Commit;
import io.revtree.Conflict;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.advice.FailOnOption;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.ExpectOption;
import io.revtree.cli.command.IgnoreRulesOption;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.confirm.ConfirmedCommit;
import io.revtree.cli.confirm.DeadlineOptions;
import io.revtree.cli.format.HeirLines;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.format.SchemaLines;
import io.revtree.cli.format.SummaryLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.Text;
import io.revtree.service.value.FieldAssignment;
import io.revtree.service.value.FieldCondition;
import io.revtree.service.value.SourceLocation;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * A command that makes one commit and prints its id, or with {@code --dry-run} prints what the commit would change. With a deadline on a
 * store, it goes on until the commit is confirmed or rolled back. With {@code --propose}, it prints the id of a proposal instead.
 */
public abstract class CommitCommand extends ServiceCommand {

    private static final int TYPED_MAX = 200;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "The message of the commit; by default the command, without values.")
    private @Nullable String message;

    @Mixin
    private Author author = new Author();

    @Option(
            names = "--dry-run",
            description =
                    "Commit nothing; print what the commit would change, as diff does, its conflicts and violations, and on stderr the id of the change.")
    private boolean dryRun;

    @Mixin
    private ExpectOption expect = new ExpectOption();

    @Mixin
    private FailOnOption failOn = new FailOnOption();

    @Mixin
    private IgnoreRulesOption ignoreRules = new IgnoreRulesOption();

    @Mixin
    private KeyFileOption key = new KeyFileOption();

    @Mixin
    private DeadlineOptions deadline = new DeadlineOptions();

    @Option(
            names = "--propose",
            description =
                    "Commit on a new branch, open a proposal for it, and print the id of the proposal. The message is"
                            + " its title. A deadline begins when it lands, except that apply cannot propose with one.")
    private boolean proposes;

    @Option(
            names = "--override",
            description =
                    "Change protected paths without a review; the commit's message says so. This needs the role admin.")
    private boolean overrides;

    /** Creates a command, whose options picocli sets. */
    protected CommitCommand() {}

    @Override
    protected final boolean isPaged() {
        return dryRun;
    }

    /** Returns whether nothing is to be committed. */
    protected final boolean isDryRun() {
        return dryRun;
    }

    /** Returns whether the rules of the tree are to refuse nothing. */
    protected final boolean ignoresRules() {
        return ignoreRules.isGiven();
    }

    /** Returns the way of the commit to protected paths. */
    protected final Passage passage() {
        if (proposes && overrides) {
            throw usage("--override skips the review that --propose asks for; give one of them");
        }
        return Passage.of(overrides, proposes);
    }

    /** Returns the value of {@code -m}. */
    protected final @Nullable String message() {
        return message;
    }

    /** Opens the tree for the commit. */
    protected final TreeConnection open() {
        deadline.check();
        Set<AdviceCode> _ = failOn.codes(terminal()); // a mistyped code is refused before an editor opens
        return openToCommit(author, key, dryRun);
    }

    /**
     * Returns the options of the commit.
     *
     * @param otherwise the message unless the user gave one; null for that of the service
     * @param isCounted whether the outcome of a commit must have the number of its changes
     */
    protected final WriteOptions options(@Nullable String otherwise, Choices choices, boolean isCounted) {
        int changesMax = dryRun ? Integer.MAX_VALUE : isCounted ? 1 : 0;
        return new WriteOptions(message == null ? otherwise : message, dryRun, expect.id(), choices, changesMax, null)
                .waiving(ignoresRules(), false)
                .confirming(proposes ? deadline.ofProposal() : deadline.deadline())
                .by(passage())
                .failingOn(failOn.codes(terminal()));
    }

    /**
     * Returns the command with its arguments, to be the message of a commit. Of fields it has only the names, because a
     * message can outlive a value, which may be a secret. It has at most 200 characters.
     */
    protected final String typed() {
        Stream<String> conditions = valuesOf("--where")
                .map(each -> "--where " + FieldCondition.withoutValue(each).split("\\[", 2)[0]);
        Stream<String> arguments = spec().positionalParameters().stream()
                .flatMap(argument -> argument.originalStringValues().stream())
                .map(value -> value.startsWith("/") ? value : FieldAssignment.withoutValue(value));
        String text = Stream.concat(Stream.concat(arguments, valuesOf("--field")), conditions)
                .map(value -> " " + Text.plain(value))
                .collect(Collectors.joining("", spec().name(), ""));
        return text.codePointCount(0, text.length()) <= TYPED_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, TYPED_MAX - 1)) + "…";
    }

    private Stream<String> valuesOf(String name) {
        OptionSpec option = spec().findOption(name);
        return option == null ? Stream.empty() : option.originalStringValues().stream();
    }

    /** Returns the remedy for conflicts, as a sentence without a full stop. */
    protected String conflictRemedy() {
        return "Give both sides the same values there, and try again";
    }

    /** Returns where the input of the command has the value of a violation; null if the value is not from a file or stdin. */
    protected @Nullable SourceLocation locate(Violation violation) {
        return null;
    }

    /** Returns where the files of the command have the value of a conflict; null if none has it. */
    protected @Nullable SourceLocation locate(Conflict conflict) {
        return null;
    }

    /**
     * Makes a write, and prints its outcome or the reasons of its refusal. If this process keeps the deadline of the commit, this returns
     * once the commit is confirmed, and throws if it is rolled back.
     */
    protected final void commit(TreeConnection tree, Output out, Supplier<Outcome> write) {
        try {
            new RefusalPrinter(tree, out, terminal(), conflictRemedy(), this::locate, this::locate)
                    .run(() -> make(tree, out, write));
        } catch (AdviceException e) {
            throw adviceLines().refusal(e);
        } catch (RequestException e) {
            if (e.reason() != RequestException.Reason.PROTECTED) {
                throw e;
            }
            throw new CommandFault(e.getMessage() + " with --propose; an admin can skip the review with --override", e);
        }
    }

    private void make(TreeConnection tree, Output out, Supplier<Outcome> write) {
        if (deadline.deadline() == null || dryRun || proposes) {
            print(write.get(), tree, out);
        } else {
            new ConfirmedCommit(tree.service(), address(), terminal(), this::nextCommand)
                    .make(write, deadline.isDetached(), outcome -> {
                        print(outcome, tree, out);
                        out.flush();
                    });
        }
    }

    private void print(Outcome outcome, TreeConnection tree, Output out) {
        Commit commit = outcome.commit();
        Proposal proposal = outcome.proposal();

        if (proposal != null) {
            landed("proposal " + proposal.id() + " is open");
            out.line(Long.toString(proposal.id()));
            if (commit == null) {
                note("you have proposed this change already");
            }
            note(ProposalLines.opened(proposal, this::nextCommand));

        } else if (commit != null) {
            landed("commit " + commit.id() + " was made");
            out.line(commit.id().toString());
            out.flush();

        } else if (dryRun) {
            printPreview(outcome, tree, out);
            return;
        } else {
            note("nothing changed");
        }
        adviceLines().print(outcome.advice());
    }

    private AdviceLines adviceLines() {
        return new AdviceLines(terminal(), this::nextCommand);
    }

    private void printPreview(Outcome preview, TreeConnection tree, Output out) {
        // The id comes first, since a pager or a closed pipe may end the command before its last change.
        ExpectOption.tell(preview.changeId(), terminal());
        preview.reach().forEach(each -> note(SummaryLines.reach(each)));
        adviceLines().print(preview.advice());
        SchemaLines.print(preview.changes().schema(), out);
        preview.changes().shown().forEach(tree.changeLines(out, false)::print);
        HeirLines.print(preview.heirs(), tree.service(), out::line);
        if (!preview.conflicts().isEmpty()) {
            throw new MergeConflictException(preview.conflicts());
        }
        if (!preview.violations().isEmpty()) {
            throw new RuleViolationException(preview.violations(), preview.violationCount());
        }
        if (preview.changes().isEmpty()) {
            note("nothing would change");
        }
        out.flush();
        AdviceLines.failIfAny(preview.advice(), failOn.codes(terminal()));
    }
}
