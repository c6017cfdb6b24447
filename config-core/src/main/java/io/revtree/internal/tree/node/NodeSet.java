package io.revtree.internal.tree.node;

import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that some patterns match, in trees of any version of a schema. A pattern is bound to the schema in which it was
 * written, and follows fields by their numbers from there. The patterns form a trie, which is turned into a deterministic
 * automaton of {@link SetState}s as far as it is used, so a step costs the same for one pattern and for thousands. Thread-safe.
 */
public final class NodeSet {

    private static final Cursor EVERYTHING = new Cursor(null, null, Trie.everything());

    /** The set of all nodes. */
    public static final NodeSet ALL = new NodeSet(Set.of(EVERYTHING));

    /** The empty set. */
    public static final NodeSet NONE = new NodeSet(Set.of());

    private final Set<Cursor> start;
    private final Map<NodeType, SetState> roots = new ConcurrentHashMap<>();
    private final Map<StateKey, SetState> states = new ConcurrentHashMap<>();

    private record StateKey(NodeType type, @Nullable ChildField container, Set<Cursor> cursors) {}

    /**
     * A position in some patterns.
     *
     * @param type the type of the node, or of the container's children, in the schema of the patterns; null if that lacks the place
     * @param container the container in the schema of the patterns; null at a node
     */
    record Cursor(@Nullable NodeType type, @Nullable ChildField container, Trie trie) {

        /** Adds this cursor, and those behind each {@code **} that follows, which can stand for nothing. */
        void addTo(Set<Cursor> cursors) {
            for (Trie each = trie; each != null; each = each.next.get(PathPattern.ANY)) {
                cursors.add(new Cursor(type, container, each));
            }
        }

        /** Adds the cursors after a field. */
        void advance(ChildField field, Set<Cursor> cursors) {
            ChildField bound = type == null ? null : type.child(field.number());
            // A newer field goes by its own name, unless the patterns mean another field by that name.
            boolean isNameTaken = bound == null && type != null && type.child(field.name()) != null;
            ChildField meant = bound == null ? field : bound;
            List<Trie> named = isNameTaken
                    ? List.of()
                    : Stream.concat(Stream.of(meant.name()), meant.otherNames().stream())
                            .map(trie.next::get)
                            .filter(Objects::nonNull)
                            .toList();
            ChildField inside = bound != null && bound.isContainer() ? bound : null;
            for (Trie each : trie.after(named)) {
                new Cursor(bound == null ? null : bound.type(), inside, each).addTo(cursors);
            }
        }

        /** Adds the cursors after a key, which leads to some parts of the trie by name. */
        void advance(List<Trie> named, Set<Cursor> cursors) {
            trie.after(named).forEach(each -> new Cursor(type, null, each).addTo(cursors));
        }
    }

    /** The rest of all patterns that begin alike. It does not change once a set has it. */
    static final class Trie {

        final Map<String, Trie> next = new HashMap<>();

        /** Whether a pattern ends here. */
        boolean accepts;

        /** Whether this follows a {@code **}, which takes any further segment too. */
        private boolean repeats;

        private static Trie everything() {
            Trie trie = new Trie();
            trie.accepts = true;
            trie.repeats = true;
            return trie;
        }

        private void add(PathPattern pattern) {
            Trie at = this;
            for (String segment : pattern.segments()) {
                at = at.next.computeIfAbsent(segment, unused -> new Trie());
                at.repeats = segment.equals(PathPattern.ANY);
            }
            at.accepts = true;
        }

        private List<Trie> after(List<Trie> named) {
            List<Trie> tries = new ArrayList<>(named);
            Trie one = next.get(PathPattern.ONE);
            if (one != null) {
                tries.add(one);
            }
            if (repeats) {
                tries.add(this);
            }
            return tries;
        }
    }

    private NodeSet(Set<Cursor> start) {
        this.start = start;
    }

    /** Returns the nodes that patterns match, whose names are those of the schema with this root. */
    public static NodeSet of(NodeType root, Collection<PathPattern> patterns) {
        Trie trie = new Trie();
        patterns.forEach(trie::add);
        Set<Cursor> start = new HashSet<>();
        new Cursor(root, null, trie).addTo(start);
        return new NodeSet(start);
    }

    /** Returns the nodes that are in any of some sets. */
    public static NodeSet union(Collection<NodeSet> sets) {
        Set<Cursor> start = new HashSet<>();
        sets.forEach(set -> start.addAll(set.start));
        return new NodeSet(start);
    }

    /** Returns the state of a tree's root. */
    public SetState root(Tree tree) {
        return root(tree.context().rootType());
    }

    /** Returns the state of a root of some type. */
    public SetState root(NodeType type) {
        if (this == ALL || this == NONE) { // a constant must not keep the schemas of all trees in memory
            return new NodeSet(start).state(type, null, start);
        }
        return roots.computeIfAbsent(type, unused -> state(type, null, start));
    }

    /** Returns the one state for some cursors at a node of a type, or at a container. */
    SetState state(NodeType type, @Nullable ChildField container, Set<Cursor> cursors) {
        // A container without keys is one value, which a pattern can name.
        boolean isList = container != null && container.form() == ChildField.Form.LISTED;
        boolean isAll = cursors.stream().anyMatch(each -> each.trie.accepts && (each.trie.repeats || isList));
        Set<Cursor> simplest = isAll ? ALL.start : cursors;
        return states.computeIfAbsent(
                new StateKey(type, container, simplest), key -> new SetState(this, type, container, simplest, isAll));
    }
}
