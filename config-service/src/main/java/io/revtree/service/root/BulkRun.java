package io.revtree.service.root;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigTransaction;
import io.revtree.FoundNode;
import io.revtree.NodeNotFoundException;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.NodeSelection;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import io.revtree.service.request.Write;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.ValueFilter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The edit of all nodes that match a pattern and conditions, made in a transaction. If others change which nodes match before the commit
 * lands, it runs again; their other changes are merged. The tries of one commit do not overlap, but can run on different threads.
 */
final class BulkRun implements Consumer<ConfigTransaction> {

    /** The heap for a selected node besides its fields: its path, its edit and its place in a container. */
    private static final int HEAP_PER_NODE_BYTES = 400;

    /** An update that waits for others, so that their secrets are sealed together. */
    private record NodeUpdate(Edit.Update edit, Message node) {}

    private final Write.Bulk request;
    private final SnapshotState head;
    private final String pattern;
    private final Region matched;
    private final boolean isPartial;
    private final PositionGuard positions = new PositionGuard();

    /** The edits by their paths. The guard of positions knows an edit of an earlier try by its identity. */
    private final Map<String, Edit> edits = new HashMap<>();

    /** The patch for each type, if one does for all its nodes. */
    private final Map<Descriptor, Optional<Patch>> patches = new HashMap<>();

    private int selected;

    BulkRun(Write.Bulk request, SnapshotState head) {
        this.request = request;
        this.head = head;
        this.pattern = request.edit().path();
        head.filter.requirePattern(head.snapshot, pattern);
        this.matched = head.snapshot.region(List.of(pattern));
        this.isPartial = !head.filter.permit().readable().includes(head.snapshot, matched);
    }

    /** Returns the selection of the last try. */
    synchronized NodeSelection selection() {
        return new NodeSelection(selected, isPartial);
    }

    /** Returns the edits that the request stands for in the head on which it began. */
    List<Edit> editsOfHead() {
        try (Stream<FoundNode> nodes = head.find(new Search(pattern, request.where(), null))) {
            return nodes.map(node -> request.at(node.path())).toList();
        }
    }

    @Override
    public synchronized void accept(ConfigTransaction transaction) {
        Schema schema = head.root.schemaOf(transaction.get("/").getDescriptorForType());
        ValueFilter where =
                new ValueFilter(request.where(), schema.typesOf(pattern), head.withOwnSecrets(schema), head.codec);
        Bridge.CORE.forbid(transaction, change -> changesSelection(change, where));
        WorkMemory.Tally memory = new WorkMemory.Tally();
        // Backwards, so that a child goes before its parent, and no removal moves a selected child of a list.
        Deque<String> removals = new ArrayDeque<>();
        List<NodeUpdate> updates = new ArrayList<>();
        long waitingBytes = 0;
        long waitingBytesMax = head.snapshot.schema().sealingKey() == null ? 0 : WorkMemory.FREE_BYTES;
        selected = 0;
        try (Stream<FoundNode> nodes = transaction.find(pattern)) {
            long searched = 0;
            for (Iterator<FoundNode> all = nodes.iterator();
                    all.hasNext();
                    request.progress().accept(++searched)) {
                FoundNode node = all.next();
                if (where.test(node.message()) && head.filter.mayRead(head.snapshot, node.path())) {
                    selected++;
                    memory.add(HEAP_PER_NODE_BYTES);
                    if (editOf(node) instanceof Edit.Update update) {
                        updates.add(new NodeUpdate(update, node.message()));
                        waitingBytes += WorkMemory.ofMessage(node.message().getSerializedSize());
                    } else {
                        removals.push(node.path());
                    }
                }
                if (waitingBytes > waitingBytesMax) {
                    updateAll(updates, transaction, memory);
                    waitingBytes = 0;
                }
            }
        }
        updateAll(updates, transaction, memory);
        if (selected == 0) {
            throw Write.Bulk.noMatch(
                    pattern, isPartial, ValueFilter.noteOnInheritable(request.where(), pattern, head.schema()));
        }
        removals.forEach(transaction::remove);
    }

    private Edit editOf(FoundNode node) {
        if (request.edit() instanceof Edit.Update update && update.patch() instanceof Patch.Assigned assigned) {
            Optional<Patch> shared = patches.computeIfAbsent(
                    node.message().getDescriptorForType(),
                    type -> Optional.ofNullable(Assignments.forAll(assigned.assignments(), type, head.schemaOf(type))));
            if (shared.isPresent()) {
                return new Edit.Update(node.path(), shared.get());
            }
        }
        return edits.computeIfAbsent(node.path(), request::at);
    }

    /** Makes the waiting updates, and empties their list. */
    private void updateAll(List<NodeUpdate> updates, ConfigTransaction transaction, WorkMemory.Tally memory) {
        Bridge.CORE.editEach(transaction, updates, (each, target) -> {
            boolean isReal = target == transaction;
            int bytes = update(each.edit(), each.node(), target, isReal ? positions : new PositionGuard());
            memory.add(isReal ? WorkMemory.ofMessage(bytes) : 0);
        });
        updates.clear();
    }

    /** Updates one node, and returns a bound for its new size. */
    private int update(Edit.Update edit, Message node, ConfigTransaction transaction, PositionGuard guard) {
        try {
            Patching patching = new Patching(transaction, edit, head::schemaOf, head.codec, guard);
            patching.apply(() -> node);
            return node.getSerializedSize() + patching.writtenBytes();
        } catch (RequestException e) {
            throw new RequestException(e.reason(), edit.path() + ": " + e.getMessage());
        }
    }

    private boolean changesSelection(ConfigChange change, ValueFilter where) {
        try {
            return matched.isChangedAt(head.snapshot, change.path())
                    && (change.kind() == ChangeKind.LIST
                            || meets(change.before(), where) != meets(change.after(), where));
        } catch (NodeNotFoundException e) {
            return true; // only a newer schema has the place
        }
    }

    private static boolean meets(@Nullable Message node, ValueFilter where) {
        return node != null && where.test(node);
    }
}
