package io.revtree.internal.tree.node;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.tree.prolly.ProllyMap;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.collection.MappedIterator;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/**
 * The projection of a container of which a set has only a part. Children are projected while they are read. If the
 * patterns name their keys, no other child is read. Unlike other containers in a node, this one can be empty. Immutable.
 */
public final class VisibleChildren extends Container {

    private final Container source;
    private final Container empty;
    private final ChildField field;
    private final SetState state;

    /** The result of the last {@link #hash} at a state. A client that reads by pages asks for the same hash with each page. */
    static final class LastHashed {

        private record Entry(Container source, Container hashed) {}

        private volatile SoftReference<@Nullable Entry> entry = new SoftReference<>(null);
    }

    public VisibleChildren(Container source, Container empty, ChildField field, SetState state) {
        super(empty);
        this.source = source;
        this.empty = empty;
        this.field = field;
        this.state = state;
    }

    private @Nullable Node visible(Key key, @Nullable Node child) {
        return child == null ? null : VisibleNodes.of(child, field, state.below(key));
    }

    @Override
    public @Nullable Node get(Key key) {
        return state.below(key).isNone() ? null : visible(key, source.get(key));
    }

    @Override
    public Iterator<MapEntry<Node>> entries(@Nullable Key after) {
        NavigableSet<Key> keys = state.onlyKeys();
        return keys == null ? visible(source.entries(after)) : named(after == null ? keys : keys.tailSet(after, false));
    }

    @Override
    public Iterator<MapEntry<Node>> entriesFrom(Key first) {
        NavigableSet<Key> keys = state.onlyKeys();
        return keys == null ? visible(source.entriesFrom(first)) : named(keys.tailSet(first, true));
    }

    private Iterator<MapEntry<Node>> visible(Iterator<MapEntry<Node>> all) {
        return new MappedIterator<>(all, entry -> entry(entry.key(), visible(entry.key(), entry.value())));
    }

    private Iterator<MapEntry<Node>> named(NavigableSet<Key> keys) {
        return new MappedIterator<>(keys.iterator(), key -> entry(key, get(key)));
    }

    private static @Nullable MapEntry<Node> entry(Key key, @Nullable Node child) {
        return child == null ? null : new MapEntry<>(key, child);
    }

    /** Returns the children that may differ from those of another state. Named keys are looked up if the differences are more. */
    Iterator<Difference<Node>> differencesTo(VisibleChildren to) {
        Iterator<Difference<Node>> all = differences(source, to.source);
        NavigableSet<Key> keys = state.onlyKeys();
        if (keys != null) {
            List<Difference<Node>> first = new ArrayList<>();
            while (first.size() < keys.size() && all.hasNext()) {
                first.add(all.next());
            }
            if (all.hasNext()) {
                return new MappedIterator<>(keys.iterator(), key -> difference(key, get(key), to.get(key)));
            }
            all = first.iterator();
        }
        return new MappedIterator<>(
                all,
                each -> difference(each.key(), visible(each.key(), each.left()), to.visible(each.key(), each.right())));
    }

    private static @Nullable Difference<Node> difference(Key key, @Nullable Node from, @Nullable Node to) {
        return from == to ? null : new Difference<>(key, from, to);
    }

    @Override
    public long size() {
        Container hashed = hashedBefore();
        if (hashed != null) {
            return hashed.size();
        }
        long size = 0;
        for (Iterator<MapEntry<Node>> all = entries(null); all.hasNext(); all.next()) {
            size++;
        }
        return size;
    }

    @Override
    public boolean isEmpty() {
        return !entries(null).hasNext();
    }

    /** Returns an ordinary container with the visible children. The cost follows their number. */
    @Override
    public Container hash() {
        Container hashed = hashedBefore();
        if (hashed == null) {
            EditOwner owner = new EditOwner();
            hashed = empty;
            for (Iterator<MapEntry<Node>> all = entries(null); all.hasNext(); ) {
                MapEntry<Node> child = all.next();
                hashed = hashed.insert(child.key(), child.value(), owner);
            }
            hashed = hashed.hash();
            state.lastHashed.entry = new SoftReference<>(new LastHashed.Entry(source, hashed));
        }
        return hashed;
    }

    private @Nullable Container hashedBefore() {
        LastHashed.Entry last = state.lastHashed.entry.get();
        return last != null && last.source.isHashedAs(source) ? last.hashed : null;
    }

    @Override
    public ProllyMap<Node> stored() {
        return hash().stored();
    }

    @Override
    public Container edited(Key key, @Nullable Node child, long growth, @Nullable EditOwner owner) {
        return hash().edited(key, child, growth, owner);
    }
}
