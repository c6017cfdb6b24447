package io.revtree.internal.tree.pattern;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.key.KeyShape;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The positions in a {@link PatternTrie} to which a path leads. Searches, listeners, rights, reconcilers and folders all step
 * through the tree with it, so a pattern means the same nodes to each. It is valid until the trie changes. Thread-safe.
 *
 * <p>A literal, which is a segment that is not a wildcard, matches a field by any of its {@link ChildField#names}, and a key by any
 * of its {@link KeyShape#spellings}. If the patterns are bound to a schema, the names are those of that schema, and the fields and
 * enum values of the tree are found there by number. A bound pattern thus keeps its meaning if its name passes to another field.
 */
public final class PatternState<V> {

    final List<PatternTrie<V>> positions;

    /** The type of the node, or of the container's children, in the bound schema; null if there is none, or it lacks the path. */
    private final @Nullable NodeType boundType;

    /** The container in the bound schema; null at a node. */
    private final @Nullable ChildField boundContainer;

    private final int hash;

    // The children of a large container take the same steps again and again, so these are kept.
    // A race computes one twice.
    private @Nullable PatternState<V> others;
    private @Nullable LiteralStep<V> last;

    private record LiteralStep<V>(List<String> literals, PatternState<V> state) {}

    PatternState(Set<PatternTrie<V>> positions, @Nullable NodeType boundType, @Nullable ChildField boundContainer) {
        this.positions = List.copyOf(positions);
        this.hash = positions.hashCode();
        this.boundType = boundType;
        this.boundContainer = boundContainer;
    }

    /** Returns the state of a child field of this node. */
    public PatternState<V> below(ChildField field) {
        if (boundType == null) {
            return below(field.names());
        }
        ChildField bound = boundType.child(field.number());
        if (bound == null) {
            // A newer field goes by its own name, unless the patterns mean another field by that name.
            return step(boundType.child(field.name()) == null ? field.names() : List.of(), null, null);
        }
        return step(bound.names(), bound.type(), bound.isContainer() ? bound : null);
    }

    /** Returns the state of a child of this container. */
    public PatternState<V> below(ChildField container, Key key) {
        return isEmpty() ? this : below(container, keyShape(container).format(key));
    }

    /** Does the same for a key that is formatted already; by the bound schema, if there is one. */
    public PatternState<V> below(ChildField container, String key) {
        return below(keyShape(container).spellings(key));
    }

    /** Returns the state after a segment that some literals match. In a bound state, the segment must be a key. */
    public PatternState<V> below(List<String> literals) {
        LiteralStep<V> known = last;
        if (known != null && known.literals.equals(literals)) {
            return known.state;
        }
        for (PatternTrie<V> position : positions) {
            for (String literal : literals) {
                if (position.next.containsKey(literal)) {
                    PatternState<V> next = step(literals, boundType, null);
                    last = new LiteralStep<>(literals, next);
                    return next;
                }
            }
        }
        return belowOthers();
    }

    /** Returns the state of the children of this container that no literal names. */
    public PatternState<V> belowOthers() {
        PatternState<V> known = others;
        if (known == null) {
            known = step(List.of(), boundType, null);
            others = known;
        }
        return known;
    }

    /** Returns the union of the states of all children that this container can have. */
    public PatternState<V> belowAny(ChildField container) {
        return below(literals().stream()
                .filter(literal -> keyShape(container).parse(literal) != null)
                .toList());
    }

    private PatternState<V> step(List<String> literals, @Nullable NodeType type, @Nullable ChildField container) {
        Set<PatternTrie<V>> next = new LinkedHashSet<>();
        for (PatternTrie<V> position : positions) {
            if (position.repeats) {
                position.addTo(next);
            }
            literals.forEach(literal -> position.addNextTo(next, literal));
            position.addNextTo(next, PathPattern.ONE);
        }
        return new PatternState<>(next, type, container);
    }

    private KeyShape keyShape(ChildField container) {
        return Objects.requireNonNullElse(boundContainer, container).key();
    }

    /** Returns the literals with which patterns go on here. */
    public Set<String> literals() {
        Set<String> literals = new HashSet<>();
        positions.forEach(position -> literals.addAll(position.next.keySet()));
        literals.remove(PathPattern.ONE);
        literals.remove(PathPattern.ANY);
        return literals;
    }

    /** Returns the keys that literals name in this container. */
    public Set<Key> namedKeys(ChildField container) {
        Set<Key> keys = new HashSet<>();
        for (String literal : literals()) {
            Key key = keyShape(container).parse(literal);
            if (key != null) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** Returns the only segment that can follow here; null if there may be several. */
    public @Nullable String only() {
        String only = null;
        for (PatternTrie<V> position : positions) {
            if (position.repeats) {
                return null;
            }
            for (String segment : position.next.keySet()) {
                if (segment.startsWith(PathPattern.ONE) || (only != null && !only.equals(segment))) {
                    return null;
                }
                only = segment;
            }
        }
        return only;
    }

    /** Returns whether no pattern can match here or below. */
    public boolean isEmpty() {
        return positions.isEmpty();
    }

    /** Returns whether a pattern can match a longer path. */
    public boolean leadsOn() {
        return has(position -> position.repeats || !position.next.isEmpty());
    }

    /** Returns whether a pattern matches the path. */
    public boolean isMatch() {
        return has(position -> position.value != null);
    }

    /** Returns whether a pattern that ends with {@code **} matches the path, and so everything below it. */
    public boolean matchesAllBelow() {
        return has(position -> position.value != null && position.repeats);
    }

    private boolean has(Predicate<PatternTrie<V>> test) {
        for (PatternTrie<V> position : positions) {
            if (test.test(position)) {
                return true;
            }
        }
        return false;
    }

    /** Passes on the values of the patterns that match the path. */
    public void forEachMatch(Consumer<V> values) {
        for (PatternTrie<V> position : positions) {
            if (position.value != null) {
                values.accept(position.value);
            }
        }
    }

    /** Returns the values of the patterns that match the path or can match below it, some of them repeatedly. */
    public Stream<V> candidates() {
        return positions.stream().flatMap(PatternTrie::values);
    }

    /** Returns the most segments of a pattern that the path has matched. */
    int depth() {
        return positions.stream().mapToInt(position -> position.depth).max().orElse(0);
    }

    /** Compares the positions, in any order, and the binding. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PatternState<?> state
                && boundType == state.boundType
                && boundContainer == state.boundContainer
                && Set.copyOf(positions).equals(Set.copyOf(state.positions));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
