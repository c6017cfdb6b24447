package io.revtree.internal.proto.value;

import static io.revtree.internal.util.align.CommonSubsequence.NONE;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Numbered leaves of a node, which can be followed into older versions of it while elements shift and move. The set is a trie of
 * member names and positions. Not thread-safe.
 */
public final class LeafSet {

    private final Map<Object, LeafSet> parts = new HashMap<>();

    /** The number of the leaf at this very place, or {@code NONE}. */
    private int number = NONE;

    private LeafSet() {}

    /** Returns the set of some leaves of one node, numbered by their positions in the list. */
    public static LeafSet of(List<NestedValue> leaves) {
        LeafSet all = new LeafSet();
        for (int i = 0; i < leaves.size(); i++) {
            all.placeOf(leaves.get(i)).number = i;
        }
        return all;
    }

    private LeafSet placeOf(NestedValue value) {
        NestedValue above = value.above();
        return above == null ? this : placeOf(above).parts.computeIfAbsent(value.key(), absent -> new LeafSet());
    }

    /** Returns whether no leaf is left. */
    public boolean isEmpty() {
        return number == NONE && parts.isEmpty();
    }

    /** Passes the number of each leaf to an action. */
    public void forEach(IntConsumer action) {
        if (number != NONE) {
            action.accept(number);
        }
        parts.values().forEach(part -> part.forEach(action));
    }

    /**
     * Removes the leaves that an older version has with the same values.
     *
     * @param now the version that this set is of
     * @return the removed leaves, at their places in the older version
     */
    public LeafSet takeSame(NestedValue before, NestedValue now) {
        LeafSet same = new LeafSet();
        if (number != NONE) {
            if (before.content().equals(now.content())) {
                same.number = number;
                number = NONE;
            }
            return same;
        }
        Parts old = before.structure();
        Parts present = now.structure();
        if (old == null || present == null || !old.form().equals(present.form())) {
            return same;
        }
        if (old instanceof ListElements oldList && present instanceof ListElements list) {
            ElementAlignment alignment = ElementAlignment.of(oldList, list);
            for (NestedValue element : list.all()) {
                int from = alignment.oldPosition(element.position());
                if (from != NONE) {
                    move(old.all().get(from), element, alignment.isKnownEqual(from), same);
                }
            }
        } else {
            Map<Object, NestedValue> members = new HashMap<>();
            old.all().forEach(member -> members.put(member.key(), member));
            for (NestedValue member : present.all()) {
                NestedValue earlier = members.get(member.key());
                if (earlier != null) {
                    move(earlier, member, false, same);
                }
            }
        }
        return same;
    }

    /** Moves the unchanged leaves of one part into another set. */
    private void move(NestedValue before, NestedValue now, boolean isEqual, LeafSet same) {
        LeafSet part = parts.get(now.key());
        if (part == null) {
            return;
        }
        LeafSet taken = isEqual ? part : part.takeSame(before, now);
        if (isEqual || part.isEmpty()) {
            parts.remove(now.key());
        }
        if (!taken.isEmpty()) {
            same.parts.put(before.key(), taken);
        }
    }
}
