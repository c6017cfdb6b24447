package io.revtree.internal.tree.merge;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.MergeChoice;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.wire.DeepContent;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.diff3.ListMerge;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The deep merge of one container without keys: {@link ListMerge} orders the children, and {@link ThreeWayMerge} merges each.
 * It reads all children of the container.
 */
final class ChildListMerge {

    private record Versions(List<List<Node>> bases, List<Node> ours, List<Node> theirs) {}

    private final ThreeWayMerge merge;
    private final NodeConflicts conflicts;
    private final ConfigPath path;
    private final ChildField field;
    private final @Nullable String keyField;

    ChildListMerge(
            ThreeWayMerge merge,
            NodeConflicts conflicts,
            ConfigPath path,
            ChildField field,
            @Nullable String keyField) {
        this.merge = merge;
        this.conflicts = conflicts;
        this.path = path;
        this.field = field;
        this.keyField = keyField;
    }

    /** Merges hashed containers. */
    Container of(DeepContent deep, List<Container> bases, Container ours, Container theirs) {
        FieldDescriptor key =
                keyField == null ? null : field.type().descriptor().findFieldByName(keyField);
        Versions all =
                new Versions(bases.stream().map(ChildListMerge::children).toList(), children(ours), children(theirs));
        List<Node> merged = new ArrayList<>();
        add(ListMerge.of(new ChildElements(deep, key), all.bases, all.ours, all.theirs), all, merged);

        Container result = ours;
        EditOwner owner = new EditOwner();
        for (int at = 0; at < Math.max(merged.size(), all.ours.size()); at++) {
            if (at >= merged.size()) {
                result = result.remove(Key.ofPosition(at), owner);
            } else if (at >= all.ours.size()) {
                result = result.insert(Key.ofPosition(at), merged.get(at), owner);
            } else if (merged.get(at) != all.ours.get(at)) {
                result = result.replace(Key.ofPosition(at), merged.get(at), owner);
            }
        }
        return result;
    }

    private static List<Node> children(Container container) {
        List<Node> children = new ArrayList<>();
        container.entries(null).forEachRemaining(entry -> children.add(entry.value()));
        return children;
    }

    private void add(List<ListMerge.Part> parts, Versions all, List<Node> merged) {
        for (ListMerge.Part part : parts) {
            if (part instanceof ListMerge.Taken taken) {
                merged.add((taken.isOurs() ? all.ours : all.theirs).get(taken.at()));
            } else if (part instanceof ListMerge.Equal equal) {
                merged.add(ThreeWayMerge.either(all.ours.get(equal.ours()), all.theirs.get(equal.theirs())));
            } else if (part instanceof ListMerge.Kept kept) {
                List<Node> bases = IntStream.range(0, all.bases.size())
                        .mapToObj(i -> all.bases.get(i).get(kept.bases().get(i)))
                        .toList();
                merged.add(Objects.requireNonNull(merge.node(
                        path.with(Integer.toString(kept.ours())),
                        bases,
                        all.ours.get(kept.ours()),
                        all.theirs.get(kept.theirs()))));
            } else if (part instanceof ListMerge.Dispute dispute) {
                MergeChoice choice = merge.choice(conflicts.inChildren(field, dispute, keyField));
                add(choice == MergeChoice.THEIRS ? dispute.theirParts() : dispute.ourParts(), all, merged);
            }
        }
    }
}
