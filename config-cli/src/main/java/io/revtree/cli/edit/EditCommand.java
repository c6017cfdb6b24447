package io.revtree.cli.edit;

import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.FormatConverter;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.write.CommitCommand;
import io.revtree.cli.write.TakeOption;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.Format;
import io.revtree.service.value.Arguments;
import io.revtree.service.value.SourceLocation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code edit} command, which lets the user change a subtree in an editor. */
@Command(
        name = "edit",
        description = {
            "Open a node with everything below it in an editor, and commit your changes.",
            "The command prints the id of the commit.",
            "The editor is the command in VISUAL or EDITOR, otherwise vi. Changes that others commit meanwhile are kept."
                    + " If they changed the same value, or your text cannot be read or is refused, the editor opens again and shows"
                    + " the problem. Text that is not committed stays in a file, and --resume continues with it.",
            "For --take, ours is what the branch has, and theirs is your text."
        },
        footer = {
            "",
            "Examples:",
            "  revtree edit /devices/olt-01 -m 'new vendor'",
            "  EDITOR='code --wait' revtree edit /devices/olt-01 --format yaml --dry-run"
        })
public final class EditCommand extends CommitCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The node, or / for the whole tree.")
    private @Nullable String path;

    @Option(names = "--resume", paramLabel = "FILE", description = "Continue with the text of an earlier edit.")
    private @Nullable String resumed;

    @Option(
            names = "--unlock",
            paramLabel = "KEY",
            description =
                    "The key that edit printed when it encrypted FILE, which it does if the text may contain a secret.")
    private @Nullable String key;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = FormatConverter.class,
            description = "json or yaml; by default json, or that of FILE.")
    private @Nullable Format format;

    @Mixin
    private TakeOption take = new TakeOption();

    private @Nullable EditedFile edited;

    @Override
    protected void run(Output out) {
        if ((path == null) == (resumed == null)) {
            throw usage("give either the PATH of a node or --resume");
        }
        if (key != null && resumed == null) {
            throw usage("--unlock belongs to --resume");
        }
        Choices choices = new Choices(take.choices(), List.of(), null, true);
        try (EditedFile file = begin()) {
            edited = file;
            while (true) {
                String text = file.edit(new TextEditor(terminal().environment()));
                if (text == null) {
                    note("nothing changed");
                    return;
                }
                try (TreeConnection tree = open()) {
                    WriteOptions options = options("edit " + file.header().path(), choices, false);
                    commit(
                            tree,
                            out,
                            new EditedCommit(
                                    file, text, tree, options, terminal().interactive())::write);
                    return;
                } catch (EditedCommit.ProblemShownException e) {
                    // The editor opens again.
                }
            }
        }
    }

    private EditedFile begin() {
        // A store that cannot be written refuses the opening, and a server refuses a reader this empty merge, before
        // the user types.
        try (TreeConnection tree = open()) {
            Write nothing = new Write.Merge(tree.head().commit().id().toString());
            WriteOptions dryRun = WriteOptions.dryRun(Choices.NONE, 0);
            Outcome _ = tree.head()
                    .write(nothing, dryRun.waiving(ignoresRules(), false).by(passage()));
            EditedFile file =
                    resumed == null ? create(Objects.requireNonNull(path), tree) : resume(resumed, tree.branch());
            Schema schema = tree.head().schema();
            if (!schema.secretFields().isEmpty()) {
                file.lockIf(new PlainSecrets(
                        schema, tree.head().place(file.header().path()).type(), file.format()));
            }
            return file;
        }
    }

    /** Writes a node into a new file. */
    private EditedFile create(String node, TreeConnection tree) {
        TreeHead head = tree.head();
        TypedPath place = head.place(node);
        if (place.isContainer()) {
            throw new CommandFault(node + " is a container; edit the node above it, or one child at " + node + "/KEY");
        }
        String canonical = place.path().toString();
        return EditedFile.create(
                terminal().temporaryFolder(),
                format(),
                new EditHeader(canonical, head.branch(), head.commit().id().toString(), null),
                tree.json().whole(head.get(canonical, -1), format()),
                this::noteKept);
    }

    private Format format() {
        return format != null ? format : resumed == null ? Format.JSON : Format.ofFile(resumed);
    }

    private EditedFile resume(String name, String chosen) {
        EditedFile earlier = EditedFile.resume(name, key, format(), this::noteKept);
        String branch = earlier.header().branch();
        if (!branch.equals(chosen)) {
            throw usage("the text in " + name + " is for another branch; add --branch " + Arguments.quoted(branch));
        }
        return earlier;
    }

    private void noteKept(EditedFile.Kept kept) {
        String name = kept.name();
        String branch = namedBranch();
        String message = message();
        String state = kept.key() != null
                ? ", encrypted, since it may have a secret"
                : kept.isExposed() ? ", and may have a plain secret" : "";
        note("your text is kept in " + name + state + "; continue with: "
                + nextCommand("edit --resume " + Arguments.quoted(name)
                        + (kept.key() == null ? "" : " --unlock " + kept.key())
                        + (branch == null ? "" : " --branch " + Arguments.quoted(branch))
                        + (passage() == Passage.PROPOSAL ? " --propose" : "")
                        + (message == null ? "" : " -m " + Arguments.quoted(message))));
    }

    @Override
    protected @Nullable SourceLocation locate(Violation violation) {
        return edited == null ? null : edited.locate(violation);
    }

    @Override
    protected String conflictRemedy() {
        return TakeOption.ADVICE;
    }
}
