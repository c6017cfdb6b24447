package io.revtree.internal.tree.node;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.prolly.ChunkLoader;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.tree.prolly.MapCursor;
import io.revtree.internal.tree.prolly.MapEdit;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.tree.prolly.ProllyMap;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.collection.PersistentSortedMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Immutable map from keys to the children of one container: a hashed map, and edits on it that are not hashed yet. A
 * container without keys uses positions as keys, without gaps.
 */
public sealed class Container permits DerivedChildren, VisibleChildren {

    private static final PersistentSortedMap<Key, MapEdit<Node>> NO_EDITS = PersistentSortedMap.empty(Key::head);

    private final ProllyMap<Node> settled;
    private final PersistentSortedMap<Key, MapEdit<Node>> edits;
    private final long size;

    private Container(ProllyMap<Node> settled, PersistentSortedMap<Key, MapEdit<Node>> edits, long size) {
        this.settled = settled;
        this.edits = edits;
        this.size = size;
    }

    /** Creates the base of a view, which has no children of its own. */
    Container(Container empty) {
        this(empty.settled, NO_EDITS, 0);
    }

    static Container empty(ChunkLoader<Node> context) {
        return new Container(ProllyMap.empty(context), NO_EDITS, 0);
    }

    static Container of(ProllyMap<Node> settled) {
        return new Container(settled, NO_EDITS, -1);
    }

    /** Returns the map of a hashed container. */
    public ProllyMap<Node> stored() {
        if (!edits.isEmpty()) {
            throw new IllegalStateException("a container with edits is not in its stored form");
        }
        return settled;
    }

    /** Returns whether both containers are hashed, and have the same children. */
    public final boolean isHashedAs(Container other) {
        return !(this instanceof DerivedChildren || other instanceof DerivedChildren)
                && edits.isEmpty()
                && other.edits.isEmpty()
                && settled.isSameAs(other.settled);
    }

    /** Returns the number of children. */
    public long size() {
        return size < 0 ? settled.size() : size;
    }

    public boolean isEmpty() {
        return size < 0 ? settled.isEmpty() : size == 0;
    }

    /** Returns the child with a key, or null if there is none. */
    public @Nullable Node get(Key key) {
        if (!edits.isEmpty()) {
            MapEdit<Node> edit = edits.get(key);
            if (edit != null) {
                return edit.value();
            }
        }
        return settled.get(key);
    }

    /**
     * Returns an iterator over the children after a key, or over all if it is null, in key order. It is lazy and not
     * thread-safe.
     */
    public Iterator<MapEntry<Node>> entries(@Nullable Key after) {
        MapCursor<Node> cursor = after == null ? settled.cursor() : settled.cursorAfter(after);
        if (edits.isEmpty()) {
            return new Entries(cursor);
        }
        Iterator<Map.Entry<Key, MapEdit<Node>>> changes =
                after == null ? edits.ascending() : edits.ascendingFrom(after);
        return new EditedEntries(cursor, changes, after);
    }

    /** Returns an iterator as {@link #entries} does, over the child with a key and those after it. */
    public Iterator<MapEntry<Node>> entriesFrom(Key first) {
        MapCursor<Node> cursor = settled.cursorFrom(first);
        return edits.isEmpty() ? new Entries(cursor) : new EditedEntries(cursor, edits.ascendingFrom(first), null);
    }

    /**
     * Returns the children that differ between two containers, by key. Either container may be unhashed, or null for an
     * empty one. Some of the children may turn out to be equal.
     */
    public static Iterator<Difference<Node>> differences(@Nullable Container from, @Nullable Container to) {
        if (from == null || to == null) {
            Container only = from == null ? to : from;
            return only == null ? Collections.emptyIterator() : new OneSide(only.entries(null), from != null);
        }
        if (from instanceof VisibleChildren before) {
            return to instanceof VisibleChildren after ? before.differencesTo(after) : differences(from.hash(), to);
        }
        if (from instanceof DerivedChildren || to instanceof DerivedChildren) {
            return DerivedChildren.between(from, to);
        }
        if (from.settled == to.settled && !(to instanceof VisibleChildren)) {
            return new BothEdited(from, to);
        }
        return from.hash().stored().diff(to.hash().stored());
    }

    /**
     * Returns the unhashed edits of this container as changes of another one, by key; null if they are not based on
     * that one.
     */
    public @Nullable Iterator<Difference<Node>> editsUpon(Container base) {
        if (edits.isEmpty() || !base.edits.isEmpty() || !settled.isSameAs(base.settled)) {
            return null;
        }
        Iterator<Map.Entry<Key, MapEdit<Node>>> changes = edits.ascending();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return changes.hasNext();
            }

            @Override
            public Difference<Node> next() {
                MapEdit<Node> edit = changes.next().getValue();
                return new Difference<>(edit.key(), settled.get(edit.key()), edit.value());
            }
        };
    }

    /** Counts unhashed edits, as {@link Node#edits} does. */
    int edits(int max) {
        if (edits.size() > max) {
            return edits.size();
        }
        int count = 0;
        Iterator<Map.Entry<Key, MapEdit<Node>>> changes = edits.ascending();
        while (count <= max && changes.hasNext()) {
            Node child = changes.next().getValue().value();
            count += child == null || child.isHashed() ? 1 : child.edits(max - count);
        }
        return count;
    }

    // Each of the following may change in place what the owner created, as PersistentSortedMap describes, so nothing
    // may be refused after it.

    /** Returns this container with a child under a new key. */
    public Container insert(Key key, Node child, @Nullable EditOwner owner) {
        return edited(key, child, 1, owner);
    }

    /** Returns this container with a child under a new key, or null if the key exists. */
    public @Nullable Container insertIfAbsent(Key key, Node child, @Nullable EditOwner owner) {
        return get(key) == null ? insert(key, child, owner) : null;
    }

    /** Returns this container with another child under an existing key. */
    public Container replace(Key key, Node child, @Nullable EditOwner owner) {
        return edited(key, child, 0, owner);
    }

    /** Returns this container without a child, which must exist. */
    public Container remove(Key key, @Nullable EditOwner owner) {
        return edited(key, null, -1, owner);
    }

    /** Returns this container without the child at a position; the later ones move up. */
    public Container removeAt(int position, @Nullable EditOwner owner) {
        List<Node> behind = new ArrayList<>();
        entries(Key.ofPosition(position)).forEachRemaining(entry -> behind.add(entry.value()));

        Container shorter = this;
        int at = position;
        for (Node child : behind) {
            shorter = shorter.replace(Key.ofPosition(at++), child, owner);
        }
        return shorter.remove(Key.ofPosition(at), owner);
    }

    /** Returns this container with a child at a position up to its size; the later ones move down. */
    public Container insertAt(int position, Node child, @Nullable EditOwner owner) {
        List<Node> moved = new ArrayList<>(List.of(child));
        entriesFrom(Key.ofPosition(position)).forEachRemaining(entry -> moved.add(entry.value()));
        long end = size();
        Container longer = this;
        int at = position;
        for (Node each : moved) {
            longer = longer.edited(Key.ofPosition(at), each, at == end ? 1 : 0, owner);
            at++;
        }
        return longer;
    }

    /** Returns this container with a child set or removed, which changes the number of children by the given growth. */
    public Container edited(Key key, @Nullable Node child, long growth, @Nullable EditOwner owner) {
        long next = growth == 0 ? size : size() + growth;
        return new Container(settled, edits.put(key, new MapEdit<>(key, child), owner), next);
    }

    /** Returns this container hashed, with all its children. */
    public Container hash() {
        if (edits.isEmpty()) {
            return this;
        }
        List<MapEdit<Node>> hashed = new ArrayList<>(edits.size());
        edits.ascending().forEachRemaining(entry -> {
            Node child = entry.getValue().value();
            hashed.add(child == null ? entry.getValue() : new MapEdit<>(entry.getKey(), child.hash()));
        });
        return of(settled.apply(hashed));
    }

    /** All children of one container, for a comparison with an empty one. */
    private record OneSide(Iterator<MapEntry<Node>> entries, boolean left) implements Iterator<Difference<Node>> {

        @Override
        public boolean hasNext() {
            return entries.hasNext();
        }

        @Override
        public Difference<Node> next() {
            MapEntry<Node> entry = entries.next();
            return new Difference<>(entry.key(), left ? entry.value() : null, left ? null : entry.value());
        }
    }

    /** The children that differ between two containers with the same stored map and different edits. */
    private static final class BothEdited implements Iterator<Difference<Node>> {

        private final Container from;
        private final Container to;
        private final Iterator<Key> keys;

        BothEdited(Container from, Container to) {
            this.from = from;
            this.to = to;
            this.keys = from.edits.differing(to.edits);
        }

        @Override
        public boolean hasNext() {
            return keys.hasNext();
        }

        @Override
        public Difference<Node> next() {
            Key key = keys.next();
            return new Difference<>(key, from.get(key), to.get(key));
        }
    }

    /** The entries that a cursor passes. */
    private static final class Entries implements Iterator<MapEntry<Node>> {

        private final MapCursor<Node> cursor;
        private boolean ready;

        Entries(MapCursor<Node> cursor) {
            this.cursor = cursor;
        }

        @Override
        public boolean hasNext() {
            ready = ready || cursor.next();
            return ready;
        }

        @Override
        public MapEntry<Node> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            ready = false;
            return cursor.entry();
        }

        @Override
        public void forEachRemaining(Consumer<? super MapEntry<Node>> action) {
            if (ready) {
                action.accept(next());
            }
            cursor.forEachRemaining(action);
        }
    }

    /** The entries that a cursor passes, with unhashed edits applied. */
    private static final class EditedEntries implements Iterator<MapEntry<Node>> {

        private final MapCursor<Node> cursor;
        private final Iterator<Map.Entry<Key, MapEdit<Node>>> changes;
        private boolean cursorReady;
        private @Nullable MapEdit<Node> change;
        private @Nullable MapEntry<Node> next;

        EditedEntries(MapCursor<Node> cursor, Iterator<Map.Entry<Key, MapEdit<Node>>> changes, @Nullable Key after) {
            this.cursor = cursor;
            this.changes = changes;
            cursorReady = cursor.next();
            nextChange();
            if (after != null && change != null && change.key().equals(after)) {
                nextChange();
            }
        }

        private void nextChange() {
            change = changes.hasNext() ? changes.next().getValue() : null;
        }

        @Override
        public boolean hasNext() {
            while (next == null && (cursorReady || change != null)) {
                advance();
            }
            return next != null;
        }

        private void advance() {
            MapEdit<Node> edit = change;
            int order = edit == null ? -1 : cursorReady ? cursor.key().compareTo(edit.key()) : 1;
            if (edit == null || order < 0) {
                next = cursor.entry();
                cursorReady = cursor.next();
                return;
            }
            Node value = edit.value();
            if (value != null) {
                next = new MapEntry<>(edit.key(), value);
            }
            if (order == 0) {
                cursorReady = cursor.next();
            }
            nextChange();
        }

        @Override
        public MapEntry<Node> next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException();
            }
            MapEntry<Node> entry = next;
            next = null;
            return entry;
        }
    }
}
