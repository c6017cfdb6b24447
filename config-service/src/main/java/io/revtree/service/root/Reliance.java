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
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.folder.FolderReport;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.service.Outcome;
import io.revtree.service.advice.LayerLookup;
import io.revtree.service.advice.WrittenChange;
import io.revtree.service.filter.PermittedConfirmations;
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
 * @param head the state on which the write began
 */
record Reliance(RootHead head, ConfigBranch branch, Outcome outcome, WrittenChange written) {
    private static final Logger LOG = LoggerFactory.getLogger(Reliance.class);

    /** One value of a node, or with {@link FieldPath#NODE} the node's existence. */
    private record Value(String path, FieldPath field) {}

    /** Returns the commits that a write relies on. */
    List<DeadlineStatus> of(Write write) {
        if (write instanceof Write.Bulk bulk) {
            return ofEdits(() -> new BulkRun(bulk, head).editsOfHead());
        }
        if (write instanceof Write.Edits edits) {
            // The commonest write needs no further call of the store.
            boolean isOneValue = (outcome.isCommitted() || !outcome.changes().isEmpty())
                    && edits.edits().size() == 1
                    && setsOneValue(edits.edits().get(0));
            return isOneValue ? ofLayers() : ofEdits(edits::edits);
        }
        if (write instanceof Write.Restore restore) {
            return of(
                    waiting -> value -> Bridge.pathAndAncestors(value.path).anyMatch(spelled(restore.path())::equals));
        }
        if (write instanceof Write.Revert revert) {
            return ofCommits(revert.revisions());
        }
        if (write instanceof Write.CherryPick pick) {
            return ofCommits(List.of(pick.revision()));
        }
        if (write instanceof Write.Merge merge) {
            return ofChange(() -> List.of(head.root.diff(
                    head.root
                            .mergeBase(
                                    merge.revision(),
                                    head.snapshot.commit().id().toString())
                            .id()
                            .toString(),
                    merge.revision())));
        }
        return ofLayers(); // an undo reverses the newest change, so none of its values is in place
    }

    /** Returns those of a write that has changed all the own values that it asks for. */
    private List<DeadlineStatus> ofLayers() {
        return head.snapshot.schema().layers().isEmpty() ? List.of() : of(waiting -> value -> false);
    }

    /** Returns those of edits, which are asked for only if a commit waits. */
    private List<DeadlineStatus> ofEdits(Supplier<List<Edit>> edits) {
        return of(waiting -> {
            Map<String, List<Edit>> byPath =
                    edits.get().stream().collect(Collectors.groupingBy(edit -> spelled(edit.path())));
            IdentityHashMap<Edit, Predicate<Value>> tried = new IdentityHashMap<>();
            return value -> Bridge.pathAndAncestors(value.path)
                    .flatMap(path -> byPath.getOrDefault(path, List.of()).stream())
                    .anyMatch(edit -> edit instanceof Edit.Update
                            ? spelled(edit.path()).equals(value.path)
                                    && tried.computeIfAbsent(
                                                    edit,
                                                    _ -> setWithout(
                                                            waiting, value.path, head.editRun(Write.Edits.of(edit))))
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

    private List<DeadlineStatus> ofCommits(List<String> revisions) {
        return ofChange(() -> revisions.stream().map(this::changeOf).toList());
    }

    private ConfigDiff changeOf(String revision) {
        // The write may have moved the branch from which the revision counts.
        String fixed = revision.replaceFirst(
                "^" + Pattern.quote(branch.name()) + "(?=~|$)",
                head.snapshot.commit().id().toString());
        String id = head.root.at(fixed).commit().id().toString();
        return head.root.diff(id + "~1", id);
    }

    /** Returns those of a write that repeats changes. */
    private List<DeadlineStatus> ofChange(Supplier<List<ConfigDiff>> changes) {
        return of(waiting -> {
            List<ConfigDiff> diffs =
                    changes.get().stream().map(head.filter::diff).toList();
            return value -> diffs.stream().anyMatch(diff -> isIn(diff, value));
        });
    }

    /** Returns those of an apply, whose files have every value that they cover but for the drift. */
    List<DeadlineStatus> ofFolder(List<String> patterns, FolderReport report) {
        return of(waiting -> {
            FilePatterns files = FilePatterns.of(head.snapshot.schema(), patterns);
            Set<String> withoutFile = Set.copyOf(report.removals());
            return among(report.drift())
                    .negate()
                    .and(value -> Bridge.pathAndAncestors(value.path).anyMatch(files::isFile)
                            && Bridge.pathAndAncestors(value.path).noneMatch(withoutFile::contains));
        });
    }

    /**
     * Searches the waiting commits. A failure is only logged, unless the store has failed and the write can simply be repeated.
     *
     * @param asked returns, for the id of a waiting commit, which of its values the write asks for
     */
    private List<DeadlineStatus> of(Function<String, Predicate<Value>> asked) {
        try {
            return confirmations().unconfirmed().stream()
                    .filter(waiting -> waiting.branch().equals(branch.name())
                            && waiting.state() != DeadlineStatus.State.CONFIRMING)
                    .filter(waiting -> holdsAlone(waiting.commit().toString(), asked))
                    .toList();
        } catch (ConfigException | StoreException e) {
            if (!outcome.isCommitted() && e instanceof StoreException) {
                throw e;
            }
            LOG.warn(
                    "A write to branch {} has succeeded, but the waiting commits cannot be read: {}",
                    branch.name(),
                    e.getMessage());
            return List.of();
        }
    }

    /** Returns whether a commit has set an asked value that neither the write nor anybody else has changed since. */
    private boolean holdsAlone(String waiting, Function<String, Predicate<Value>> asked) {
        Commit before = written.before().commit();
        if (head.root.at(waiting).commit().sequence() > before.sequence()) {
            return false;
        }
        ConfigDiff since = head.filter.diff(head.root.diff(waiting, before.id().toString()));
        Predicate<Value> isAsked = asked.apply(waiting).or(newlyInherited());
        AtomicBoolean holds = new AtomicBoolean();
        head.filter
                .diff(head.root.diff(waiting + "~1", waiting))
                .forEach(change -> holds.set(holds.get()
                        || values(change)
                                .anyMatch(value ->
                                        isAsked.test(value) && !isIn(since, value) && !isIn(written.diff(), value))));
        return holds.get();
    }

    private Predicate<Value> newlyInherited() {
        List<ConfigChange> changes =
                head.schema().layers().isEmpty() ? List.of() : written.diff().changes(LayerLookup.NODES_MAX);
        return changes.isEmpty()
                ? value -> false
                : among(new NewlyInherited(written.before(), written.after())
                        .by(changes)
                        .map(offered -> new Value(offered.layer(), FieldPath.parse(offered.field()))));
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
                : Bridge.leaves(head.root.schemaOf(node.getDescriptorForType()), change).stream()
                        .map(leaf -> new Value(change.path(), leaf.field()));
    }

    private String spelled(String path) {
        return head.snapshot.canonicalPath(path).toString();
    }

    private Confirmations confirmations() {
        return head.filter.hides()
                ? new PermittedConfirmations(head.root, head.filter.permit())
                : head.root.confirmations();
    }
}
