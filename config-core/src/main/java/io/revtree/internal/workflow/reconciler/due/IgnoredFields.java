package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.InvalidPathException;
import io.revtree.internal.commit.repository.PatternBinding;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.DerivedChildren;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.settings.StoredSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields that make no target of a reconciler due, such as a status that its driver stores. Digests are taken from a view of the tree without
 * them, so they count neither in a target nor in a node of the same type that a driver reads. Drivers still get them. Immutable.
 *
 * @param pattern the pattern of the targets
 * @param names the names within a target, with dots for sub-messages and children
 */
public record IgnoredFields(String pattern, List<String> names) {

    static final IgnoredFields NONE = new IgnoredFields("", List.of());

    /** Returns those of a reconciler. */
    public static IgnoredFields of(StoredSettings settings) {
        return settings.ignored().isEmpty() ? NONE : new IgnoredFields(settings.pattern(), settings.ignored());
    }

    /** Throws {@link InvalidPathException} if no target has one of some fields. */
    public static void check(List<String> names, TargetPattern pattern, NodeType root) {
        for (String name : names) {
            if (new IgnoredFields(pattern.toString(), List.of(name))
                    .byType(root)
                    .isEmpty()) {
                throw new InvalidPathException(
                        pattern.toString(),
                        "the targets have no field " + name
                                + " to ignore; use the names of the .proto file, with dots for sub-messages");
            }
        }
    }

    /** Returns whether a place within a target, which has dots and no keys, is in one of the fields. */
    public boolean cover(String place) {
        return names.stream().anyMatch(name -> place.equals(name) || place.startsWith(name + "."));
    }

    /** Returns a tree without the fields. It is built while it is read. */
    Tree removedFrom(Tree tree) {
        NodeType root = tree.context().rootType();
        Map<NodeType, List<List<FieldDescriptor>>> ways = names.isEmpty() ? Map.of() : byType(root);
        if (ways.isEmpty()) {
            return tree;
        }
        Set<NodeType> above = NodeWalk.typesFrom(root).stream()
                .filter(type -> NodeWalk.typesFrom(type).stream().anyMatch(ways::containsKey))
                .collect(Collectors.toSet());
        return tree.withRoot(new Removal(tree.context(), ways, above).from(tree.root()));
    }

    /** Returns the way to each field from the last node above it. A name that the schema lacks has none. */
    private Map<NodeType, List<List<FieldDescriptor>>> byType(NodeType root) {
        TargetPattern targets = TargetPattern.parse(pattern);
        List<Descriptor> matched =
                PatternBinding.fits(targets.pattern(), root) ? Tree.types(root, targets.pattern()) : List.of();
        Map<NodeType, List<List<FieldDescriptor>>> ways = new HashMap<>();
        for (NodeType target : NodeWalk.typesFrom(root)) {
            for (String name : matched.contains(target.descriptor()) ? names : List.<String>of()) {
                addWay(target, List.of(name.split("\\.", -1)), ways);
            }
        }
        return ways;
    }

    private static void addWay(NodeType type, List<String> steps, Map<NodeType, List<List<FieldDescriptor>>> ways) {
        ChildField child = type.child(steps.getFirst());
        if (child != null && steps.size() > 1) {
            addWay(child.type(), steps.subList(1, steps.size()), ways);
            return;
        }
        List<FieldDescriptor> way = new ArrayList<>();
        Descriptor owner = type.descriptor();
        for (String step : steps) {
            FieldDescriptor field = owner == null ? null : owner.findFieldByName(step);
            if (field == null) {
                return;
            }
            way.add(field);
            owner = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField()
                    ? field.getMessageType()
                    : null;
        }
        ways.computeIfAbsent(type, first -> new ArrayList<>()).add(way);
    }

    /** @param above the types at or below which there is something to remove */
    private record Removal(TreeContext context, Map<NodeType, List<List<FieldDescriptor>>> ways, Set<NodeType> above)
            implements DerivedChildren.Derivation {

        Node from(Node node) {
            Node rest = node;
            for (List<FieldDescriptor> way : ways.getOrDefault(node.type(), List.of())) {
                int number = way.getFirst().getNumber();
                rest = node.type().child(number) != null
                        ? rest.without(number)
                        : rest.withOwn(Canonical.encode(
                                node.type().shape(),
                                without(rest.message(), way).toByteArray()));
            }
            for (Child child : rest.childArray()) {
                if (child instanceof Child.Single single
                        && above.contains(single.field().type())) {
                    Node below = from(single.node());
                    rest = below.ownBytes() == 0 && below.childArray().length == 0
                            ? rest.without(child.number())
                            : rest.with(single.field(), below);
                } else if (child instanceof Child.Many many
                        && above.contains(many.field().type())) {
                    rest = rest.with(
                            many.field(), new DerivedChildren(many.container(), context.empty(many.field()), this));
                }
            }
            return rest;
        }

        /** A sub-message that has nothing else goes too, since setting the field would have created it. */
        private static Message without(Message message, List<FieldDescriptor> way) {
            FieldDescriptor field = way.getFirst();
            List<FieldDescriptor> rest = way.subList(1, way.size());
            Message.Builder builder = message.toBuilder().clearField(field);
            if (!rest.isEmpty() && field.isRepeated()) {
                for (Object element : (List<?>) message.getField(field)) {
                    builder.addRepeatedField(field, without((Message) element, rest));
                }
            } else if (!rest.isEmpty()) {
                Message inner = without((Message) message.getField(field), rest);
                if (inner.getSerializedSize() > 0) {
                    builder.setField(field, inner);
                }
            }
            return builder.buildPartial();
        }

        @Override
        public Node of(Key key, Node child) {
            return from(child);
        }

        @Override
        public @Nullable SortedSet<Key> differingFrom(DerivedChildren.Derivation earlier) {
            return null;
        }
    }
}
