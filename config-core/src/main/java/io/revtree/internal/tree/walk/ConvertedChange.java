package io.revtree.internal.tree.walk;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.tree.walk.ForwardConversion.Effect;
import io.revtree.internal.tree.walk.ForwardConversion.Target;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ForwardConversion} of a change from before a migration, at a cost that follows the change. Its states are converted only where
 * they differ from each other. Elsewhere they all take the nodes of a tree that is converted already, so a three-way merge with that tree
 * has the same result as if they were converted whole. Used once.
 */
public final class ConvertedChange {

    private static final int EDIT_BYTES = 200;

    private final ForwardConversion conversion;
    private final Consumer<Effect> set;
    private final Consumer<Effect> cleared;
    private final Consumer<Effect> all;
    private final WorkMemory.Tally memory = new WorkMemory.Tally();

    /**
     * @param set receives the effects on the values that the last state has, and no earlier one
     * @param cleared receives those that the first state has, and not the last
     * @param all receives those of the last state, in all nodes that are converted
     */
    public ConvertedChange(
            ForwardConversion conversion, Consumer<Effect> set, Consumer<Effect> cleared, Consumer<Effect> all) {
        this.all = all;
        this.conversion = conversion;
        this.set = set;
        this.cleared = cleared;
    }

    /**
     * Converts hashed states of one context and one era.
     *
     * @param states the bases of the change, and last its result
     * @param converted a tree that needs no conversion
     */
    public List<Tree> of(List<Tree> states, Tree converted) {
        LazyPath place = LazyPath.root(converted.context().rootType());
        return nodes(place, conversion.root, each(states, Tree::root), converted.root()).stream()
                .map(root -> converted.withRoot(Objects.requireNonNull(root)))
                .toList();
    }

    private List<@Nullable Node> nodes(
            LazyPath place, Target type, List<@Nullable Node> states, @Nullable Node converted) {
        if (states.stream().allMatch(state -> isSame(state, states.get(0)))) {
            return Collections.nCopies(states.size(), converted);
        }
        // If a side lacks the node, a merge may take all that is below it from the other.
        boolean isWhole = converted == null || states.stream().anyMatch(Objects::isNull);
        List<List<Effect>> effects = new ArrayList<>();
        List<@Nullable Node> next = new ArrayList<>();
        for (Node state : states) {
            List<Effect> own = new ArrayList<>(0);
            effects.add(own);
            next.add(
                    state == null
                            ? null
                            : isWhole
                                    ? conversion.node(place, type, state, null, own::add)
                                    : conversion.alone(place, type, state, own::add));
        }
        if (converted != null && !isWhole) {
            List<Node> owners = new ArrayList<>();
            next.forEach(node -> owners.add(Objects.requireNonNull(node)));
            for (int number : childNumbers(owners, converted)) {
                convertField(place, type, number, owners, converted, effects);
            }
            next = each(owners, Node::hash);
        }
        report(effects);
        return next;
    }

    private static Set<Integer> childNumbers(List<Node> owners, Node converted) {
        Set<Integer> numbers = new TreeSet<>();
        owners.forEach(owner -> owner.children().forEach(child -> numbers.add(child.number())));
        converted.children().forEach(child -> numbers.add(child.number()));
        return numbers;
    }

    /** Replaces each owner by one with a converted child field. */
    private void convertField(
            LazyPath place, Target type, int number, List<Node> owners, Node converted, List<List<Effect>> effects) {
        Child first = owners.get(0).child(number);
        if (owners.stream().allMatch(owner -> Child.isSame(owner.child(number), first))) {
            Child taken = converted.child(number);
            owners.replaceAll(owner -> taken == null ? owner.without(number) : owner.with(taken));
            return;
        }
        Target below = conversion.below(type, number);
        if (below == null) {
            return;
        }
        ChildField field = converted.type().child(number);
        if (field == null) {
            throw ForwardConversion.unknown(type.type().descriptor(), number);
        }
        switch (field.form()) {
            case SINGLE -> {
                Iterator<@Nullable Node> children = nodes(
                                place.child(field, null),
                                below,
                                each(owners, owner -> owner.single(field)),
                                converted.single(field))
                        .iterator();
                owners.replaceAll(owner -> {
                    Node child = children.next();
                    return child == null ? owner.without(number) : owner.with(field, child);
                });
            }
            case KEYED -> {
                List<Container> states = owners.stream()
                        .map(owner -> owner.containerOrEmpty(field))
                        .toList();
                Iterator<Container> children = containers(
                                place, field, below, states, converted.containerOrEmpty(field))
                        .iterator();
                owners.replaceAll(owner -> owner.with(field, children.next()));
            }
            case LISTED -> { // positions shift, so the list is one value
                for (int i = 0; i < owners.size(); i++) {
                    Child list = owners.get(i).child(number);
                    if (list != null) {
                        owners.set(i, conversion.child(place, type, owners.get(i), list, null, effects.get(i)::add));
                    }
                }
            }
        }
    }

    private List<Container> containers(
            LazyPath place, ChildField field, Target type, List<Container> states, Container converted) {
        List<Container> results = new ArrayList<>(Collections.nCopies(states.size(), converted));
        List<EditOwner> editors = states.stream().map(state -> new EditOwner()).toList();
        for (int other = 1; other < states.size(); other++) {
            for (var changes = Container.differences(states.get(0), states.get(other)); changes.hasNext(); ) {
                Difference<Node> change = changes.next();
                Key key = change.key();
                List<@Nullable Node> children = new ArrayList<>();
                for (int i = 0; i < states.size(); i++) {
                    children.add(
                            i == 0
                                    ? change.left()
                                    : i == other
                                            ? change.right()
                                            : states.get(i).get(key));
                }
                if (isSame(change.left(), change.right())
                        || !children.subList(0, other).stream().allMatch(child -> isSame(child, change.left()))) {
                    continue; // the key belongs to the differences of another state
                }
                Node known = converted == states.get(0) ? change.left() : converted.get(key);
                children = nodes(place.child(field, key), type, children, known);
                for (int i = 0; i < states.size(); i++) {
                    results.set(i, replaced(results.get(i), key, known, children.get(i), editors.get(i)));
                }
            }
        }
        return results;
    }

    private Container replaced(
            Container container, Key key, @Nullable Node before, @Nullable Node after, EditOwner editor) {
        if (isSame(before, after)) {
            return container;
        }
        memory.add(EDIT_BYTES + (after == null ? 0 : after.heapBytes()));
        return container.edited(key, after, (after == null ? 0 : 1) - (before == null ? 0 : 1), editor);
    }

    private void report(List<List<Effect>> byState) {
        List<Effect> last = byState.get(byState.size() - 1);
        last.forEach(all);
        List<Effect> added = last;
        for (List<Effect> earlier : byState.subList(0, byState.size() - 1)) {
            added = minus(added, earlier);
        }
        added.forEach(set);
        minus(byState.get(0), last).forEach(cleared);
    }

    /** Returns the effects for which others have no equal value. Each of the others counts once. */
    private static List<Effect> minus(List<Effect> effects, List<Effect> others) {
        if (effects.isEmpty() || others.isEmpty()) {
            return effects;
        }
        Map<Object, Integer> unmatched = new HashMap<>();
        others.forEach(other -> unmatched.merge(other.value(), 1, Integer::sum));
        List<Effect> left = new ArrayList<>();
        for (Effect effect : effects) {
            if (unmatched.merge(effect.value(), -1, Integer::sum) < 0) {
                left.add(effect);
            }
        }
        return left;
    }

    private static boolean isSame(@Nullable Node one, @Nullable Node other) {
        return one == other || (one != null && other != null && one.isSameAs(other));
    }

    private static <T> List<@Nullable Node> each(List<T> states, Function<T, @Nullable Node> node) {
        List<@Nullable Node> nodes = new ArrayList<>(states.size());
        states.forEach(state -> nodes.add(node.apply(state)));
        return nodes;
    }
}
