package io.revtree.service.root;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.ShiftedElementException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTrace;
import io.revtree.service.TypedPath;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.MaskedValues;
import io.revtree.service.value.NodeValues;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The edit of an undo of one value: it undoes the newest change of that value that is not undone yet. It follows the value back
 * through the commits of its node, also where elements had other positions. Used once.
 */
final class FieldUndoing implements UndoEdits {

    /**
     * A commit that changed the value.
     *
     * @param before the value before it; null if the commit inserted it as an element
     * @param after the value that it left
     */
    private record Change(Commit commit, @Nullable NestedValue before, NestedValue after) {}

    private final ConfigRoot root;
    private final ConfigSnapshot head;
    private final String path;
    private final FieldPath field;
    private final @Nullable String message;
    private final Message node;
    private final Schema schema;

    /** The changes that were found so far, newest first. */
    private final List<Change> changes = new ArrayList<>();

    /** The oldest version of the node that was read, and the value in it; null if there is no older one. */
    private Message version;

    private @Nullable NestedValue value;
    private String whyNoOlder = "no remaining commit has changed it";
    private @Nullable Commit undone;
    private @Nullable ConfigTransaction edits;

    /**
     * Creates the edit for a transaction that begins at a state.
     *
     * @param message the message of the commit; null for one that names the undone commit
     */
    FieldUndoing(ConfigRoot root, ConfigSnapshot head, String path, FieldPath field, @Nullable String message) {
        this.root = root;
        this.head = head;
        this.path = path;
        this.field = field;
        this.message = message;
        this.node = head.get(path);
        this.schema = root.schemaOf(node.getDescriptorForType());
        this.version = node;
    }

    @Override
    public Commit undone() {
        return Objects.requireNonNull(undone);
    }

    @Override
    public void accept(ConfigTransaction transaction) {
        NestedValue place = NodeValues.own(NodeValues.of(schema, node), field);
        NestedValue _ = NodeValues.toEdit(NodeValues.of(schema, node), field);
        value = place;
        edits = transaction;
        Change change;
        try (Stream<Commit> log = head.logOfOwnFields(path)) {
            change = newestNotUndone(log.iterator());
        }
        if (Bridge.CORE.isPrunedSince(head, change.commit)) {
            throw refusal(Undoing.MAY_BE_PRUNED);
        }
        requireSameNode(change.commit);
        MaskedValues update = undone(place, change.before);
        transaction.update(path, update.message(), update.mask());
        transaction.message((message == null
                        ? "undo " + field + " of "
                                + Undoing.named(root, change.commit, head.canonicalPath(path)::equals)
                        : message)
                + "\n\n" + UndoTrailer.ofValue(change.commit.id().toString(), place.path(), head.canonicalPath(path)));
        undone = change.commit;
    }

    /** Skips each undo that returned the value to its state before an earlier commit, and all changes back to that commit. */
    private Change newestNotUndone(Iterator<Commit> log) {
        for (int i = 0; ; i++) {
            Change change = change(i, log);
            String undoneId = UndoTrailer.undoneCommit(change.commit.message());
            if (undoneId == null) {
                return change;
            }
            int target = i + 1;
            while (has(target, log)
                    && !change(target, log).commit.id().toString().equals(undoneId)) {
                target++;
            }
            if (!has(target, log) || !undoesAll(change, change(target, log))) {
                return change; // it was cherry-picked from another branch, or undid only a part of the value
            }
            i = target;
        }
    }

    /** Returns whether an undo has left the value as it was before a change. If it has sealed old secrets anew, only its trailer tells. */
    private static boolean undoesAll(Change undo, Change undone) {
        String left = undo.after.toString();
        boolean hasSecret = left.contains(SealedText.PREFIX) || left.contains(SealedText.PREFIX_BASE64);
        boolean isWhole =
                UndoTrailer.covers(undo.commit.message(), undone.commit.id().toString(), undo.after.path());
        return isEqual(undone.before, undo.after) || (hasSecret && isWhole);
    }

    private Change change(int rank, Iterator<Commit> log) {
        if (!has(rank, log)) {
            throw refusal("nothing is left to undo; " + whyNoOlder);
        }
        return changes.get(rank);
    }

    /** Returns whether there is a change with a rank, and reads the log as far as that takes. */
    private boolean has(int rank, Iterator<Commit> log) {
        while (changes.size() <= rank) {
            Commit commit = log.hasNext() ? log.next() : null;
            if (commit == null || commit.parents().isEmpty() || value == null) {
                return false;
            }
            stepBack(commit, value);
        }
        return true;
    }

    private void stepBack(Commit commit, NestedValue after) {
        ConfigSnapshot newer = root.at(commit.id().toString());
        if (!read(newer).equals(version)) {
            throw refusal(Undoing.MAY_BE_PRUNED);
        }
        ConfigSnapshot older = root.at(commit.parents().get(0).toString());
        if (!older.exists(path) && !isSingleChild()) {
            endAt(commit, "added the node");
            return;
        }
        version = read(older);
        ValueTrace trace = ValueTrace.beforeCommit(after, NodeValues.of(schema, version));
        NestedValue end = trace.place();
        if (trace.result() == ValueTrace.Result.UNCERTAIN) {
            String list = Objects.requireNonNull(end.above()).path().toString();
            throw new ShiftedElementException(
                    path,
                    list,
                    "commit " + Undoing.shortId(commit) + " changed " + list + " so that " + end.path()
                            + " may have been another element before; undo the whole list, or set the value");
        }
        if (trace.result() == ValueTrace.Result.FOUND) {
            value = end;
            if (!isEqual(end, after) && !Bridge.CORE.isSchemaUpgrade(newer)) {
                changes.add(new Change(commit, end, after));
            }
        } else if (end.position() >= 0 && end.pointer().equals(after.pointer())) {
            value = null;
            changes.add(new Change(commit, null, after));
        } else {
            endAt(commit, "wrote " + end.path() + " as a whole");
        }
    }

    /** Records that the value has no history before a commit. */
    private void endAt(Commit commit, String deed) {
        value = null;
        whyNoOlder = "it has not changed since commit " + Undoing.shortId(commit) + " " + deed;
    }

    private boolean isSingleChild() {
        ConfigPath place = head.canonicalPath(path);
        return !TypedPath.of(head.get("/").getDescriptorForType(), place.above())
                .isContainer();
    }

    /** Returns the node in a state, with the type that it has in the head. Secrets that were only sealed anew are as in the head. */
    private Message read(ConfigSnapshot state) {
        try {
            return node.newBuilderForType()
                    .mergeFrom(Bridge.CORE
                            .recall(
                                    Objects.requireNonNull(edits),
                                    path,
                                    field,
                                    state.commit().id().toString())
                            .toByteString())
                    .buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw refusal("its earlier value does not fit the present schema");
        }
    }

    /** Refuses a node in a container without keys whose position had another element before a commit. A restore knows that. */
    private void requireSameNode(Commit commit) {
        if (head.canonicalPath(path).isRoot() || isSingleChild()) {
            return;
        }
        String container = head.canonicalPath(path).above().toString();
        try (ConfigTransaction trial = root.begin(head.commit().id().toString())) {
            long count = trial.count(container);
            trial.restore(path, commit.parents().get(0).toString());
            if (trial.count(container) != count) {
                throw new ShiftedElementException(path, container);
            }
        } catch (RuleViolationException e) {
            // Another value does not fit its type since a migration. That only leaves a position in doubt.
            if (PathDeclaration.hasPosition(schema, head.canonicalPath(path))) {
                throw e;
            }
        }
    }

    /** Returns the update to an earlier value. A message or an entry that only the value has brought about goes with it. */
    private static MaskedValues undone(NestedValue present, @Nullable NestedValue earlier) {
        if (earlier == null || earlier.value() != null) {
            return MaskedValues.of(present, earlier == null ? null : earlier.value());
        }
        NestedValue above = Objects.requireNonNull(present.above());
        NestedValue earlierAbove = Objects.requireNonNull(earlier.above());
        return earlierAbove.value() == null && above.parts().size() == 1
                ? undone(above, earlierAbove)
                : MaskedValues.of(present, null);
    }

    private static boolean isEqual(@Nullable NestedValue one, NestedValue other) {
        return one != null && one.toString().equals(other.toString());
    }

    private RequestException refusal(String problem) {
        return Undoing.refusal(path + " " + field + ": " + problem);
    }
}
