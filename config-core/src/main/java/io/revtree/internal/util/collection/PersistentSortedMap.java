package io.revtree.internal.util.collection;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map in memory, which holds the edits of a transaction: a change returns a new map and leaves the
 * old one as it was. Get, put and remove take O(log n). Thread-safe, except for maps that are changed through an
 * {@link EditOwner}.
 *
 * <p>It is a B+ tree; a change copies the nodes on its path. Full nodes are split on the way down (Guibas and
 * Sedgewick, "A dichromatic framework for balanced trees", 1978), so that every step leaves a valid tree, even if the
 * next one runs out of memory. Nodes that become small are not merged, but removed when they are empty.
 */
public final class PersistentSortedMap<K extends Comparable<K>, V> {

    /** Greatest number of entries in a node. */
    private static final int WIDTH = 16;

    private static final int FIRST_CAPACITY = 2;

    private final ToLongFunction<K> head;
    private final @Nullable Node root;
    private final int size;

    private PersistentSortedMap(ToLongFunction<K> head, @Nullable Node root, int size) {
        this.head = head;
        this.root = root;
        this.size = size;
    }

    /**
     * Returns the empty map.
     *
     * @param head returns a number for each key, in the same order as the keys. If the numbers differ, the keys need
     *     not be compared, which saves access to other places in memory
     */
    public static <K extends Comparable<K>, V> PersistentSortedMap<K, V> empty(ToLongFunction<K> head) {
        return new PersistentSortedMap<>(head, null, 0);
    }

    /**
     * A node of the tree: keys in ascending order, each with a value, or above the lowest level with the node whose
     * keys are at least as large, and smaller than the next key.
     */
    private static final class Node {

        final int level;
        final @Nullable EditOwner owner;
        int count;
        long[] heads;

        @Nullable
        Object[] keys;

        @Nullable
        Object[] slots;

        Node(int level, @Nullable EditOwner owner, int capacity) {
            this.level = level;
            this.owner = owner;
            heads = new long[capacity];
            keys = new Object[capacity];
            slots = new Object[capacity];
        }

        /** Returns a copy of the entries from {@code from} to before {@code to}. */
        Node part(int from, int to, @Nullable EditOwner by, int capacity) {
            Node part = new Node(level, by, capacity);
            part.count = to - from;
            System.arraycopy(heads, from, part.heads, 0, to - from);
            System.arraycopy(keys, from, part.keys, 0, to - from);
            System.arraycopy(slots, from, part.slots, 0, to - from);
            return part;
        }

        Node below(int i) {
            return (Node) slot(i);
        }

        Object slot(int i) {
            Object slot = slots[i];
            if (slot == null) {
                throw new IllegalStateException("no entry " + i + " of " + count);
            }
            return slot;
        }

        /** Returns the index of a key, or {@code -1 - i} if it would be inserted at {@code i}. */
        @SuppressWarnings("unchecked") // all keys of a map have the same type
        <K extends Comparable<K>> int search(long head, K key) {
            int low = 0;
            int high = count - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                long there = heads[middle];
                int order =
                        there != head ? Long.compare(there, head) : Integer.compare(0, key.compareTo((K) keys[middle]));
                if (order == 0) {
                    return middle;
                }
                if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return -1 - low;
        }

        /** Returns the index of the child that has the key, if any has it. */
        <K extends Comparable<K>> int childIndex(long head, K key) {
            int found = search(head, key);
            return found >= 0 ? found : Math.max(0, -found - 2);
        }

        /** Lowers the key of an entry, if a smaller one is about to be inserted below it. */
        @SuppressWarnings("unchecked") // as above
        <K extends Comparable<K>> void lowerKey(int i, long head, K key) {
            if (i == 0 && (head < heads[0] || (head == heads[0] && key.compareTo((K) keys[0]) < 0))) {
                heads[0] = head;
                keys[0] = key;
            }
        }

        void insert(int at, long head, Object key, Object slot) {
            if (count == heads.length) {
                int capacity = Math.min(WIDTH, 2 * count);
                long[] moreHeads = Arrays.copyOf(heads, capacity);
                @Nullable Object[] moreKeys = Arrays.copyOf(keys, capacity);
                slots = Arrays.copyOf(slots, capacity);
                keys = moreKeys;
                heads = moreHeads;
            }
            System.arraycopy(heads, at, heads, at + 1, count - at);
            System.arraycopy(keys, at, keys, at + 1, count - at);
            System.arraycopy(slots, at, slots, at + 1, count - at);
            heads[at] = head;
            keys[at] = key;
            slots[at] = slot;
            count++;
        }

        void remove(int at) {
            System.arraycopy(heads, at + 1, heads, at, count - at - 1);
            System.arraycopy(keys, at + 1, keys, at, count - at - 1);
            System.arraycopy(slots, at + 1, slots, at, count - at - 1);
            truncate(count - 1);
        }

        /** Removes the entries from an index on. */
        void truncate(int to) {
            Arrays.fill(keys, to, count, null);
            Arrays.fill(slots, to, count, null);
            count = to;
        }
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public int size() {
        return size;
    }

    /** Returns the value of a key, or null if there is none. */
    @SuppressWarnings("unchecked") // values are what was put
    public @Nullable V get(K key) {
        Node node = root;
        if (node == null) {
            return null;
        }
        long first = head.applyAsLong(key);
        while (node.level > 0) {
            node = node.below(node.childIndex(first, key));
        }
        int found = node.search(first, key);
        return found < 0 ? null : (V) node.slots[found];
    }

    /** Returns whether any key has a number as its {@linkplain #empty head}. */
    public boolean hasHead(long number) {
        return root != null && hasHead(root, number);
    }

    private static boolean hasHead(Node node, long number) {
        for (int i = 0; i < node.count && node.heads[i] <= number; i++) {
            boolean canHaveIt = i + 1 == node.count || node.heads[i + 1] >= number;
            if (canHaveIt && (node.level == 0 ? node.heads[i] == number : hasHead(node.below(i), number))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the map with another value for a key. */
    public PersistentSortedMap<K, V> put(K key, V value) {
        return put(key, value, null);
    }

    /**
     * Returns the map with another value for a key, and changes in place what the owner created. After that, this map
     * and those before it must not be used any more.
     *
     * @param owner the owner, or null to leave this map as it is
     */
    public PersistentSortedMap<K, V> put(K key, V value, @Nullable EditOwner owner) {
        long first = head.applyAsLong(key);
        if (root == null) {
            Node leaf = new Node(0, owner, FIRST_CAPACITY);
            leaf.insert(0, first, key, value);
            return new PersistentSortedMap<>(head, leaf, 1);
        }
        Node top = writable(root, owner);
        if (top.count == WIDTH) {
            Node above = new Node(top.level + 1, owner, WIDTH);
            above.insert(0, top.heads[0], key(top, 0), top);
            split(above, 0, owner);
            top = above;
        }
        Node node = top;
        while (node.level > 0) {
            int i = node.childIndex(first, key);
            node.lowerKey(i, first, key);
            Node below = writable(node.below(i), owner);
            if (below != node.slots[i]) {
                node.slots[i] = below;
            }
            if (below.count == WIDTH) {
                split(node, i, owner);
                below = node.below(node.childIndex(first, key));
            }
            node = below;
        }
        int found = node.search(first, key);
        markChanged(owner);
        if (found >= 0) {
            node.slots[found] = value;
            return new PersistentSortedMap<>(head, top, size);
        }
        node.insert(-1 - found, first, key, value);
        return new PersistentSortedMap<>(head, top, size + 1);
    }

    /** Returns the node itself if the owner may change it, or else a copy. */
    private static Node writable(Node node, @Nullable EditOwner owner) {
        return owner != null && node.owner == owner
                ? node
                : node.part(0, node.count, owner, owner == null ? Math.min(WIDTH, node.count + 1) : WIDTH);
    }

    /**
     * Splits the full child at an index. The owner must be able to change the node and the child, and the node must
     * have room.
     */
    private static void split(Node node, int i, @Nullable EditOwner owner) {
        Node left = node.below(i);
        Node right = left.part(WIDTH / 2, WIDTH, owner, WIDTH);
        markChanged(owner);
        node.insert(i + 1, right.heads[0], key(right, 0), right);
        left.truncate(WIDTH / 2);
    }

    private static void markChanged(@Nullable EditOwner owner) {
        if (owner != null) {
            owner.markChanged();
        }
    }

    private static Object key(Node node, int i) {
        Object key = node.keys[i];
        if (key == null) {
            throw new IllegalStateException("no key " + i + " of " + node.count);
        }
        return key;
    }

    /** Returns the map without a key, or this map if it does not have the key. */
    public PersistentSortedMap<K, V> without(K key) {
        if (root == null || get(key) == null) {
            return this;
        }
        Node rest = without(root, head.applyAsLong(key), key);
        while (rest.level > 0 && rest.count == 1) {
            rest = rest.below(0);
        }
        return new PersistentSortedMap<>(head, rest.count == 0 ? null : rest, size - 1);
    }

    /** Returns a node without a key that it has; the result may be empty. */
    private static <K extends Comparable<K>> Node without(Node node, long head, K key) {
        Node copy = node.part(0, node.count, null, node.count);
        if (node.level == 0) {
            copy.remove(node.search(head, key));
            return copy;
        }
        int i = node.childIndex(head, key);
        Node rest = without(node.below(i), head, key);
        if (rest.count == 0) {
            copy.remove(i);
        } else {
            copy.slots[i] = rest;
        }
        return copy;
    }

    /** Returns an iterator over all entries, in ascending order. */
    public Iterator<Map.Entry<K, V>> ascending() {
        Ascent<K, V> ascent = new Ascent<>();
        if (root != null) {
            ascent.push(root, 0);
        }
        return ascent;
    }

    /** Returns an iterator over the entries with this key and larger ones, in ascending order. */
    public Iterator<Map.Entry<K, V>> ascendingFrom(K first) {
        Ascent<K, V> ascent = new Ascent<>();
        long number = head.applyAsLong(first);
        for (Node node = root; node != null; ) {
            if (node.level > 0) {
                int i = node.childIndex(number, first);
                ascent.push(node, i + 1);
                node = node.below(i);
            } else {
                int found = node.search(number, first);
                ascent.push(node, found < 0 ? -1 - found : found);
                node = null;
            }
        }
        return ascent;
    }

    private static final class Ascent<K, V> implements Iterator<Map.Entry<K, V>> {

        /** A node, and the index of its next entry. */
        private static final class Stop {
            final Node node;
            int next;

            Stop(Node node, int next) {
                this.node = node;
                this.next = next;
            }
        }

        private final Deque<Stop> path = new ArrayDeque<>();

        void push(Node node, int next) {
            path.push(new Stop(node, next));
        }

        /** Returns the leaf with the next entry, or null at the end. */
        private @Nullable Stop leaf() {
            for (Stop stop = path.peek(); stop != null; stop = path.peek()) {
                if (stop.next == stop.node.count) {
                    path.pop();
                } else if (stop.node.level == 0) {
                    return stop;
                } else {
                    push(stop.node.below(stop.next++), 0);
                }
            }
            return null;
        }

        @Override
        public boolean hasNext() {
            return leaf() != null;
        }

        @Override
        @SuppressWarnings("unchecked") // keys and values are what was put
        public Map.Entry<K, V> next() {
            Stop stop = leaf();
            if (stop == null) {
                throw new NoSuchElementException();
            }
            int i = stop.next++;
            return Map.entry((K) key(stop.node, i), (V) stop.node.slot(i));
        }
    }

    /**
     * Returns the keys that only one of both maps has or that have different value objects, in ascending order. Shared
     * nodes are skipped: if one map was derived from the other by d changes, it takes O(d log n).
     */
    public Iterator<K> differing(PersistentSortedMap<K, V> other) {
        return new Differing<>(root, other.root);
    }

    /**
     * Walk through both maps side by side. Each side has a stack of what remains, as whole nodes and single entries.
     */
    private static final class Differing<K extends Comparable<K>> implements Iterator<K> {

        /** An entry of a leaf, or a whole node if {@code i} is {@value #WHOLE}. */
        private record Ahead(Node node, int i) {

            static final int WHOLE = -1;

            boolean isWhole() {
                return i == WHOLE;
            }

            /** Returns how far this is above single entries. */
            int height() {
                return isWhole() ? node.level + 1 : 0;
            }
        }

        private final Deque<Ahead> mine = new ArrayDeque<>();
        private final Deque<Ahead> theirs = new ArrayDeque<>();
        private @Nullable K next;

        Differing(@Nullable Node mine, @Nullable Node theirs) {
            push(this.mine, mine);
            push(this.theirs, theirs);
            next = advance();
        }

        private static void push(Deque<Ahead> side, @Nullable Node node) {
            if (node != null) {
                side.push(new Ahead(node, Ahead.WHOLE));
            }
        }

        private static void enter(Deque<Ahead> side) {
            Node node = side.pop().node;
            for (int i = node.count - 1; i >= 0; i--) {
                side.push(node.level == 0 ? new Ahead(node, i) : new Ahead(node.below(i), Ahead.WHOLE));
            }
        }

        @SuppressWarnings("ReferenceEquality") // values are compared by identity, since equals can be costly
        private @Nullable K advance() {
            while (true) {
                Ahead left = mine.peek();
                Ahead right = theirs.peek();
                if (left == null && right == null) {
                    return null;
                }
                int myHeight = left == null ? 0 : left.height();
                int theirHeight = right == null ? 0 : right.height();
                if (left != null && right != null && myHeight > 0 && theirHeight > 0 && left.node == right.node) {
                    mine.pop();
                    theirs.pop();
                } else if (myHeight > 0 && myHeight >= theirHeight) {
                    enter(mine);
                } else if (theirHeight > 0) {
                    enter(theirs);
                } else if (left == null || right == null) {
                    return keyOf((left == null ? theirs : mine).pop());
                } else {
                    K key = keyOf(left);
                    int order = key.compareTo(keyOf(right));
                    if (order != 0) {
                        return keyOf((order < 0 ? mine : theirs).pop());
                    }
                    mine.pop();
                    theirs.pop();
                    if (left.node.slots[left.i] != right.node.slots[right.i]) {
                        return key;
                    }
                }
            }
        }

        @SuppressWarnings("unchecked") // keys are what was put
        private K keyOf(Ahead entry) {
            return (K) key(entry.node, entry.i);
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public K next() {
            K found = next;
            if (found == null) {
                throw new NoSuchElementException();
            }
            next = advance();
            return found;
        }
    }

    /** Returns the number of nodes on the longest path. */
    int depth() {
        return root == null ? 0 : root.level + 1;
    }
}
