package io.revtree.service.root;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.FilePatterns;
import io.revtree.folder.FolderReport;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.LayerLookup;
import io.revtree.service.Outcome;
import io.revtree.service.TreeState;
import io.revtree.service.filter.PermittedConfirmations;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the waiting commits that a write relies on. A write does not change a value that is in place already, so the rollback of the commit
 * that set the value takes it away from this writer too. The same holds for a value that the write lets a node inherit. For one write.
 *
 * @param before the head on which the write began
 */
record Reliance(ConfigRoot root, JsonCodec codec, ReadFilter filter, ConfigBranch branch, ConfigSnapshot before) {
    private static final Logger LOG = LoggerFactory.getLogger(Reliance.class);

    /** One value of a node, or with {@link FieldPath#NODE} the node's existence. */
    private record Value(String path, FieldPath field) {}

    /** Returns the outcome of a write with the commits that it relies on. */
    Outcome of(Outcome outcome, Write write, Function<Write.Edits, EditRun> editor) {
        if (write instanceof Write.Edits edits) {
            // The commonest write needs no further call of the store.
            boolean isOneValue = outcome.kind() == Outcome.Kind.COMMITTED
                    && edits.edits().size() == 1
                    && setsOneValue(edits.edits().get(0));
            return isOneValue ? ofLayers(outcome) : ofEdits(outcome, edits::edits, editor);
        }
        if (write instanceof Write.Restore restore) {
            return of(outcome, waiting -> value -> upwards(value.path).anyMatch(spelled(restore.path())::equals));
        }
        if (write instanceof Write.Revert revert) {
            return ofCommits(outcome, revert.revisions());
        }
        if (write instanceof Write.CherryPick pick) {
            return ofCommits(outcome, List.of(pick.revision()));
        }
        if (write instanceof Write.Merge merge) {
            return ofChange(
                    outcome,
                    () -> List.of(root.diff(
                            root.mergeBase(
                                            merge.revision(),
                                            before.commit().id().toString())
                                    .id()
                                    .toString(),
                            merge.revision())));
        }
        return ofLayers(outcome); // an undo takes back the newest change, so none of its values is in place
    }

    /** Returns the outcome of a write that has changed all the own values that it asks for. */
    private Outcome ofLayers(Outcome outcome) {
        return before.schema().layers().isEmpty() ? outcome : of(outcome, waiting -> value -> false);
    }

    /** Returns the outcome of edits, which are asked for only if a commit waits. */
    Outcome ofEdits(Outcome outcome, Supplier<List<Edit>> edits, Function<Write.Edits, EditRun> editor) {
        return of(outcome, waiting -> {
            Map<String, List<Edit>> byPath =
                    edits.get().stream().collect(Collectors.groupingBy(edit -> spelled(edit.path())));
            IdentityHashMap<Edit, Predicate<Value>> tried = new IdentityHashMap<>();
            return value -> upwards(value.path)
                    .flatMap(path -> byPath.getOrDefault(path, List.of()).stream())
                    .anyMatch(edit -> edit instanceof Edit.Update
                            ? spelled(edit.path()).equals(value.path)
                                    && tried.computeIfAbsent(
                                                    edit,
                                                    unused -> setWithout(
                                                            waiting, value.path, editor.apply(Write.Edits.of(edit))))
                                            .test(value)
                            : edit instanceof Edit.PutChildren
                                    || (edit instanceof Edit.Put put
                                            && (put.isWhole()
                                                    || spelled(put.path()).equals(value.path))));
        });
    }

    private static boolean setsOneValue(Edit edit) {
        if (edit instanceof Edit.Update update) {
            return update.patch() instanceof Patch.Merge merge
                    ? isOneValue(merge.changes().parse())
                    : update.patch() instanceof Patch.Assigned assigned
                            && assigned.assignments().size() == 1
                            && !assigned.assignments().get(0).contains("{");
        }
        return !(edit instanceof Edit.Put || edit instanceof Edit.PutChildren);
    }

    private static boolean isOneValue(JsonElement json) {
        return json instanceof JsonObject object
                ? object.size() == 1 && object.asMap().values().stream().allMatch(Reliance::isOneValue)
                : !json.isJsonArray();
    }

    /** Returns the values of a node that an update would set if a commit had not been made. */
    private Predicate<Value> setWithout(String waiting, String path, Consumer<ConfigTransaction> update) {
        try (ConfigTransaction trial = branch.begin(waiting + "~1")) {
            Message old = trial.get(path);
            update.accept(trial);
            return among(List.of(new ConfigChange(path, ChangeKind.UPDATE, old, trial.get(path), List.of())));
        } catch (ConfigException e) {
            return value -> true; // the update needs something that the commit has added
        }
    }

    private Outcome ofCommits(Outcome outcome, List<String> revisions) {
        return ofChange(outcome, () -> revisions.stream().map(this::changeOf).toList());
    }

    private ConfigDiff changeOf(String revision) {
        // The write may have moved the branch from which the revision counts.
        String fixed = revision.replaceFirst(
                "^" + Pattern.quote(branch.name()) + "(?=~|$)",
                before.commit().id().toString());
        String id = root.at(fixed).commit().id().toString();
        return root.diff(id + "~1", id);
    }

    /** Returns the outcome of a write that repeats changes. */
    private Outcome ofChange(Outcome outcome, Supplier<List<ConfigDiff>> changes) {
        return of(outcome, waiting -> {
            List<ConfigDiff> diffs = changes.get();
            return value -> diffs.stream().anyMatch(diff -> isIn(diff, value));
        });
    }

    /** Returns the outcome of an apply, whose files have every value that they cover but for the drift. */
    Outcome ofFolder(Outcome outcome, List<String> patterns, FolderReport report) {
        return of(outcome, waiting -> {
            FilePatterns files = FilePatterns.of(before.schema(), patterns);
            Set<String> withoutFile = Set.copyOf(report.removals());
            return among(report.drift())
                    .negate()
                    .and(value -> upwards(value.path).anyMatch(files::isFile)
                            && upwards(value.path).noneMatch(withoutFile::contains));
        });
    }

    /**
     * Adds the commits to an outcome. A failure is only logged, unless the store has failed and the write can simply be repeated.
     *
     * @param asked returns, for the id of a waiting commit, which of its values the write asks for
     */
    private Outcome of(Outcome outcome, Function<String, Predicate<Value>> asked) {
        if (outcome.kind() == Outcome.Kind.PREVIEWED || (outcome.proposal() != null && outcome.commit() == null)) {
            return outcome; // no commit at hand has the values of the write
        }
        Commit made = outcome.commit();
        try {
            return outcome.relyingOn(confirmations().unconfirmed().stream()
                    .filter(waiting -> waiting.branch().equals(branch.name())
                            && waiting.state() != DeadlineStatus.State.CONFIRMING)
                    .filter(waiting -> holdsAlone(
                            waiting.commit().toString(),
                            made == null ? branch.head().commit() : made,
                            made != null,
                            asked))
                    .toList());
        } catch (ConfigException | StoreException e) {
            if (made == null && e instanceof StoreException) {
                throw e;
            }
            LOG.warn(
                    "A write to branch {} has succeeded, but the waiting commits cannot be read: {}",
                    branch.name(),
                    e.getMessage());
            return outcome;
        }
    }

    /** Returns whether a commit has set an asked value that neither the write nor anybody else has changed since. */
    private boolean holdsAlone(String waiting, Commit after, boolean isOwn, Function<String, Predicate<Value>> asked) {
        long sequence = root.at(waiting).commit().sequence();
        if (isOwn && sequence >= after.sequence()) {
            return false;
        }
        ConfigDiff since = root.diff(waiting, after.id().toString());
        ConfigDiff written =
                root.diff(after.id() + (isOwn ? "~1" : ""), after.id().toString());
        Predicate<Value> isAsked = asked.apply(waiting).or(newlyInherited(after, written));
        AtomicBoolean holds = new AtomicBoolean();
        filter.diff(root.diff(waiting + "~1", waiting))
                .forEach(change -> holds.set(holds.get()
                        || values(change)
                                .anyMatch(
                                        value -> isAsked.test(value) && !isIn(since, value) && !isIn(written, value))));
        return holds.get();
    }

    private Predicate<Value> newlyInherited(Commit made, ConfigDiff written) {
        List<ConfigChange> changes = before.schema().layers().isEmpty()
                ? List.of()
                : filter.diff(written).changes(LayerLookup.NODES_MAX);
        return changes.isEmpty()
                ? value -> false
                : among(new NewlyInherited(
                                state(made.id() + "~1"), state(made.id().toString()))
                        .by(changes)
                        .map(offered -> new Value(offered.layer(), FieldPath.parse(offered.field()))));
    }

    private TreeState state(String revision) {
        return new SnapshotState(root, root.at(revision), codec, filter);
    }

    private boolean isIn(ConfigDiff diff, Value value) {
        return among(diff.changesWithin(value.path, 1)).test(value); // the node's own change comes first
    }

    private Predicate<Value> among(List<ConfigChange> changes) {
        return among(changes.stream().flatMap(this::values));
    }

    private static Predicate<Value> among(Stream<Value> values) {
        Map<String, List<Value>> byPath = values.collect(Collectors.groupingBy(Value::path));
        return value -> byPath.getOrDefault(value.path, List.of()).stream()
                .anyMatch(other -> value.field.startsWith(other.field) || other.field.startsWith(value.field));
    }

    private Stream<Value> values(ConfigChange change) {
        Message node = change.kind() == ChangeKind.UPDATE ? change.after() : null;
        return node == null
                ? Stream.of(new Value(change.path(), FieldPath.NODE))
                : root.schemaOf(node.getDescriptorForType()).leaves(change).stream()
                        .map(leaf -> new Value(change.path(), leaf.field()));
    }

    private String spelled(String path) {
        return before.canonicalPath(path).toString();
    }

    /** Returns a path and all paths above it. */
    private static Stream<String> upwards(String path) {
        return Stream.concat(
                Stream.iterate(ConfigPath.parse(path), at -> !at.isRoot(), ConfigPath::above)
                        .map(ConfigPath::toString),
                Stream.of("/"));
    }

    private Confirmations confirmations() {
        return filter.hides() ? new PermittedConfirmations(root, filter.permit()) : root.confirmations();
    }
}
