package io.revtree.cli.admin.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Commit;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.UnexpectedChangeException;
import io.revtree.Violation;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.advice.FailOnOption;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.ExpectOption;
import io.revtree.cli.command.IgnoreRulesOption;
import io.revtree.cli.command.KeepViolationsOption;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.format.HeirLines;
import io.revtree.cli.format.ProposalLines;
import io.revtree.cli.format.SummaryLines;
import io.revtree.cli.format.ViolationLines;
import io.revtree.cli.proto.ChildDeclaration;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.internal.bridge.StoredFiles;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.TreeService;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.WriteOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code schema} and {@code migrate} share: the declarations of a new schema, and the conditions of its commit. */
final class SchemaChangeOptions {

    @Option(
            names = "--child",
            paramLabel = "FIELD[=KEY]",
            description = "Make a field a child, as for init. Children of the older version stay children.")
    private List<String> children = List.of();

    @Option(
            names = "--include",
            paramLabel = "DIR",
            description =
                    "The folder in which imports of .proto files are searched; by default the folder of each file.")
    private List<Path> includes = List.of();

    @Option(names = "--dry-run", description = "Only print what the newer version changes, and the id of that change.")
    boolean isDryRun;

    @Option(
            names = "--propose",
            description = "Commit on a new branch, open a proposal for it, and print the id of the proposal.")
    private boolean proposes;

    @Option(
            names = "--override",
            description = "Change protected paths without a review; the commit's message says so.")
    private boolean overrides;

    @Mixin
    private MergeOptions merging = new MergeOptions();

    @Mixin
    private RuleOptions rules = new RuleOptions();

    @Mixin
    private LayerOptions layers = new LayerOptions();

    @Mixin
    SecretOptions secrets = new SecretOptions();

    @Mixin
    KeyFileOption keyFile = new KeyFileOption();

    @Mixin
    private KeepViolationsOption keepViolations = new KeepViolationsOption();

    @Mixin
    private IgnoreRulesOption ignoreRules = new IgnoreRulesOption();

    @Mixin
    private ExpectOption expect = new ExpectOption();

    @Mixin
    private FailOnOption failOn = new FailOnOption();

    @Mixin
    Author author = new Author();

    /** Returns whether an option changes the schema also without new files. */
    boolean declares() {
        return merging.isGiven() || rules.isGiven() || layers.isGiven() || secrets.isGiven();
    }

    /** Returns whether an option is given that only new files need. */
    boolean needsFiles() {
        return !includes.isEmpty() || !children.isEmpty();
    }

    /** Returns whether an option is given that only a commit needs. */
    boolean needsCommit() {
        return isDryRun
                || proposes
                || overrides
                || expect.id() != null
                || failOn.isGiven()
                || keepViolations.isGiven()
                || ignoreRules.isGiven()
                || keyFile.isGiven();
    }

    /** Refuses options that contradict each other or have the wrong form. */
    void check() {
        if (proposes && overrides) {
            throw new UsageFault("--override skips the review that --propose asks for; give one of them");
        }
        List<ChildDeclaration> _ = ChildDeclaration.parse(children);
        merging.check();
        rules.check();
        layers.check();
        secrets.check();
    }

    /**
     * Compiles the newer version of a stored schema; without files, from the stored ones.
     *
     * @param root the full name of the root's message; null for the stored one
     * @param warnings receives the words for files that seem to have renamed the root, although none is named
     */
    Schema compile(
            Schema stored, List<Path> files, @Nullable String root, Terminal terminal, Consumer<String> warnings) {
        List<ChildDeclaration> declared = ChildDeclaration.parse(children);
        FileDescriptorSet set = files.isEmpty() ? stored.files() : read(stored, files, root, terminal, warnings);
        Schema.Builder builder = SchemaWrite.builder(stored, set, root);
        declared.forEach(child -> builder.child(child.field(), child.key().toArray(String[]::new)));
        merging.addTo(builder);
        rules.addTo(builder);
        layers.addTo(builder);
        secrets.addTo(builder, set);
        Schema newer = builder.build();
        Set<String> known = new StoredFiles(stored.files()).childFields();
        declared.stream().filter(child -> !known.contains(child.field())).forEach(child -> child.checkEffect(newer));
        return newer;
    }

    private FileDescriptorSet read(
            Schema stored, List<Path> files, @Nullable String root, Terminal terminal, Consumer<String> warnings) {
        String rootFile = stored.root().getFile().getName();
        // Stored files that no given one replaces are kept, but a renamed root must not stay behind as a type for an
        // Any.
        boolean keepsRoot = root == null || root.equals(stored.root().getFullName());
        FileDescriptorSet older = FileDescriptorSet.newBuilder()
                .addAllFile(stored.files().getFileList().stream()
                        .filter(file -> keepsRoot || !file.getName().equals(rootFile))
                        .toList())
                .build();
        SchemaSources sources = new SchemaSources(new Protoc(terminal.environment()));
        FileDescriptorSet set = sources.read(files, includes, older);
        String namesake = root == null && !sources.hasRead(rootFile) ? SchemaWrite.namesakeOfRoot(stored, set) : null;
        if (namesake != null) {
            warnings.accept(SchemaWrite.lackOfRoot(stored, namesake));
        }
        return set;
    }

    /** Returns the options of a write whose outcome shows no changes of nodes. */
    WriteOptions writeOptions(@Nullable String message, Terminal terminal) {
        return new WriteOptions(message, isDryRun, expect.id(), Choices.NONE, 0, null)
                .waiving(ignoreRules.isGiven(), keepViolations.isGiven())
                .by(Passage.of(overrides, proposes))
                .failingOn(failOn.codes(terminal));
    }

    /**
     * Commits, proposes or previews a change, and prints the id of the commit or the proposal, or else the violations.
     *
     * @param remedy returns what to do about violations
     * @param landed receives the words for a commit or a proposal that was made
     * @param nextCommand completes a command that the user can type
     */
    void end(
            TreeService tree,
            Supplier<SchemaOutcome> change,
            Function<List<Violation>, String> remedy,
            Consumer<String> landed,
            UnaryOperator<String> nextCommand,
            Terminal terminal,
            Output out) {
        try {
            out.flush();
            SchemaOutcome changed = change.get();
            Outcome outcome = changed.outcome();
            Proposal proposal = outcome.proposal();
            Commit commit = outcome.commit();
            new AdviceLines(terminal, nextCommand).print(outcome.advice());
            if (isDryRun) {
                HeirLines.print(outcome.heirs(), tree, out::line);
                out.flush();
                checkPreview(changed, terminal);
                AdviceLines.failIfAny(outcome.advice(), failOn.codes(terminal));
            } else if (proposal != null) {
                landed.accept("proposal " + proposal.id() + " is open");
                out.line(Long.toString(proposal.id()));
                out.flush();
                terminal.errorLine("revtree: " + ProposalLines.opened(proposal, nextCommand));
            } else if (commit == null) {
                terminal.errorLine("revtree: nothing changed");
            } else {
                landed.accept("commit " + commit.id() + " was made");
                out.line(commit.id().toString());
            }
            out.flush();
        } catch (RuleViolationException e) {
            e.violations().forEach(new ViolationLines(out)::print);
            out.flush();
            throw new CommandFault(ViolationLines.refusal(e) + ". " + remedy.apply(e.violations()), e);
        } catch (AdviceException e) {
            throw new AdviceLines(terminal, nextCommand).refusal(e);
        } catch (UnexpectedChangeException e) {
            ExpectOption.tell(e.preview().changeId(), terminal);
            throw e;
        } catch (RequestException e) {
            if (e.reason() != RequestException.Reason.PROTECTED) {
                throw e;
            }
            throw new CommandFault(e.getMessage() + " with --propose, or skip the review with --override", e);
        }
    }

    private static void checkPreview(SchemaOutcome changed, Terminal terminal) {
        Outcome preview = changed.outcome();
        ExpectOption.tell(preview.changeId(), terminal);
        preview.reach().forEach(each -> terminal.errorLine("revtree: " + SummaryLines.reach(each)));
        if (!preview.violations().isEmpty()) {
            throw new RuleViolationException(preview.violations(), preview.violationCount());
        }
        String refusal = changed.report().refusal();
        if (refusal != null) {
            throw new CommandFault(refusal);
        }
    }
}
