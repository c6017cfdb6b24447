package io.revtree.cli;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.ShiftedElementException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code undo} command, which takes back the newest change of a subtree. */
@Command(
        name = "undo",
        description = {
            "Take back what the newest commit that changed a place did there, and print the id of the new commit.",
            "A note on stderr names the commit that is taken back. What it did elsewhere stays. Another undo goes one"
                    + " commit further back; to take back an undo, use revert."
        },
        footer = {"", "Examples:", "  revtree undo /devices/olt-01 --dry-run", "  revtree undo /devices/olt-01"})
final class UndoCommand extends WriteCommand {

    @Parameters(
            paramLabel = "PATH",
            arity = "0..1",
            description = "The node or container, with everything below it; by default the whole tree.")
    private String path = "/";

    /** Description of the changes that are taken back, for people. */
    private String takenBack = "";

    @Override
    Edit prepare() {
        return (tree, transaction) -> {
            try {
                undo(tree, transaction);
            } catch (ShiftedElementException e) {
                throw new CommandFault(
                        path + ": the elements of " + e.container() + " have no keys and have changed their positions,"
                                + " so this may be another element; take back the change of the list with "
                                + nextCommand("undo " + Text.quoted(e.container())),
                        e);
            }
        };
    }

    @Override
    void explain() {
        note((isDryRun() ? "would take back " : "took back ") + takenBack);
    }

    private void undo(OpenTree tree, ConfigTransaction transaction) {
        ConfigSnapshot head = tree.root().head();
        ConfigPath place = head.canonicalPath(path);
        // The log of the root lacks commits that changed no value, and these must not be passed over in silence.
        try (Stream<Commit> log = place.isRoot() ? head.log() : head.log(place.toString())) {
            UndoHistory history = new UndoHistory(place, log.iterator());
            for (Commit undone = history.next(); undone != null && undone.sequence() > 0; undone = history.next()) {
                String before = undone.parents().get(0).toString();
                if (place.isRoot() && tree.root().at(before).revision().equals(undone.revision())) {
                    throw changedNoValue(undone);
                }
                transaction.restore(place.toString(), before);
                history.undoneEarlier()
                        .forEach(below -> transaction.restore(
                                below.toString(), head.commit().id().toString()));
                int changes = transaction.preview().changes().size();
                if (changes > 0) {
                    transaction.message(messageOr("undo " + named(undone)) + "\n\n" + UndoHistory.mark(undone, place));
                    takenBack = Text.count(changes, "change", "changes") + " by " + Text.plain(undone.author())
                            + " in commit " + Text.plain(named(undone));
                    return;
                }
                // Either all that it did is undone at places below, or it stands for pruned commits.
                if (followsPruned(tree, undone)) {
                    throw new CommandFault(path + ": the commit that changed it last was pruned");
                }
            }
        }
        throw new CommandFault(path + ": nothing is left to undo; "
                + (wasPruned(head) ? "older commits were pruned" : "it is as in the first commit of the tree"));
    }

    /** Returns whether commits right before one were pruned, so that the log attributes their changes to it. */
    private static boolean followsPruned(OpenTree tree, Commit commit) {
        try (Stream<Commit> log = tree.root().at(commit.id().toString()).log()) {
            return log.skip(1).limit(1).noneMatch(kept -> kept.sequence() == commit.sequence() - 1);
        }
    }

    private static boolean wasPruned(ConfigSnapshot head) {
        try (Stream<Commit> log = head.log()) {
            return log.count() <= head.commit().sequence();
        }
    }

    private CommandFault changedNoValue(Commit commit) {
        String what = commit.parents().size() > 1
                ? "is a merge that changed no value"
                : "changed only the schema, which a tree cannot give back";
        return new CommandFault("commit " + CommitLines.shortId(commit) + " " + what
                + "; to take back an earlier change, name its place (undo PATH) or its commit (revert REV)");
    }

    private static String named(Commit commit) {
        String what = commit.message().lines().findFirst().orElse("");
        return CommitLines.shortId(commit) + (what.isEmpty() ? "" : ": " + what);
    }
}
