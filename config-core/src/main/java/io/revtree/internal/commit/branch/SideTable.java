package io.revtree.internal.commit.branch;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.tree.walk.LazyStreams;
import io.revtree.internal.util.collection.EditOwner;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One keyed container below the root of a side branch, as a sorted map of records with edits in memory. Only reads are thread-safe. */
public final class SideTable<M extends Message> {

    private final Tree tree;
    private final ChildField field;
    private final Class<M> type;
    private final Node empty;
    private final Container stored;

    private Container rows;

    /** Lets a series of edits work in place; null once the rows have been shown to anybody. */
    private @Nullable EditOwner owner;

    public SideTable(Tree tree, int fieldNumber, Class<M> type) {
        this.tree = tree;
        this.field = Objects.requireNonNull(tree.root().type().child(fieldNumber));
        this.type = type;
        this.empty = tree.context().unset(field.type());
        this.stored = tree.root().containerOrEmpty(field);
        this.rows = stored;
    }

    public static Key key(String text) {
        return Key.of(text.getBytes(StandardCharsets.UTF_8));
    }

    public long size() {
        return rows.size();
    }

    public @Nullable M get(String key) {
        return row(rows.get(key(key)));
    }

    /** Returns the record that has the key of another one; null if there is none. */
    public @Nullable M find(M like) {
        return row(rows.get(keyOf(like)));
    }

    public SideTable<M> put(M row) {
        ConfigPath path = ConfigPath.ROOT.field(field.name()).with(field.key().format(keyOf(row)));
        rows = writeTo(tree).put(path, row, false).root().containerOrEmpty(field);
        return this;
    }

    /** Removes a record that the table has. */
    public SideTable<M> remove(M row) {
        rows = rows.remove(keyOf(row), null);
        return this;
    }

    /**
     * Sets a record of any size; null removes it. Its key field must have the given key. Its bytes are stored as they are, so its type
     * must have no map.
     */
    public void putUnchecked(String key, @Nullable M row) {
        Key at = key(key);
        Node old = rows.get(at);
        owner = owner == null ? new EditOwner() : owner;
        if (row == null) {
            rows = old == null ? rows : rows.remove(at, owner);
            return;
        }
        Node node = empty.withOwn(row.toByteArray());
        if (old == null) {
            rows = rows.insert(at, node, owner);
        } else if (!old.ownEquals(node)) {
            rows = rows.replace(at, node, owner);
        }
    }

    public void clear() {
        rows = tree.emptied().root().containerOrEmpty(field);
    }

    /** Returns all records by key. Later edits do not show in this lazy stream. */
    public Stream<M> all() {
        return rows(LazyStreams.of(shown().entries(null)));
    }

    /** Returns the records whose keys begin with a prefix and are greater than a text, as {@link #all} does. */
    public Stream<M> range(String prefix, String after) {
        Key first = key(prefix);
        Key last = key(after);
        if (last.compareTo(first) >= 0) {
            return within(first, last);
        }
        return Stream.concat(Stream.ofNullable(get(prefix)), within(first, first));
    }

    private Stream<M> within(Key prefix, Key after) {
        return rows(LazyStreams.of(shown().entries(after))
                .takeWhile(row -> row.key().startsWith(prefix)));
    }

    /** Returns the first record whose key begins with a prefix and is greater than a text; null if there is none. */
    public @Nullable M first(String prefix, String after) {
        Key first = key(prefix);
        Iterator<MapEntry<Node>> following = rows.entries(key(after));
        MapEntry<Node> row = following.hasNext() ? following.next() : null;
        return row != null && row.key().startsWith(first) ? row(row.value()) : null;
    }

    /** Passes on the records that differ from those of an earlier table, as the old one and the new one. */
    public void changesSince(@Nullable SideTable<M> earlier, BiConsumer<@Nullable M, @Nullable M> changes) {
        Iterator<Difference<Node>> differences = Container.differences(earlier == null ? null : earlier.rows, rows);
        differences.forEachRemaining(each -> changes.accept(row(each.left()), row(each.right())));
    }

    public boolean isEdited() {
        return rows != stored;
    }

    public Tree writeTo(Tree other) {
        return isEdited() ? other.withRoot(other.root().with(field, shown())) : other;
    }

    private Container shown() {
        owner = null;
        return rows;
    }

    private Key keyOf(M row) {
        return field.key().keyOf(row.toByteArray(), field.name());
    }

    private Stream<M> rows(Stream<MapEntry<Node>> entries) {
        return entries.map(row -> type.cast(row.value().message()));
    }

    private @Nullable M row(@Nullable Node node) {
        return node == null ? null : type.cast(node.message());
    }
}
