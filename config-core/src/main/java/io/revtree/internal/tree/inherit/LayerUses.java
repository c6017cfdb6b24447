package io.revtree.internal.tree.inherit;

import io.revtree.FieldPath;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The heirs of one layer, by what becomes of each of its values there. Immutable. */
public final class LayerUses {

    private static final int NAMED_MAX = 20;

    /** Some heirs, of which the first are named. */
    public static final class Count {
        private final NavigableSet<LazyPath> first = new TreeSet<>();
        private int size;

        private void add(int more, Collection<LazyPath> named) {
            size += more;
            first.addAll(named);
            while (first.size() > NAMED_MAX) {
                first.pollLast();
            }
        }

        public int size() {
            return size;
        }

        public List<String> first() {
            return first.stream().map(LazyPath::toString).toList();
        }
    }

    /** A value of the layer, with the heirs that get it and those where a stronger value takes its place. */
    public record Use(NestedValue value, Count inheriting, Count overriding) {}

    private final Count heirs = new Count();
    private final Map<FieldPath, Use> uses = new LinkedHashMap<>();

    /** @param counts selects the heirs */
    public LayerUses(EffectiveTree tree, LazyPath layer, Predicate<EffectiveNode> counts) {
        LazyPath place = layer.typedBy(tree.layering.types.root());
        if (place == null) {
            return;
        }
        Map<List<Object>, Count> alike = new LinkedHashMap<>();
        for (LazyPath found : HeirSearch.ofLayer(tree.layering, tree.stored, place)) {
            EffectiveNode heir = tree.heir(found);
            if (heir != null && heir.chain.visited.contains(place) && counts.test(heir)) {
                alike.computeIfAbsent(likeness(tree.layering, heir), first -> new Count())
                        .add(1, List.of(found));
            }
        }
        alike.values()
                .forEach(
                        group -> add(tree.layer(place), Objects.requireNonNull(tree.heir(group.first.first())), group));
    }

    /** Returns a key that is equal for heirs whose values have the same origins. */
    private static List<Object> likeness(Layering layering, EffectiveNode heir) {
        NodeType type = heir.place().type();
        Stream<Object> own = heir.own
                .numbers()
                .flatMap(number -> Stream.ofNullable(type.descriptor().findFieldByNumber(number)))
                .map(field -> layering.heir(type).merges().test(field) ? heir.own.get(field.getNumber()) : field);
        return List.of(type, heir.layers(), own.toList());
    }

    private void add(Layer layer, EffectiveNode example, Count group) {
        heirs.add(group.size, group.first);
        Set<FieldPath> given = example.origins().stream()
                .filter(origin -> origin.node().equals(layer.place))
                .map(origin -> origin.value().path())
                .collect(Collectors.toSet());
        example.units(layer.offerTo(example.place().type()).value()).forEach(value -> {
            Use use = uses.computeIfAbsent(value.path(), first -> new Use(value, new Count(), new Count()));
            (given.contains(value.path()) ? use.inheriting : use.overriding).add(group.size, group.first);
        });
    }

    public Count heirs() {
        return heirs;
    }

    public List<Use> uses() {
        return List.copyOf(uses.values());
    }
}
