package io.revtree.internal.check.rules;

import io.revtree.ConfigPath;
import io.revtree.Reference;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.LazyStreams;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.tree.walk.RefersToPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields with {@code refers_to}. A new reference costs one lookup in the tree. Only the way back, from a target to
 * the nodes that refer to it, needs the index. Thread-safe.
 */
final class References {

    static final String RULE = "refers_to";

    private final Map<String, RefersToPath> paths = new TreeMap<>();
    private final Set<ChildField> targets = new HashSet<>();
    private final Set<NodeType> targetTypes = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final ValueTypes types;
    private final MarkedFields fields;
    private final ValueIndex index;
    private final NodeWalk targetWalk;

    /** @param declared the value of {@code refers_to} by the full name of each field */
    References(ValueTypes types, Map<String, String> declared) {
        declared.forEach((field, path) -> paths.put(field, new RefersToPath(path)));
        this.types = types;
        this.fields = new MarkedFields(types.root(), paths.keySet());
        this.index = new ValueIndex(types.root(), fields, this::term);
        findTargets(NodeWalk.typesFrom(types.root()));
        targets.forEach(container -> targetTypes.add(container.type()));
        this.targetWalk = new NodeWalk(types.root(), targetTypes::contains);
    }

    /** A path must fit every node whose type has the field. For a field that only an Any holds, one node is enough. */
    private void findTargets(List<NodeType> nodeTypes) {
        Set<String> fitting = new HashSet<>();
        Map<String, String> unfit = new HashMap<>();
        for (NodeType type : paths.isEmpty() ? List.<NodeType>of() : nodeTypes) {
            Set<String> certain = fields.namesIn(type, false);
            for (String field : fields.namesIn(type, true)) {
                List<String> misfits = new ArrayList<>();
                if (targets.addAll(path(field).targets(type, nodeTypes, misfits::add)) || misfits.isEmpty()) {
                    fitting.add(field);
                }
                if (!misfits.isEmpty()) {
                    String problem = field + ": its refers_to " + misfits.get(0)
                            + "; name a repeated child with a key, as in /profiles or ../../vlans";
                    unfit.putIfAbsent(field, problem);
                    if (certain.contains(field)) {
                        problems.add(problem);
                    }
                }
            }
        }
        unfit.keySet().removeAll(fitting);
        problems.addAll(unfit.values());
    }

    /** Returns a line with the remedy for each reference that cannot be enforced. */
    Collection<String> problems() {
        return new TreeSet<>(problems);
    }

    boolean concern(NodeType type) {
        return fields.canBeIn(type) || targetTypes.contains(type);
    }

    MarkedFields fields() {
        return fields;
    }

    ValueIndex index() {
        return index;
    }

    /** Checks the references in the later state of a node, unless they are those of the earlier one. */
    void check(NodePair pair, Tree tree, Consumer<Finding> out) {
        Node node = pair.after();
        if (node == null || fields.areKept(pair)) {
            return;
        }
        for (MarkedFields.Value value : fields.in(node)) {
            LazyPath target = target(pair.place(), value);
            if (target == null || target.in(tree) == null) {
                RefersToPath path = path(value.field().getFullName());
                RefersToPath.Location container = path.from(pair.place());
                out.accept(finding(
                        pair.place(),
                        node,
                        value,
                        container == null
                                ? path + " is not a container with keys from this node; clear the field"
                                : container + " has no child with this key; add it, or name another one",
                        target));
            }
        }
    }

    /** Reports the references to a node that a change removes, except for those that {@link #check} has seen. */
    void checkRemoval(NodePair pair, EffectiveChange change, TypedTree after, Consumer<Finding> out) {
        if (pair.after() != null || !isTarget(pair.place())) {
            return;
        }
        referrers(after, pair.place()).forEach(referrer -> {
            LazyPath place = referrer.place();
            Node node = Objects.requireNonNull(place.in(change.effectiveAfter()));
            if (fields.areKept(new NodePair(place, place.in(change.effectiveBefore()), node))) {
                String message = "refers to " + pair.place() + ", which would be removed; change this reference first";
                out.accept(finding(place, node, referrer.value(), message, pair.place()));
            }
        });
    }

    private static Finding finding(
            LazyPath place, Node node, MarkedFields.Value value, String message, @Nullable LazyPath target) {
        return new Finding(place, node, value.path(), RULE, message, List.of(value.path()), target);
    }

    private boolean isTarget(LazyPath place) {
        return place.hasKey() && targets.contains(place.field());
    }

    /** Returns the references to one node, whether it exists or not. The stream is lazy. */
    Stream<ValueIndex.Occurrence> referrers(TypedTree state, LazyPath target) {
        if (!isTarget(target)) {
            return Stream.empty();
        }
        ValueIndex.State known = index.of(state);
        String term = target.toString();
        return LazyStreams.flatMap(known.candidates(term), place -> known.occurrences(place, term));
    }

    /** Returns the nodes of a tree that may refer to a place, without reading them. */
    Stream<LazyPath> candidates(Tree tree, LazyPath target) {
        return index.of(new TypedTree(tree, "")).candidates(target.toString());
    }

    /** Returns the references to a node, to the children of a container, and to all nodes below them. */
    Stream<Reference> to(TypedTree state, ConfigPath path) {
        Tree tree = state.tree();
        ConfigPath spelled = tree.spelled(path);
        boolean isContainer = tree.isContainer(spelled);
        LazyPath top = LazyPath.of(tree, isContainer ? spelled.above() : spelled);
        Node node = top.in(tree);
        Stream<LazyPath> found;
        if (node == null) {
            found = isContainer ? Stream.empty() : Stream.of(top);
        } else if (isContainer) {
            String name = spelled.segments().get(spelled.segments().size() - 1);
            found = targetWalk.within(
                    top, node, Objects.requireNonNull(top.type().child(name)));
        } else {
            found = targetWalk.from(top, node);
        }
        return LazyStreams.flatMap(found, target -> referrers(state, target))
                .map(referrer -> reference(tree, referrer.place(), referrer.value()));
    }

    /** Returns the references in the own fields of a node; none if it does not exist. */
    List<Reference> from(Tree tree, LazyPath place) {
        return fields.in(place.in(tree)).stream()
                .map(value -> reference(tree, place, value))
                .toList();
    }

    /** Returns the path of the container for each field that a node can have, by the field's full name. */
    SortedMap<String, String> containers(LazyPath place) {
        SortedMap<String, String> containers = new TreeMap<>();
        for (String field : fields.namesIn(place.type(), true)) {
            RefersToPath.Location container = path(field).from(place);
            if (container != null) {
                containers.put(field, container.toString());
            }
        }
        return containers;
    }

    private Reference reference(Tree tree, LazyPath place, MarkedFields.Value value) {
        Node node = Objects.requireNonNull(place.in(tree));
        String target = term(place, value);
        if (target == null) {
            RefersToPath path = path(value.field().getFullName());
            target = Objects.requireNonNullElse(path.from(place), path) + "/" + ConfigPath.encode(value.text());
        }
        return new Reference(
                place.toString(),
                NestedValue.of(types, node.message()).at(value.path()).path().toString(),
                target);
    }

    private @Nullable String term(LazyPath place, MarkedFields.Value value) {
        LazyPath target = target(place, value);
        return target == null ? null : target.toString();
    }

    private @Nullable LazyPath target(LazyPath place, MarkedFields.Value value) {
        return path(value.field().getFullName()).target(place, value.text());
    }

    private RefersToPath path(String field) {
        return Objects.requireNonNull(paths.get(field));
    }
}
