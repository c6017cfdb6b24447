package io.revtree.cli.edit;

import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.Conflict;
import io.revtree.FaultKind;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.RevisionNotFoundException;
import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.ConflictLines;
import io.revtree.cli.load.SubtreeText;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.Outcome;
import io.revtree.service.request.Choices;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.InputException;
import io.revtree.service.text.Text;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** One try to commit the text that a user has saved. A problem that the editor can solve is written into the file. */
final class EditedCommit {

    /** Most violations that the first line of the file names. */
    private static final int VIOLATIONS_MAX = 10;

    private static final Set<FaultKind> ABOUT_TEXT = EnumSet.of(
            FaultKind.INVALID, FaultKind.NOT_FOUND, FaultKind.EXISTS, FaultKind.REFUSED, FaultKind.TOO_LARGE);

    private final EditedFile file;
    private final String text;
    private final TreeConnection tree;
    private final WriteOptions options;
    private final boolean isInteractive;
    private final String place;
    private final SubtreeText subtree;

    /** Thrown when the file shows a problem, and the editor must open again. */
    static final class ProblemShownException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    EditedCommit(EditedFile file, String text, TreeConnection tree, WriteOptions options, boolean isInteractive) {
        this.file = file;
        this.text = text;
        this.tree = tree;
        this.options = options;
        this.isInteractive = isInteractive;
        this.place = file.header().path();
        this.subtree = new SubtreeText(file.format().source(text), "the text");
    }

    /** Makes the commit or its dry run. The file is discarded only if nothing in it remains to be committed. */
    Outcome write() {
        try {
            ConflictMarks.checkDecided(text);
            Outcome outcome = put(options);
            if (!options.isDryRun()
                    || (outcome.changes().count() == 0 && outcome.conflicts().isEmpty())) {
                file.discard();
            } else if (!outcome.violations().isEmpty()) {
                show(outcome.violations(), outcome.violationCount());
            }
            return outcome;
        } catch (MergeConflictException e) {
            throw isInteractive && showConflicts() ? new ProblemShownException() : e;
        } catch (RuleViolationException e) {
            show(e.violations(), e.violationCount());
            throw isInteractive ? new ProblemShownException() : e;
        } catch (CommandFault | InputException | ConfigException e) {
            if (!isAboutText(e)) {
                throw e;
            }
            file.showProblem(String.valueOf(e.getMessage()));
            throw isInteractive ? new ProblemShownException() : e;
        }
    }

    private Outcome put(WriteOptions how) {
        return subtree.put(place, file.header().commit(), tree, how);
    }

    /** Returns whether another text can avoid a fault. */
    private static boolean isAboutText(RuntimeException fault) {
        if (fault instanceof RequestException refused && refused.reason() == RequestException.Reason.PROTECTED) {
            return false; // The same text can be proposed.
        }
        return fault instanceof CommandFault
                || fault instanceof InputException
                || (ABOUT_TEXT.contains(RequestException.kindOf(fault))
                        && !(fault instanceof RevisionNotFoundException));
    }

    private void show(List<Violation> violations, long count) {
        String problem = Text.count(count, "violation", "violations")
                + violations.stream()
                        .limit(VIOLATIONS_MAX)
                        .map(Violation::toString)
                        .collect(Collectors.joining("; ", ": ", count > VIOLATIONS_MAX ? "; …" : ""));
        file.showViolations(problem, violations, subtree::locate);
    }

    /** Writes both versions of each conflict with the head into the file. Returns false if the text has no place for them. */
    private boolean showConflicts() {
        List<Conflict> conflicts = merged(List.of()).conflicts();
        if (conflicts.isEmpty() || conflicts.stream().anyMatch(this::isAbove)) {
            return false;
        }
        List<String> places =
                conflicts.stream().map(ConflictLines::place).distinct().toList();
        file.show(
                new EditHeader(
                        place,
                        tree.branch(),
                        head(),
                        "others changed the same values meanwhile. Keep one of the two versions at each conflict marker."),
                ConflictMarks.mark(places, users -> version(conflicts, users), tree.branch()));
        return true;
    }

    /** Returns whether others removed a node above the edited one. */
    private boolean isAbove(Conflict conflict) {
        return conflict.ours() == null && !conflict.path().startsWith(place);
    }

    /** Returns the merged text, with the user's version at some places and that of the branch at all others. */
    private String version(List<Conflict> conflicts, Set<String> users) {
        List<Choices.Decision> decisions = conflicts.stream()
                .map(conflict -> new Choices.Decision(
                        conflict.path(),
                        conflict.field(),
                        users.contains(ConflictLines.place(conflict)) ? MergeChoice.THEIRS : MergeChoice.OURS))
                .toList();
        Message node = merged(decisions).result();
        return node == null ? "" : tree.json().whole(node, file.format());
    }

    /** Previews the merge of the text with the head. */
    private Outcome merged(List<Choices.Decision> decisions) {
        Choices choices = new Choices(options.choices().take(), decisions, head(), true);
        return put(new WriteOptions(options.message(), true, null, choices, 0, place).by(options.passage()));
    }

    private String head() {
        return tree.head().commit().id().toString();
    }
}
