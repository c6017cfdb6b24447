package io.revtree.internal.tree.node;

import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.tree.pattern.PatternState;
import io.revtree.internal.tree.pattern.PatternTrie;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that some patterns match, in trees of any version of a schema. A pattern is bound to the schema in which it was
 * written, and follows fields by their numbers from there. The patterns form a trie, which is turned into a deterministic
 * automaton of {@link SetState}s as far as it is used, so a step costs the same for one pattern and for thousands. Thread-safe.
 */
public final class NodeSet {

    /** The set of all nodes. */
    public static final NodeSet ALL =
            new NodeSet(Set.of(PathPattern.parse("/**").start()));

    /** The empty set. */
    public static final NodeSet NONE = new NodeSet(Set.of());

    /** The state of the root in each trie; a union has several. */
    private final Set<PatternState<?>> start;

    private final Map<NodeType, SetState> roots = new ConcurrentHashMap<>();
    private final Map<StateKey, SetState> states = new ConcurrentHashMap<>();

    private record StateKey(NodeType type, @Nullable ChildField container, Set<PatternState<?>> patterns) {}

    private NodeSet(Set<PatternState<?>> start) {
        this.start = start;
    }

    /** Returns the nodes that patterns match, whose names are those of the schema with this root. */
    public static NodeSet of(NodeType root, Collection<PathPattern> patterns) {
        return new NodeSet(Set.of(PatternTrie.of(patterns).boundTo(root)));
    }

    /** Returns the nodes that are in any of some sets. */
    public static NodeSet union(Collection<NodeSet> sets) {
        Set<PatternState<?>> start = new HashSet<>();
        sets.forEach(set -> start.addAll(set.start));
        return new NodeSet(start);
    }

    /** Returns the state of a root of some type. */
    public SetState root(NodeType type) {
        if (this == ALL || this == NONE) { // a constant must not keep the schemas of all trees in memory
            return new NodeSet(start).state(type, null, start);
        }
        return roots.computeIfAbsent(type, _ -> state(type, null, start));
    }

    /** Returns the one state for the states of the tries at a node of a type, or at a container. */
    SetState state(NodeType type, @Nullable ChildField container, Set<PatternState<?>> patterns) {
        // A container without keys is one value, which a pattern can name.
        boolean isList = container != null && container.form() == ChildField.Form.LISTED;
        boolean isAll = patterns.stream().anyMatch(each -> isList ? each.isMatch() : each.matchesAllBelow());
        Set<PatternState<?>> simplest = isAll ? ALL.start : patterns;
        return states.computeIfAbsent(
                new StateKey(type, container, simplest), key -> new SetState(this, type, container, simplest, isAll));
    }
}
