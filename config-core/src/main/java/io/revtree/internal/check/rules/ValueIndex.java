package io.revtree.internal.check.rules;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.LazyStreams;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.collection.PersistentSortedMap;
import io.revtree.internal.util.collection.SipHash;
import io.revtree.internal.util.memory.WorkMemory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index in memory from the values of marked fields to the nodes that have them. Its first use reads all nodes that
 * can have such a value. From then on, the index of a tree is derived from that of a similar tree by their differences,
 * and shares its memory. It only describes trees, so other processes and refused commits cannot make it wrong.
 * Thread-safe.
 */
final class ValueIndex {

    /** The end of the name of the line that has the states before the commits of another one. */
    static final String EARLIER = "~";

    private static final int STATES_MAX = 12;

    /** The heap for an entry with its place. */
    private static final int ENTRY_BYTES = 150;

    /** The term under which a value is found, such as the path of its target. */
    @FunctionalInterface
    interface Terms {

        /** Returns the term; null for a value that is never searched. */
        @Nullable
        String of(LazyPath place, MarkedFields.Value value);
    }

    /** A value with the node that has it. */
    record Occurrence(LazyPath place, MarkedFields.Value value) {}

    private record Entry(long hash, LazyPath place) implements Comparable<Entry> {

        @Override
        public int compareTo(Entry other) {
            return hash != other.hash ? Long.compare(hash, other.hash) : place.compareTo(other.place);
        }
    }

    private final MarkedFields fields;
    private final Terms terms;
    private final NodeWalk walk;
    private final LazyPath first;
    private final long seed = ThreadLocalRandom.current().nextLong();
    private final Object building = new Object();

    /** The newest state of each {@link TypedTree#line}. */
    private final Map<String, State> states = new LinkedHashMap<>(STATES_MAX, 0.75f, true);

    private volatile @Nullable State newest;

    ValueIndex(NodeType root, MarkedFields fields, Terms terms) {
        this.fields = fields;
        this.terms = terms;
        this.walk = new NodeWalk(root, fields::canBeIn);
        this.first = LazyPath.root(root);
    }

    /** Returns the index of a tree. */
    State of(TypedTree wanted) {
        if (newest == null) {
            synchronized (building) { // one reading of all nodes is enough for several threads
                if (newest == null) {
                    return kept(wanted.line(), build(wanted.tree()));
                }
            }
        }
        Tree tree = wanted.tree();
        State near = nearest(wanted);
        if (near.describes(tree)) {
            return near;
        }
        try {
            return kept(wanted.line(), near.changed(tree, pairs -> walk.between(near.tree, tree, pairs)));
        } catch (CorruptObjectException collected) { // the earlier tree may have been pruned
            return kept(wanted.line(), build(tree));
        }
    }

    /** Returns whether it is known already that no two nodes of a tree have the same term. */
    boolean excludesTwins(Tree tree) {
        State known = newest;
        return known != null && !known.mayHaveTwins && known.describes(tree);
    }

    /** Keeps an index that is in use up with a change, so that no later commit pays for this one. */
    void follow(Tree before, TypedTree after, Consumer<Consumer<NodePair>> changes) {
        if (newest != null) {
            State known = of(new TypedTree(before, after.line()));
            kept(after.line() + EARLIER, known); // the next commit starts here if this one does not land
            kept(after.line(), known.changed(after.tree(), changes));
        }
    }

    private State build(Tree tree) {
        return new State(tree, PersistentSortedMap.empty(Entry::hash), false)
                .changed(tree, pairs -> walk.between(null, tree, pairs));
    }

    private synchronized State nearest(TypedTree wanted) {
        State own = states.get(wanted.line());
        if (own != null && own.describes(wanted.tree())) {
            return own;
        }
        for (State state : states.values()) {
            if (state.describes(wanted.tree())) {
                return state;
            }
        }
        return own == null || wanted.line().isEmpty() ? Objects.requireNonNull(newest) : own;
    }

    private synchronized State kept(String line, State state) {
        states.put(line, state);
        if (states.size() > STATES_MAX) {
            states.remove(states.keySet().iterator().next());
        }
        newest = state;
        return state;
    }

    private long hash(String term) {
        byte[] bytes = term.getBytes(StandardCharsets.UTF_8);
        return SipHash.hash(seed, ~seed, 0, bytes, 0, bytes.length);
    }

    /** The index of one tree. Immutable. */
    final class State {

        private final Tree tree;
        private final PersistentSortedMap<Entry, Boolean> entries;

        /** False if no two nodes have the same term, which spares an import one search for each unique value. */
        final boolean mayHaveTwins;

        private State(Tree tree, PersistentSortedMap<Entry, Boolean> entries, boolean mayHaveTwins) {
            this.mayHaveTwins = mayHaveTwins;
            this.tree = tree;
            this.entries = entries;
        }

        private boolean describes(Tree other) {
            return tree.root().isSameAs(other.root());
        }

        /** Returns the nodes that may have a value with a term, without reading them. The stream is lazy. */
        Stream<LazyPath> candidates(String term) {
            long hash = hash(term);
            Iterator<Map.Entry<Entry, Boolean>> from = entries.ascendingFrom(new Entry(hash, first));
            return LazyStreams.of(from)
                    .map(Map.Entry::getKey)
                    .takeWhile(entry -> entry.hash == hash)
                    .map(Entry::place);
        }

        /** Returns the values with a term in one of the candidates. */
        Stream<Occurrence> occurrences(LazyPath place, String term) {
            return fields.in(place.in(tree)).stream()
                    .filter(value -> term.equals(terms.of(place, value)))
                    .map(value -> new Occurrence(place, value));
        }

        private State changed(Tree next, Consumer<Consumer<NodePair>> changes) {
            Editor editor = new Editor(this);
            changes.accept(editor);
            editor.insertAdded();
            return new State(next, editor.entries, editor.mayHaveTwins);
        }
    }

    /** Applies changes of nodes to a copy of some entries. */
    private final class Editor implements Consumer<NodePair> {

        /** A power of two, so that a position in the list fits into the low bits of a hash. */
        private static final int ADDED_MAX = 1 << 17;

        private final List<Entry> added = new ArrayList<>();
        private final EditOwner owner = new EditOwner();
        private final WorkMemory.Tally memory = new WorkMemory.Tally();
        private PersistentSortedMap<Entry, Boolean> entries;
        private boolean mayHaveTwins;

        Editor(State start) {
            this.entries = start.entries;
            this.mayHaveTwins = start.mayHaveTwins;
        }

        @Override
        public void accept(NodePair pair) {
            if (!fields.areKept(pair)) {
                each(pair.place(), pair.before(), entry -> entries = entries.without(entry));
                each(pair.place(), pair.after(), this::add);
            }
        }

        private void add(Entry entry) {
            memory.add(ENTRY_BYTES);
            added.add(entry);
            if (added.size() == ADDED_MAX) {
                insertAdded();
            }
        }

        /** Inserts entries in the order of their hashes, since each would otherwise miss the processor's caches several times. */
        void insertAdded() {
            long[] order = new long[added.size()];
            Arrays.setAll(order, i -> (added.get(i).hash & -ADDED_MAX) | i);
            Arrays.sort(order);
            // Copies lie in memory in their new order, and a short loop fetches many at once.
            Entry[] sorted = new Entry[order.length];
            for (int i = 0; i < sorted.length; i++) {
                Entry entry = added.get((int) order[i] & (ADDED_MAX - 1));
                sorted[i] = new Entry(entry.hash, entry.place);
            }
            for (Entry entry : sorted) {
                mayHaveTwins = mayHaveTwins || entries.hasHead(entry.hash);
                entries = entries.put(entry, true, owner);
            }
            added.clear();
        }

        private void each(LazyPath place, @Nullable Node node, Consumer<Entry> action) {
            for (MarkedFields.Value value : fields.in(node)) {
                String term = terms.of(place, value);
                if (term != null) {
                    action.accept(new Entry(hash(term), place));
                }
            }
        }
    }
}
