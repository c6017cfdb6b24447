package io.revtree.service.advice;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.LogQuery;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.text.Text;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The advice about values that a write removes because its input lacks them. A reconciler then removes them from the devices too. */
final class LostValues {

    private LostValues() {}

    /** An outdated file lacks the newer nodes. */
    static Stream<Advice> removedNodes(AdvisedWrite write) {
        if (!write.hasChange() || !mayRemoveNodes(write)) {
            return Stream.empty();
        }
        List<ConfigPath> explicit = write.intent().edits().stream()
                .filter(edit -> (edit instanceof Edit.Remove && !prunes(write, edit)) || edit instanceof Edit.Move)
                .map(edit -> write.before().place(edit.path()).path())
                .toList();
        Places removed = new Places();
        Bridge.CORE.forEachRemoval(write.diff(), path -> {
            if (explicit.stream().noneMatch(ConfigPath.parse(path)::startsWith)) {
                removed.add(path);
            }
        });
        return advice(
                write,
                AdviceCode.REMOVES_NODES,
                removed,
                places -> "this change removes " + Text.count(removed.count(), "node", "nodes")
                        + " that the input lacks: " + places,
                "add them to the input");
    }

    /** A first import has nothing to remove, and need not be compared. */
    private static boolean mayRemoveNodes(AdvisedWrite write) {
        return write.intent().folder() != null
                || reviewsFiles(write)
                || (write.intent().mayBeOutdated()
                        && write.intent().edits().stream()
                                .anyMatch(edit -> prunes(write, edit)
                                        || ((edit instanceof Edit.Put || edit instanceof Edit.PutChildren)
                                                && hasNodesBelow(write.before(), edit.path()))));
    }

    /** Returns whether an edit removes a node because it has no file, and not because somebody has named it. */
    private static boolean prunes(AdvisedWrite write, Edit edit) {
        return edit instanceof Edit.Remove && write.options().input().isFromFiles();
    }

    private static boolean reviewsFiles(AdvisedWrite write) {
        return write.options().input().isFromFiles() && write.reviewsValues();
    }

    private static boolean hasNodesBelow(TreeState state, String path) {
        if (!state.exists(path)) {
            return false;
        }
        TypedPath place = state.place(path);
        return place.isContainer()
                ? state.count(path) > 0
                : PathDeclaration.of(state.schema(), place.path()).children().stream()
                        .anyMatch(child -> {
                            String below = place.path().field(child.name()).toString();
                            return child.isContainer() ? state.count(below) > 0 : state.exists(below);
                        });
    }

    /** A failed generator leaves an empty file. */
    static Stream<Advice> emptiedNodes(AdvisedWrite write) {
        Intent.AppliedFolder folder = write.intent().folder();
        if (!write.hasChange() || (folder == null && !write.intent().mayBeOutdated() && !reviewsFiles(write))) {
            return Stream.empty();
        }
        Places emptied = new Places();
        BiConsumer<String, Message> check = (path, node) -> {
            if (isEmptied(write, path, node)) {
                emptied.add(path);
            }
        };
        if (folder != null) {
            folder.files().files().forEach(check);
        } else if (reviewsFiles(write)) {
            write.diff().forEach(change -> {
                if (change.kind() == ChangeKind.UPDATE) {
                    check.accept(change.path(), Objects.requireNonNull(change.after()));
                }
            });
        }
        for (Edit edit : write.intent().edits()) {
            if (edit instanceof Edit.Put put) {
                check.accept(put.path(), put.value());
            }
        }
        return advice(
                write,
                AdviceCode.EMPTIES_NODE,
                emptied,
                places -> "the input is empty for " + places + ", so all values there are removed",
                "restore the content of the files");
    }

    /** A {@code git revert} of a file's first values empties it again. */
    private static boolean wasEmptyBefore(AdvisedWrite write, ConfigChange emptying) {
        return write.before().log(LogQuery.ALL.withPath(emptying.path()), 1).commits().stream()
                .flatMap(last -> write.service().summary(last, emptying.path(), 1).stream())
                .anyMatch(filling -> Objects.toString(filling.before()).equals(Objects.toString(emptying.after())));
    }

    private static boolean isEmptied(AdvisedWrite write, String path, Message node) {
        Set<FieldDescriptor> given = node.getAllFields().keySet();
        // Commas separate the parts of a key, so most nodes need no look at the schema.
        if (given.size() > 1 + path.chars().filter(c -> c == ',').count()) {
            return false;
        }
        List<String> key = PathDeclaration.of(write.after().schema(), ConfigPath.parse(path))
                .keyFields();
        return given.stream().map(FieldDescriptor::getName).allMatch(key::contains)
                && write.diff().changesWithin(path, 1).stream()
                        .anyMatch(change -> change.kind() == ChangeKind.UPDATE
                                && Objects.requireNonNull(change.after())
                                                .getAllFields()
                                                .size()
                                        == given.size()
                                && !(write.intent().folder() != null && wasEmptyBefore(write, change)));
    }

    /** A shell passes an empty value if the command in {@code "$(…)"} has failed, and a file may simply lack the secret. */
    static Stream<Advice> removedSecrets(AdvisedWrite write) {
        boolean isConcerned = !write.schema().secretFields().isEmpty()
                && write.hasChange()
                && (write.reviewsValues() || write.intent().edits().stream().anyMatch(LostValues::mayEmpty));
        if (!isConcerned) {
            return Stream.empty();
        }
        Places removed = new Places();
        write.diff()
                .forEach(change -> write.service().leaves(change).stream()
                        .filter(leaf -> leaf.subject().isSecret() && !isEmpty(leaf.before()) && isEmpty(leaf.after()))
                        .forEach(leaf -> removed.add(change.path() + " " + leaf.field())));
        return advice(
                write,
                AdviceCode.REMOVES_SECRET,
                removed,
                places -> "this change removes the secret " + places,
                "give it a value");
    }

    /** Returns whether an edit can remove a value without saying so, as {@code null} does. */
    private static boolean mayEmpty(Edit edit) {
        if (!(edit instanceof Edit.Update update)) {
            return edit instanceof Edit.Put || edit instanceof Edit.PutChildren;
        } else if (update.patch() instanceof Patch.Assigned assigned) {
            return assigned.assignments().stream().anyMatch(each -> each.endsWith("=") || each.contains("\"\""));
        } else if (update.patch() instanceof Patch.Merge merge) {
            return merge.changes().parse().toString().contains("\"\"");
        }
        return !(update.patch() instanceof Patch.Value one && one.value() == null);
    }

    private static boolean isEmpty(@Nullable NestedValue side) {
        return side == null || side.value() == null || side.text().isEmpty();
    }

    /** The way back from a commit is its revert, except for a folder, whose files would then differ from the tree. */
    private static Stream<Advice> advice(
            AdvisedWrite write, AdviceCode code, Places places, UnaryOperator<String> loss, String correction) {
        String revert = write.intent().folder() == null ? write.revertCommand() : null;
        return places.advice(
                        code,
                        at -> loss.apply(at) + "; if that is not meant, "
                                + (revert == null ? correction : "revert the commit"))
                .map(advice -> advice.running(revert));
    }
}
