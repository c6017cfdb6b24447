package io.revtree.cli.admin.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.ChangeId;
import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.ConfigPreview;
import io.revtree.PreparedCommit;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.UnexpectedChangeException;
import io.revtree.Violation;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.ExpectOption;
import io.revtree.cli.command.IgnoreRulesOption;
import io.revtree.cli.command.KeepViolationsOption;
import io.revtree.cli.command.KeyFileOption;
import io.revtree.cli.format.ViolationLines;
import io.revtree.cli.proto.ChildDeclaration;
import io.revtree.cli.proto.Protoc;
import io.revtree.cli.proto.SchemaSources;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.StoredFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code schema} and {@code migrate} share: the declarations of a new schema, and the conditions of its commit. */
final class SchemaChangeOptions {

    @Option(
            names = "--child",
            paramLabel = "FIELD[=KEY]",
            description = "Also a child, as for init. Children of the older version stay children.")
    private List<String> children = List.of();

    @Option(
            names = "--include",
            paramLabel = "DIR",
            description = "Where .proto files import from; by default the folder of each.")
    private List<Path> includes = List.of();

    @Option(names = "--dry-run", description = "Only print what the newer version changes, and the id of that change.")
    boolean isDryRun;

    @Mixin
    MergeOptions merging = new MergeOptions();

    @Mixin
    RuleOptions rules = new RuleOptions();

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
    Author author = new Author();

    /** Returns whether an option changes the schema also without new files. */
    boolean declares() {
        return merging.isGiven() || rules.isGiven() || secrets.isGiven();
    }

    /** Returns whether an option is given that only new files need. */
    boolean needsFiles() {
        return !includes.isEmpty() || !children.isEmpty();
    }

    /** Returns whether an option is given that only a commit needs. */
    boolean needsCommit() {
        return isDryRun
                || expect.id() != null
                || keepViolations.isGiven()
                || ignoreRules.isGiven()
                || keyFile.isGiven();
    }

    /** Refuses options that contradict each other or have the wrong form. */
    void check() {
        List<ChildDeclaration> unused = ChildDeclaration.parse(children);
        merging.check();
        rules.check();
        secrets.check();
    }

    /** Compiles the newer version of a stored schema; without files, from the stored ones. */
    Schema compile(Schema stored, List<Path> files, Terminal terminal) {
        List<ChildDeclaration> declared = ChildDeclaration.parse(children);
        FileDescriptorSet set = files.isEmpty()
                ? stored.files()
                : new SchemaSources(new Protoc(terminal.environment())).read(files, includes, stored.files());
        Schema.Builder builder = Schema.builder(set, stored.toString()).anyTypes(set);
        declared.forEach(child -> builder.child(child.field(), child.key().toArray(String[]::new)));
        merging.addTo(builder);
        rules.addTo(builder);
        secrets.addTo(builder);
        Schema newer = builder.childrenOf(stored).build();
        Set<String> known = new StoredFiles(stored.files()).childFields();
        declared.stream().filter(child -> !known.contains(child.field())).forEach(child -> child.checkEffect(newer));
        return newer;
    }

    /** Tells of the declarations of a newer version that have no effect. */
    void noteIdle(Schema stored, Schema newer, Consumer<String> notes) {
        merging.noteIdleKeys(newer.isDeepMerge() || stored.isDeepMerge(), notes);
        if (!stored.hasRules()) {
            rules.noteIdleRules(newer, notes);
        }
    }

    CommitOptions commitOptions() {
        ChangeId expected = expect.id();
        CommitOptions options = CommitOptions.standard();
        options = expected == null ? options : options.expect(expected);
        options = keepViolations.isGiven() ? options.keepViolations() : options;
        return ignoreRules.isGiven() ? options.ignoreRules() : options;
    }

    /**
     * Commits or previews a change, and prints the id of the commit or the violations.
     *
     * @param remedy returns what to do about violations
     * @param landed receives the words for a commit that was made
     * @return the outcome; null for a dry run
     */
    @Nullable
    CommitOutcome end(
            PreparedCommit change,
            Function<List<Violation>, String> remedy,
            Consumer<String> landed,
            Terminal terminal,
            Output out) {
        try {
            out.flush();
            if (isDryRun) {
                ConfigPreview preview = change.preview();
                ExpectOption.tell(preview.changeId(), terminal);
                if (!preview.violations().isEmpty()) {
                    throw new RuleViolationException(preview.violations(), preview.violationCount());
                }
                return null;
            }
            CommitOutcome outcome = change.submit();
            if (outcome.kind() == CommitOutcome.Kind.UNCHANGED) {
                terminal.errorLine("revtree: nothing changed");
            } else {
                landed.accept("commit " + outcome.commit().id() + " was made");
                out.line(outcome.commit().id().toString());
            }
            return outcome;
        } catch (RuleViolationException e) {
            e.violations().forEach(new ViolationLines(out)::print);
            out.flush();
            throw new CommandFault(ViolationLines.refusal(e) + ". " + remedy.apply(e.violations()), e);
        } catch (UnexpectedChangeException e) {
            ExpectOption.tell(e.preview().changeId(), terminal);
            throw e;
        }
    }
}
