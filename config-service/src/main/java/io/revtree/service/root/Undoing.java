package io.revtree.service.root;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.RequestException.Reason;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The edits of one undo: they undo the newest change of a place that is not undone yet. */
final class Undoing implements UndoEdits {

    static final String MAY_BE_PRUNED =
            "the commit that changed it last may have been pruned; use restore to return to an earlier state";

    private final ConfigRoot root;
    private final ConfigSnapshot head;
    private final String path;
    private final @Nullable String message;
    private @Nullable Commit undone;

    /**
     * Creates the edits for a transaction that begins at a state.
     *
     * @param message the message of the commit; null for one that names the undone commit
     */
    Undoing(ConfigRoot root, ConfigSnapshot head, String path, @Nullable String message) {
        this.root = root;
        this.head = head;
        this.path = path;
        this.message = message;
    }

    @Override
    public Commit undone() {
        return Objects.requireNonNull(undone);
    }

    @Override
    public void accept(ConfigTransaction transaction) {
        ConfigPath place = head.canonicalPath(path);
        // The log of the root lacks commits that changed no value, and these must not be passed over in silence.
        try (Stream<Commit> log = place.isRoot() ? head.log() : head.log(place.toString())) {
            UndoHistory history = new UndoHistory(place, log.iterator());
            for (Commit next = history.next(); next != null && next.sequence() > 0; next = history.next()) {
                if (Bridge.CORE.isPrunedSince(head, next)) {
                    throw refusal(path + ": " + MAY_BE_PRUNED);
                }
                String before = next.parents().get(0).toString();
                if (place.isRoot() && root.at(before).revision().equals(next.revision())) {
                    throw changedNoValue(next);
                }
                ConfigSnapshot after = root.at(next.id().toString());
                if (place.isRoot() && Bridge.bringsMigration(root.at(before).schema(), after.schema())) {
                    throw cannotUndo(next, "contains a migration, which cannot be undone");
                }
                if (Bridge.CORE.isSchemaUpgrade(after)) {
                    continue;
                }
                transaction.restore(place.toString(), before);
                history.undoneEarlier()
                        .forEach(below -> transaction.restore(
                                below.toString(), head.commit().id().toString()));
                if (!transaction.revision("/", -1).equals(head.revision("/", -1))) {
                    Predicate<ConfigPath> isUndone = changed -> changed.startsWith(place) && !history.leavesOutAPart();
                    transaction.message((message == null ? "undo " + named(root, next, isUndone) : message) + "\n\n"
                            + UndoTrailer.ofPlace(next.id().toString(), place));
                    undone = next;
                    return;
                }
                // The commit only merged a resealing, has only changed fields that are removed, or is undone at places
                // below.
            }
        }
        throw refusal(path + ": nothing is left to undo; "
                + (wasPruned() ? "older commits were pruned" : "it is unchanged since the first commit of the tree"));
    }

    /** Returns whether the first commit of the tree was pruned. */
    private boolean wasPruned() {
        try {
            ConfigSnapshot _ = root.at(head.commit().id() + "~" + head.commit().sequence());
            return false;
        } catch (PrunedRevisionException e) {
            return true;
        }
    }

    private static RequestException changedNoValue(Commit commit) {
        String what = commit.parents().size() > 1
                ? "is a merge that changed no value"
                : "changed only the schema, which cannot be undone";
        return cannotUndo(commit, what);
    }

    private static RequestException cannotUndo(Commit commit, String what) {
        return refusal(
                "commit " + shortId(commit) + " " + what + "; for an earlier change, use undo PATH or revert REV");
    }

    static RequestException refusal(String problem) {
        return new RequestException(Reason.NOTHING_TO_UNDO, problem);
    }

    /**
     * Returns the id of a commit, with its subject if all its changes are undone. A message is for those who may read the whole commit,
     * and the undo of a part has more readers.
     */
    static String named(ConfigRoot root, Commit commit, Predicate<ConfigPath> isUndone) {
        String what = commit.message().lines().findFirst().orElse("");
        boolean quotes = !what.isEmpty()
                && root.diff(commit.parents().get(0).toString(), commit.id().toString()).changes().stream()
                        .allMatch(change -> isUndone.test(ConfigPath.parse(change.path())));
        return shortId(commit) + (quotes ? ": " + what : "");
    }

    static String shortId(Commit commit) {
        return Bridge.shortId(commit.id());
    }
}
