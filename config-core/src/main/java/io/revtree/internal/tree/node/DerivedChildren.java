package io.revtree.internal.tree.node;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.tree.prolly.ProllyMap;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.collection.MappedIterator;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** The view of a container whose children get other content while they are read. Their keys stay. Immutable. */
public final class DerivedChildren extends Container {

    /** The function from the stored children of one container to those of its view. */
    public interface Derivation {

        Node of(Key key, Node child);

        /** Returns the keys at which an earlier derivation may make something else of an equal child; null for all. */
        @Nullable
        SortedSet<Key> differingFrom(Derivation earlier);
    }

    private final Container source;
    private final Derivation derivation;

    /** @param empty the empty container of the same field */
    public DerivedChildren(Container source, Container empty, Derivation derivation) {
        super(empty);
        this.source = source;
        this.derivation = derivation;
    }

    @Override
    public @Nullable Node get(Key key) {
        return derived(this, key, source.get(key));
    }

    private static @Nullable Node derived(Container container, Key key, @Nullable Node child) {
        return child != null && container instanceof DerivedChildren view ? view.derivation.of(key, child) : child;
    }

    @Override
    public Iterator<MapEntry<Node>> entries(@Nullable Key after) {
        return new MappedIterator<>(source.entries(after), this::entry);
    }

    @Override
    public Iterator<MapEntry<Node>> entriesFrom(Key first) {
        return new MappedIterator<>(source.entriesFrom(first), this::entry);
    }

    private MapEntry<Node> entry(MapEntry<Node> stored) {
        return new MapEntry<>(stored.key(), derivation.of(stored.key(), stored.value()));
    }

    @Override
    public long size() {
        return source.size();
    }

    @Override
    public boolean isEmpty() {
        return source.isEmpty();
    }

    /** Returns an ordinary container with all derived children, in memory. */
    @Override
    public Container hash() {
        EditOwner owner = new EditOwner();
        WorkMemory.Tally memory = new WorkMemory.Tally();
        Container all = source;
        for (Iterator<MapEntry<Node>> children = entries(null); children.hasNext(); ) {
            MapEntry<Node> child = children.next();
            memory.add(child.value().heapBytes());
            all = all.replace(child.key(), child.value(), owner);
        }
        return all.hash();
    }

    @Override
    public ProllyMap<Node> stored() {
        return hash().stored();
    }

    @Override
    public Container edited(Key key, @Nullable Node child, long growth, @Nullable EditOwner owner) {
        return hash().edited(key, child, growth, owner);
    }

    /** Returns the children that may differ between two containers, of which at least one is derived. */
    static Iterator<Difference<Node>> between(Container from, Container to) {
        Container later = sourceOf(to);
        SortedSet<Key> keys = from instanceof DerivedChildren before && to instanceof DerivedChildren after
                ? after.derivation.differingFrom(before.derivation)
                : null;
        Iterator<Difference<Node>> kept = keys == null
                ? new MappedIterator<>(later.entries(null), child -> unchanged(child.key(), child.value()))
                : new MappedIterator<>(keys.iterator(), key -> unchanged(key, later.get(key)));
        return new MappedIterator<>(
                new Union(differences(sourceOf(from), later), kept),
                each -> new Difference<>(
                        each.key(), derived(from, each.key(), each.left()), derived(to, each.key(), each.right())));
    }

    private static Container sourceOf(Container container) {
        return container instanceof DerivedChildren view ? view.source : container;
    }

    private static @Nullable Difference<Node> unchanged(Key key, @Nullable Node child) {
        return child == null ? null : new Difference<>(key, child, child);
    }

    /** Two series in the order of their keys. The first one counts where both have a key. */
    private static final class Union implements Iterator<Difference<Node>> {
        private final Iterator<Difference<Node>> firsts;
        private final Iterator<Difference<Node>> seconds;
        private @Nullable Difference<Node> first;
        private @Nullable Difference<Node> second;

        Union(Iterator<Difference<Node>> firsts, Iterator<Difference<Node>> seconds) {
            this.firsts = firsts;
            this.seconds = seconds;
        }

        @Override
        public boolean hasNext() {
            first = first == null && firsts.hasNext() ? firsts.next() : first;
            second = second == null && seconds.hasNext() ? seconds.next() : second;
            return first != null || second != null;
        }

        @Override
        public Difference<Node> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            int order = first == null ? 1 : second == null ? -1 : first.key().compareTo(second.key());
            Difference<Node> next = Objects.requireNonNull(order <= 0 ? first : second);
            first = order <= 0 ? null : first;
            second = order >= 0 ? null : second;
            return next;
        }
    }
}
