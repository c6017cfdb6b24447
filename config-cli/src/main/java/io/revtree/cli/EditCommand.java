package io.revtree.cli;

import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.ConflictChoices;
import io.revtree.FaultKind;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code edit} command, which lets the user change a subtree in an editor. */
@Command(
        name = "edit",
        description = {
            "Open a node with everything below it in an editor, commit what you changed, and print the id of the commit.",
            "The editor is the command in VISUAL or EDITOR, otherwise vi. Changes that others commit meanwhile are kept."
                    + " If they changed the same value, or your text cannot be read, the editor opens again and shows"
                    + " the problem. Text that is not committed stays in a file, and --resume continues with it.",
            "For --take, ours is what the branch has, and theirs is your text."
        },
        footer = {
            "",
            "Examples:",
            "  revtree edit /devices/olt-01 -m 'new vendor'",
            "  EDITOR='code --wait' revtree edit /devices/olt-01 --format yaml --dry-run"
        })
final class EditCommand extends CommitCommand {

    @Parameters(paramLabel = "PATH", arity = "0..1", description = "The node, or / for the whole tree.")
    private @Nullable String path;

    @Option(names = "--resume", paramLabel = "FILE", description = "Continue with the text of an earlier edit.")
    private @Nullable String resumed;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            converter = Format.Converter.class,
            description = "json or yaml; by default json, or that of FILE.")
    private @Nullable Format format;

    @Mixin
    private TakeOption take = new TakeOption();

    private @Nullable EditedFile file;

    /** Thrown when the file shows a problem that the user can solve in the editor. */
    private static final class ProblemShownException extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }

    @Override
    void run(Output out) {
        if ((path == null) == (resumed == null)) {
            throw usage("give either the PATH of a node or --resume");
        }
        try (EditedFile opened = resumed == null ? open(Objects.requireNonNull(path)) : resume(resumed)) {
            file = opened;
            while (true) {
                try {
                    super.run(out);
                    return;
                } catch (ProblemShownException e) {
                    // The editor opens again.
                }
            }
        }
    }

    /** Writes a node into a new file. */
    private EditedFile open(String node) {
        // Opened as for the commit, so that a store that refuses to be written does so before the user types.
        try (OpenTree tree = isDryRun() ? openToRead() : openToWrite("")) {
            if (PathType.of(tree, node).container()) {
                throw new CommandFault(
                        node + " is a container; edit the node above it, or one child at " + node + "/KEY");
            }
            ConfigSnapshot state = tree.root().head();
            String place = state.canonicalPath(node).toString();
            return EditedFile.create(
                    terminal().temporaryFolder(),
                    format(),
                    new EditHeader(place, branch(), state.commit().id().toString(), null),
                    tree.json().whole(state.getDeep(place), format()),
                    this::noteKept);
        }
    }

    private Format format() {
        return format != null ? format : resumed == null ? Format.JSON : Format.ofFile(resumed);
    }

    private EditedFile resume(String name) {
        EditedFile earlier = EditedFile.resume(name, format(), this::noteKept);
        String branch = earlier.header().branch();
        if (!branch.equals(branch())) {
            throw usage("the text in " + name + " is for another branch; add --branch " + Text.quoted(branch));
        }
        return earlier;
    }

    private void noteKept(String name) {
        String onBranch = branch().equals("main") ? "" : " --branch " + Text.quoted(branch());
        String message = messageOr("");
        note("your text is kept in " + name + "; continue with: "
                + nextCommand("edit --resume " + Text.quoted(name) + onBranch
                        + (message.isEmpty() ? "" : " -m " + Text.quoted(message))));
    }

    @Override
    String conflictAdvice() {
        return TakeOption.ADVICE;
    }

    @Override
    @Nullable
    PlannedCommit plan() {
        EditedFile edited = Objects.requireNonNull(file);
        String text = edited.edit(new TextEditor(terminal().environment()));
        return text == null ? null : new EditedCommit(edited, text, take.parse());
    }

    /** Commit of a text that the user has saved. */
    private final class EditedCommit implements PlannedCommit {

        private final EditedFile edited;
        private final String text;
        private final ConflictChoices choices;
        private final String place;

        EditedCommit(EditedFile edited, String text, ConflictChoices choices) {
            this.edited = edited;
            this.text = text;
            this.choices = choices;
            this.place = edited.header().path();
        }

        @Override
        public @Nullable Commit make(OpenTree tree, ConfigBranch branch) {
            try (ConfigTransaction transaction = begin(tree, branch)) {
                transaction.message(messageOr("edit " + place));
                ConfigSnapshot head = branch.refresh();
                List<Conflict> conflicts = rebase(transaction, head);
                if (!conflicts.isEmpty()) {
                    if (!terminal().interactive() || conflicts.stream().anyMatch(this::isAbove)) {
                        throw new MergeConflictException(conflicts);
                    }
                    show(conflicts, tree, branch, head);
                    throw new ProblemShownException();
                }
                Commit commit = transaction.commit();
                edited.discard();
                return commit.transactionId().equals(transaction.id()) ? commit : null;
            }
        }

        @Override
        public ConfigPreview preview(OpenTree tree, ConfigBranch branch) {
            try (ConfigTransaction transaction = begin(tree, branch)) {
                ConfigSnapshot head = branch.refresh();
                List<Conflict> conflicts = rebase(transaction, head);
                ConfigPreview merged = transaction.preview();
                if (conflicts.isEmpty() && merged.changes().isEmpty()) {
                    edited.discard();
                }
                return new ConfigPreview(merged.changes(), conflicts);
            }
        }

        /** Merges what others committed. Choices are given before any conflict is known, so they need none. */
        private List<Conflict> rebase(ConfigTransaction transaction, ConfigSnapshot head) {
            Supplier<ConfigPreview> conflictsAlone =
                    () -> new ConfigPreview(List.of(), transaction.preview().conflicts());
            return transaction.rebase(head.toString(), choices.in(head, conflictsAlone));
        }

        /** Begins a transaction on the state that the user edited, and puts the text into it. */
        private ConfigTransaction begin(OpenTree tree, ConfigBranch branch) {
            ConfigTransaction transaction = branch.begin(edited.header().commit());
            boolean isReady = false;
            try {
                ConflictMarks.checkDecided(text);
                new SubtreeText(format().source(text), "the text").put(place, tree, transaction);
                isReady = true;
                return transaction;
            } catch (CommandFault | ConfigException e) {
                if (FaultKind.of(e) == FaultKind.DAMAGED) {
                    throw e;
                }
                edited.showProblem(String.valueOf(e.getMessage()));
                if (terminal().interactive()) {
                    throw new ProblemShownException();
                }
                throw e;
            } finally {
                if (!isReady) {
                    transaction.close();
                }
            }
        }

        /** Returns whether others removed a node above the edited one, so that the text has no place for a decision. */
        private boolean isAbove(Conflict conflict) {
            return conflict.ours() == null && !conflict.path().startsWith(place);
        }

        private void show(List<Conflict> conflicts, OpenTree tree, ConfigBranch branch, ConfigSnapshot head) {
            List<String> places =
                    conflicts.stream().map(ConflictLines::place).distinct().toList();
            edited.show(
                    new EditHeader(
                            place,
                            branch.name(),
                            head.toString(),
                            "others changed the same values meanwhile. Keep one of the two versions at each mark."),
                    ConflictMarks.mark(places, users -> version(users, tree, branch, head), branch.name()));
        }

        /** Returns the merged text, with the user's version at some places and that of the branch at all others. */
        private String version(Set<String> users, OpenTree tree, ConfigBranch branch, ConfigSnapshot head) {
            Function<Conflict, MergeChoice> taken = choices.in(head);
            try (ConfigTransaction transaction = begin(tree, branch)) {
                List<Conflict> unused = transaction.rebase(head.toString(), conflict -> {
                    MergeChoice side = taken.apply(conflict);
                    return side != MergeChoice.LEAVE
                            ? side
                            : users.contains(ConflictLines.place(conflict)) ? MergeChoice.THEIRS : MergeChoice.OURS;
                });
                return transaction.exists(place) ? tree.json().whole(transaction.getDeep(place), format()) : "";
            }
        }
    }
}
