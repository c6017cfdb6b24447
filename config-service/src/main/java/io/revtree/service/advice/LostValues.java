package io.revtree.service.advice;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigPath;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The advice about values that a write removes because its input lacks them. A reconciler then removes them from the devices too. */
final class LostValues {

    private LostValues() {}

    /** An outdated file lacks the newer nodes. */
    static Stream<Advice> removedNodes(AdvisedWrite write) {
        if (!write.intent().mayBeOutdated() || !write.hasChange()) {
            return Stream.empty();
        }
        // A first import has nothing to remove, and need not be compared.
        boolean mayRemove = write.intent().edits().stream()
                .anyMatch(edit -> (edit instanceof Edit.Put || edit instanceof Edit.PutChildren)
                        && hasNodesBelow(write.before(), edit.path()));
        List<ConfigPath> explicit = write.intent().edits().stream()
                .filter(edit -> edit instanceof Edit.Remove || edit instanceof Edit.Move)
                .map(edit -> write.before().place(edit.path()).path())
                .toList();
        Places removed = new Places();
        if (mayRemove) {
            Bridge.CORE.forEachRemoval(write.diff(), path -> {
                if (explicit.stream().noneMatch(ConfigPath.parse(path)::startsWith)) {
                    removed.add(path);
                }
            });
        }
        return removed.advice(
                        AdviceCode.REMOVES_NODES,
                        places -> "this change removes " + Text.count(removed.count(), "node", "nodes")
                                + " that the input lacks: " + places + remedy(write, "add them to the input"))
                .map(advice -> advice.running(write.revertCommand()));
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
        if (!write.hasChange() || (folder == null && !write.intent().mayBeOutdated())) {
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
        }
        for (Edit edit : write.intent().edits()) {
            if (edit instanceof Edit.Put put) {
                check.accept(put.path(), put.value());
            }
        }
        return emptied.advice(
                        AdviceCode.EMPTIES_NODE,
                        places -> "the input is empty for " + places + ", so all values there are removed"
                                + remedy(write, "check the program that writes the files"))
                .map(advice -> advice.running(write.revertCommand()));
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
                                        == given.size());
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
        return removed.advice(
                        AdviceCode.REMOVES_SECRET,
                        places -> "this change removes the secret " + places + remedy(write, "give it a value"))
                .map(advice -> advice.running(write.revertCommand()));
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

    private static String remedy(AdvisedWrite write, String beforeCommit) {
        return "; if that is not meant, " + (write.outcome().isCommitted() ? "revert the commit" : beforeCommit);
    }
}
