package io.revtree.internal.workflow.reconciler.stored;

import com.google.protobuf.Message;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A stored table as a map of decoded values, for one transaction. Its edits stay in memory until {@link #writeTo}, which is called once. A lookup
 * decodes one row, and the first listing decodes all. Only reads are thread-safe.
 *
 * <p>A row may <em>imply</em> another value than it spells. For example, the row of a waiting target implies a member of the open wave if
 * another table says that the target is admitted. Such a row need not be written when the target enters the wave.
 */
final class TableMap<K, V, M extends Message> extends AbstractMap<K, V> {

    /** The translation between entries and rows. */
    record Codec<K, V, M>(
            Function<K, String> rowKey, Function<M, K> key, Function<M, V> decode, BiFunction<K, V, M> encode) {}

    /** The present value of a key, and the one that its row spells. Either may be missing. */
    private static final class Cell<V> {
        @Nullable
        V stored;

        @Nullable
        V value;

        boolean isEdited;
    }

    private final SideTable<M> table;
    private final Codec<K, V, M> codec;
    private final UnaryOperator<V> implied;
    private final BiConsumer<@Nullable V, V> onPut;
    private final List<K> edited = new ArrayList<>();
    private Map<K, Cell<V>> cells = new LinkedHashMap<>();
    private boolean isLoaded;

    /**
     * @param implied returns the value that a row stands for in the unedited tree
     * @param onPut gets the old and the new value
     */
    TableMap(SideTable<M> table, Codec<K, V, M> codec, UnaryOperator<V> implied, BiConsumer<@Nullable V, V> onPut) {
        this.table = table;
        this.codec = codec;
        this.implied = implied;
        this.onPut = onPut;
        this.isLoaded = table.size() == 0;
    }

    /** Takes the decoded entries of the map that has written this table. That map must not be used afterwards. */
    void takeDecoded(TableMap<K, V, M> writer) {
        if (writer.isLoaded && !isLoaded) {
            cells = writer.cells;
            isLoaded = true;
        }
    }

    private synchronized @Nullable Cell<V> cell(K key) {
        Cell<V> cell = cells.get(key);
        M row = cell != null || isLoaded ? null : table.get(codec.rowKey.apply(key));
        return row == null ? cell : cells.computeIfAbsent(key, absent -> decode(row));
    }

    private Cell<V> decode(M row) {
        Cell<V> cell = new Cell<>();
        cell.stored = codec.decode.apply(row);
        cell.value = implied.apply(cell.stored);
        return cell;
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable V get(Object key) {
        Cell<V> cell = cell((K) key);
        return cell == null ? null : cell.value;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public @Nullable V put(K key, V value) {
        V old = set(key, value);
        onPut.accept(old, value);
        return old;
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable V remove(Object key) {
        return containsKey(key) ? set((K) key, null) : null;
    }

    private @Nullable V set(K key, @Nullable V value) {
        Cell<V> cell = cell(key);
        if (cell == null) {
            cell = new Cell<>();
            cells.put(key, cell);
        }
        V old = cell.value;
        cell.value = value;
        if (!cell.isEdited && !Objects.equals(old, value)) {
            cell.isEdited = true;
            edited.add(key);
        }
        return old;
    }

    /** Returns the cells in the order of the table, and then the new ones. */
    private synchronized Map<K, Cell<V>> loaded() {
        if (!isLoaded) {
            Map<K, Cell<V>> all = new LinkedHashMap<>();
            table.all().forEach(row -> all.put(codec.key.apply(row), decode(row)));
            all.putAll(cells);
            cells = all;
            isLoaded = true;
        }
        return cells;
    }

    /** Returns a copy. */
    @Override
    public List<V> values() {
        List<V> values = new ArrayList<>(loaded().size());
        for (Cell<V> cell : loaded().values()) {
            if (cell.value != null) {
                values.add(cell.value);
            }
        }
        return values;
    }

    /** Returns a copy. */
    @Override
    public Set<Entry<K, V>> entrySet() {
        Map<K, V> entries = new LinkedHashMap<>();
        loaded().forEach((key, cell) -> {
            if (cell.value != null) {
                entries.put(key, cell.value);
            }
        });
        return entries.entrySet();
    }

    boolean isEdited() {
        return !edited.isEmpty();
    }

    /** Returns the tree of the side branch with the edits. A row is not written if it already implies its new value in that tree. */
    Tree writeTo(Tree tree, UnaryOperator<V> impliedNow) {
        if (isEdited() && isLoaded && cells.values().stream().allMatch(cell -> cell.value == null)) {
            table.clear();
            cells = new LinkedHashMap<>();
            return table.writeTo(tree);
        }
        for (K key : edited) {
            Cell<V> cell = Objects.requireNonNull(cells.get(key));
            cell.isEdited = false;
            if (cell.value == null) {
                table.putUnchecked(codec.rowKey.apply(key), null);
                cells.remove(key);
            } else if (cell.stored == null || !impliedNow.apply(cell.stored).equals(cell.value)) {
                table.putUnchecked(codec.rowKey.apply(key), codec.encode.apply(key, cell.value));
                cell.stored = cell.value;
            }
        }
        return table.writeTo(tree);
    }

    Tree writeTo(Tree tree) {
        return writeTo(tree, UnaryOperator.identity());
    }
}
