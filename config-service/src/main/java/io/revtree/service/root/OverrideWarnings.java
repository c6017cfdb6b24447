package io.revtree.service.root;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.FoundNode;
import io.revtree.service.EmptyListWarnings;
import io.revtree.service.EmptyLists;
import io.revtree.service.HiddenValues;
import io.revtree.service.LayerLookup;
import io.revtree.service.Outcome;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Search;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The warnings of a write whose own values meet inherited ones in a way that its author may not expect.
 *
 * @param head the state before the write
 */
record OverrideWarnings(RootHead head) {

    /**
     * Returns an outcome with its warnings.
     *
     * @param where the conditions if the paths of the edits are patterns; otherwise null
     */
    Outcome addTo(Outcome outcome, List<Edit> edits, @Nullable List<String> where) {
        if (head.schema().layers().isEmpty()) {
            return outcome;
        }
        try {
            Commit made = outcome.commit();
            TreeState state = made == null
                    ? head
                    : new SnapshotState(head.root, head.root.at(made.id().toString()), head.codec, head.filter);
            List<ConfigChange> changes = made == null
                    ? outcome.changes().shown().stream()
                            .limit(LayerLookup.NODES_MAX)
                            .toList()
                    : head.filter
                            .diff(head.root.diff(made.id() + "~1", made.id().toString()))
                            .changes(LayerLookup.NODES_MAX);
            HiddenValues hidden = new HiddenValues(head, edits.stream().anyMatch(HiddenValues::appends));
            return EmptyListWarnings.addTo(outcome, head, commit -> state, lists -> {
                        edits.forEach(edit -> addPatch(lists, edit, where));
                        changes.forEach(lists::addChange);
                    })
                    .warning(changes.stream()
                            .flatMap(hidden::of)
                            .limit(EmptyListWarnings.WARNINGS_MAX)
                            .toList());
        } catch (ConfigException | StoreException e) {
            return outcome; // a commit that has landed must not appear to fail
        }
    }

    private void addPatch(EmptyLists lists, Edit edit, @Nullable List<String> where) {
        if (edit instanceof Edit.Update update && where == null) {
            TypedPath node = head.place(update.path());
            lists.addPatch(
                    update.patch(), node.type(), () -> List.of(node.path().toString()));
        } else if (edit instanceof Edit.Update update && where != null) {
            lists.addPatch(
                    update.patch(),
                    head.typeOf(update.path()),
                    () -> firstSelected(new Search(update.path(), where, null)));
        }
    }

    private List<String> firstSelected(Search search) {
        try (Stream<FoundNode> nodes = head.find(search)) {
            return nodes.limit(LayerLookup.NODES_MAX).map(FoundNode::path).toList();
        }
    }
}
