package io.revtree.internal.tree.node;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link NodeSet} at and below a node or a container. Its answers follow from patterns and schema, never from the
 * content of a tree. A container without keys is in the set as a whole or not at all, since its positions name no child for long.
 * Thread-safe.
 */
public final class SetState {

    private final NodeSet set;

    /** The type of the node, or of the container's children. */
    private final NodeType type;

    private final @Nullable ChildField container;
    private final Set<PatternState<?>> patterns;
    private final boolean accepts;
    private final Map<ChildField, SetState> fields = new ConcurrentHashMap<>();

    /** The children that were last hashed here; see {@link VisibleChildren}. */
    final VisibleChildren.LastHashed lastHashed = new VisibleChildren.LastHashed();

    // Each is computed on first use; a race computes it twice.
    private volatile @Nullable Children children;
    private volatile @Nullable Boolean isAll;
    private volatile @Nullable Boolean isNone;
    private volatile @Nullable Boolean isTouched;

    /** The states of a container's children: of those that patterns name, and of all others. */
    private record Children(NavigableMap<Key, SetState> named, SetState others) {}

    SetState(
            NodeSet set,
            NodeType type,
            @Nullable ChildField container,
            Set<PatternState<?>> patterns,
            boolean isKnownAll) {
        this.set = set;
        this.type = type;
        this.container = container;
        this.patterns = patterns;
        this.accepts = patterns.stream().anyMatch(PatternState::isMatch);
        if (isKnownAll || patterns.isEmpty()) {
            this.isAll = isKnownAll;
            this.isNone = !isKnownAll;
            this.isTouched = isKnownAll;
        }
    }

    /** Returns whether the set has the own fields of this node; for a container, whether it has everything in it. */
    public boolean has() {
        return container == null ? accepts : isAll();
    }

    /** Returns whether the set has everything here and below. */
    public boolean isAll() {
        Boolean known = isAll;
        if (known == null) {
            known = !leadsTo(state -> state.container == null && !state.accepts, state -> true);
            isAll = known;
        }
        return known;
    }

    /** Returns whether the set has nothing here and below. */
    public boolean isNone() {
        Boolean known = isNone;
        if (known == null) {
            known = !leadsTo(state -> state.isList() ? state.isAll() : state.isMatch(), state -> !state.isList());
            isNone = known;
        }
        return known;
    }

    /** Returns whether a pattern matches a node here or below, also inside a container without keys that the set lacks. */
    public boolean isTouched() {
        Boolean known = isTouched;
        if (known == null) {
            known = leadsTo(SetState::isMatch, state -> true);
            isTouched = known;
        }
        return known;
    }

    /** Returns whether a change of this node, or of this container without keys, changes a node that a pattern matches. */
    public boolean isChanged() {
        return isList() ? isTouched() : isMatch();
    }

    private boolean isMatch() {
        return container == null && accepts;
    }

    private boolean isList() {
        return container != null && container.form() == ChildField.Form.LISTED;
    }

    /** Returns the state of a child field of this node. */
    public SetState below(ChildField field) {
        SetState known = fields.get(field);
        if (known == null) {
            Set<PatternState<?>> next = new HashSet<>();
            patterns.forEach(each -> next.add(each.below(field)));
            next.removeIf(PatternState::isEmpty);
            known = set.state(field.type(), field.isContainer() ? field : null, next);
            fields.put(field, known);
        }
        return known;
    }

    /** Returns the state of a child of this container. */
    public SetState below(Key key) {
        return isList() && !isAll()
                ? set.state(type, null, Set.of())
                : children().named.getOrDefault(key, children().others);
    }

    /** Returns the state after a segment of a path; null if the schema has no such place. */
    public @Nullable SetState below(String segment) {
        if (container != null) {
            Key key = container.key().parse(segment);
            return key == null ? null : below(key);
        }
        ChildField field = type.child(segment);
        return field == null ? null : below(field);
    }

    /**
     * Returns the state of a path that begins at this root.
     *
     * @throws io.revtree.ConfigException if the schema has no such place
     */
    public SetState at(ConfigPath path) {
        ResolvedPath route = ResolvedPath.of(type, path);
        SetState state = this;
        for (int step = 0; step < route.length(); step++) {
            Key key = route.key(step);
            state = state.below(route.field(step));
            state = key == null ? state : state.below(key);
        }
        ChildField last = route.container();
        return last == null ? state : state.below(last);
    }

    /** Returns the only keys of this container below which the set has anything; null if it can have any child. */
    @Nullable
    NavigableSet<Key> onlyKeys() {
        return children().others.isNone() ? children().named.navigableKeySet() : null;
    }

    /**
     * Returns places that together have all of the set here, for a search in an index.
     *
     * @param path the place of this state
     * @param max the most places; the fewer, the higher they are
     */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it; a wrapper would cost an allocation per level
    public List<ConfigPath> places(ConfigPath path, int max) {
        List<ConfigPath> paths = new ArrayList<>();
        List<SetState> states = new ArrayList<>();
        NavigableSet<Key> keys = container == null ? null : onlyKeys();
        if (container != null && keys != null) {
            for (Key key : keys) {
                if (!below(key).isNone()) {
                    paths.add(path.with(container.key().format(key)));
                    states.add(below(key));
                }
            }
        } else if (container == null && !accepts) {
            for (ChildField field : type.children()) {
                if (!below(field).isNone()) {
                    paths.add(path.field(field.name()));
                    states.add(below(field));
                }
            }
        }
        if (paths.isEmpty() || paths.size() > max || path.segments().size() >= PathPattern.SEGMENTS_MAX) {
            return List.of(path);
        }
        List<ConfigPath> lower = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            lower.addAll(states.get(i).places(paths.get(i), max / paths.size()));
        }
        return lower;
    }

    /** Returns whether this set has all that another one touches at the same place. */
    public boolean includes(SetState other) {
        return includes(other, new HashSet<>());
    }

    private boolean includes(SetState other, Set<List<SetState>> seen) {
        if (isAll() || !other.isTouched() || !seen.add(List.of(this, other))) {
            return true;
        }
        if (container == null) {
            return (accepts || !other.accepts)
                    && type.children().stream().allMatch(field -> below(field).includes(other.below(field), seen));
        }
        Set<Key> keys = new HashSet<>(children().named.keySet());
        keys.addAll(other.children().named.keySet());
        return !isList()
                && children().others.includes(other.children().others, seen)
                && keys.stream().allMatch(key -> below(key).includes(other.below(key), seen));
    }

    private Children children() {
        Children known = children;
        if (known == null) {
            known = findChildren(Objects.requireNonNull(container));
            children = known;
        }
        return known;
    }

    private Children findChildren(ChildField field) {
        Set<PatternState<?>> others = new HashSet<>();
        patterns.forEach(each -> others.add(each.belowOthers()));
        others.removeIf(PatternState::isEmpty);
        Map<Key, Set<PatternState<?>>> byKey = new TreeMap<>();
        for (PatternState<?> each : patterns) {
            for (Key key : each.namedKeys(field)) {
                Set<PatternState<?>> next = byKey.computeIfAbsent(key, _ -> new HashSet<>(others));
                next.remove(each.belowOthers()); // the state of the key includes it
                next.add(each.below(field, key));
            }
        }
        NavigableMap<Key, SetState> named = new TreeMap<>();
        byKey.forEach((key, next) -> named.put(key, set.state(type, null, next)));
        return new Children(named, set.state(type, null, others));
    }

    /** Returns whether this state or one below it passes a test. Types can be recursive, but the states are finite. */
    private boolean leadsTo(Predicate<SetState> test, Predicate<SetState> isEntered) {
        Set<SetState> seen = new HashSet<>(List.of(this));
        Deque<SetState> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            SetState state = open.pop();
            if (test.test(state)) {
                return true;
            }
            if (isEntered.test(state)) {
                state.successors().stream().filter(seen::add).forEach(open::push);
            }
        }
        return false;
    }

    @SuppressWarnings(
            "MixedMutabilityReturnType") // the one caller only reads it; a wrapper would cost an allocation per state
    private List<SetState> successors() {
        if (container == null) {
            return type.children().stream().map(this::below).toList();
        }
        List<SetState> all = new ArrayList<>(children().named.values());
        all.add(children().others);
        return all;
    }
}
