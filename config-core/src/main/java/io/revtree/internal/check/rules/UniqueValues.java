package io.revtree.internal.check.rules;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The fields with {@code unique}. No two children of one container share a value, also if it stands in a sub-message
 * or a single child of theirs. Thread-safe.
 */
final class UniqueValues {

    static final String RULE = "unique";

    private final NodeType root;
    private final MarkedFields fields;
    private final ValueIndex index;

    /** @param names the full names of the fields */
    UniqueValues(NodeType root, Set<String> names) {
        this.root = root;
        this.fields = new MarkedFields(root, names);
        this.index = new ValueIndex(root, fields, UniqueValues::term);
    }

    /** Returns a line with the remedy for each field that nodes have, but none in a container. */
    Collection<String> problems() {
        List<NodeType> types = NodeWalk.typesFrom(root);
        Set<String> alone = new TreeSet<>();
        Set<NodeType> members = new HashSet<>();
        for (NodeType type : types) {
            alone.addAll(fields.namesIn(type, false));
            type.children().stream()
                    .filter(ChildField::isContainer)
                    .forEach(container -> members.addAll(NodeWalk.typesFrom(container.type())));
        }
        members.forEach(type -> alone.removeAll(fields.namesIn(type, false)));
        return alone.stream()
                .map(field -> field + ": unique holds among the children of a container, but no child of a container"
                        + " has this field; make its message such a child, or remove unique")
                .toList();
    }

    boolean concern(NodeType type) {
        return fields.canBeIn(type);
    }

    ValueIndex index() {
        return index;
    }

    /** Checks the values in the later state of a node, unless they are those of the earlier one. */
    void check(NodePair pair, TypedTree state, Consumer<Finding> out) {
        Node node = pair.after();
        if (node == null || index.excludesTwins(state.tree()) || fields.areKept(pair)) {
            return;
        }
        LazyPath member = pair.place().member();
        List<MarkedFields.Value> values = fields.in(node);
        if (member == null || values.isEmpty()) {
            return;
        }
        ValueIndex.State known = index.of(state);
        if (!known.mayHaveTwins) {
            return;
        }
        for (MarkedFields.Value value : values) {
            String term = Objects.requireNonNull(term(pair.place(), value));
            known.candidates(term)
                    .filter(other -> !member.equals(other.member())
                            && known.occurrences(other, term).findAny().isPresent())
                    .findFirst()
                    .ifPresent(other -> out.accept(new Finding(
                            pair.place(),
                            node,
                            value.path(),
                            RULE,
                            other + " has the same value; choose another one",
                            List.of(value.path()),
                            other)));
        }
    }

    private static @Nullable String term(LazyPath place, MarkedFields.Value value) {
        LazyPath member = place.member();
        return member == null ? null : term(member.parent().pathOf(member.field()), value.field(), value.text());
    }

    private static String term(String container, FieldDescriptor field, String text) {
        return container + '\n' + field.getFullName() + '\n' + text;
    }

    /** Returns the child of a container that has a value; null if none has. */
    @Nullable
    LazyPath lookUp(TypedTree state, ConfigPath container, FieldDescriptor field, String text) {
        String term = term(state.tree().spelled(container).toString(), field, text);
        ValueIndex.State known = index.of(state);
        return known.candidates(term)
                .filter(place -> known.occurrences(place, term).findAny().isPresent())
                .findFirst()
                .map(LazyPath::member)
                .orElse(null);
    }
}
