package io.revtree.internal.workflow.rollout;

import com.google.protobuf.Message;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A table as a map of decoded values, whose edits stay in memory until {@link #writeTo}. Only the first listing reads the whole table. A map
 * that is not edited any more is thread-safe.
 */
final class TableMap<K, V, M extends Message> extends AbstractMap<K, V> {

    /** The translation between entries and rows. */
    record Codec<K, V, M>(
            Function<K, String> rowKey, Function<M, K> key, Function<M, V> decode, BiFunction<K, V, M> encode) {}

    private final SideTable<M> table;
    private final Codec<K, V, M> codec;
    private final Set<K> edited = new LinkedHashSet<>();
    private Set<K> untaken = new LinkedHashSet<>();
    private Map<K, V> known = new LinkedHashMap<>();
    private boolean isLoaded;

    TableMap(SideTable<M> table, Codec<K, V, M> codec) {
        this.table = table;
        this.codec = codec;
    }

    @Override
    @SuppressWarnings("unchecked")
    public synchronized @Nullable V get(Object key) {
        V value = known.get(key);
        M row = value != null || isLoaded || edited.contains(key) ? null : table.get(codec.rowKey.apply((K) key));
        return row == null ? value : known.computeIfAbsent((K) key, absent -> codec.decode.apply(row));
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public @Nullable V put(K key, V value) {
        V old = get(key);
        if (!value.equals(old)) {
            known.put(key, value);
            noteEdit(key);
        }
        return old;
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable V remove(Object key) {
        if (containsKey(key)) {
            noteEdit((K) key);
        }
        return known.remove(key);
    }

    private void noteEdit(K key) {
        edited.add(key);
        untaken.add(key);
    }

    /** Returns the stored entries in their order, and then the new ones. */
    @Override
    public synchronized Set<Entry<K, V>> entrySet() {
        if (!isLoaded) {
            Map<K, V> all = new LinkedHashMap<>();
            table.all().forEach(row -> {
                K key = codec.key.apply(row);
                V value = known.get(key);
                if (value != null || !edited.contains(key)) {
                    all.put(key, value != null ? value : codec.decode.apply(row));
                }
            });
            all.putAll(known);
            known = all;
            isLoaded = true;
        }
        return known.entrySet();
    }

    /** Returns the keys that were edited since the last call. */
    Set<K> takeEdited() {
        Set<K> taken = untaken;
        untaken = new LinkedHashSet<>();
        return taken;
    }

    boolean isEdited() {
        return !edited.isEmpty();
    }

    /** Returns a side tree with the edits, except for the values that their stored rows imply. */
    Tree writeTo(Tree tree, BiPredicate<M, V> implies) {
        if (isLoaded && known.isEmpty() && isEdited()) {
            table.clear();
        }
        for (K key : edited) {
            V value = known.get(key);
            String at = codec.rowKey.apply(key);
            M stored = table.get(at);
            if (value == null || stored == null || !implies.test(stored, value)) {
                table.putUnchecked(at, value == null ? null : codec.encode.apply(key, value));
            }
        }
        return table.writeTo(tree);
    }

    Tree writeTo(Tree tree) {
        return writeTo(tree, (row, value) -> false);
    }
}
