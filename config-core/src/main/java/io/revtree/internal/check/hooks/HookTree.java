package io.revtree.internal.check.hooks;

import io.revtree.internal.util.collection.PersistentSortedMap;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tree of hooks by the nodes at which they were registered: the hooks of one node, and one tree for each segment
 * below. Immutable.
 */
final class HookTree<H> {

    private static final HookTree<Object> EMPTY = new HookTree<>(List.of(), PersistentSortedMap.empty(name -> 0));

    private final List<H> here;
    private final PersistentSortedMap<String, HookTree<H>> below;

    private HookTree(List<H> here, PersistentSortedMap<String, HookTree<H>> below) {
        this.here = here;
        this.below = below;
    }

    @SuppressWarnings("unchecked") // the empty tree holds no hooks
    static <H> HookTree<H> empty() {
        return (HookTree<H>) EMPTY;
    }

    boolean isEmpty() {
        return here.isEmpty() && below.isEmpty();
    }

    /** Returns the hooks at this node, in the order of registration. */
    List<H> here() {
        return here;
    }

    /** Returns whether there are hooks below this node. */
    boolean hasBelow() {
        return !below.isEmpty();
    }

    /** Returns the hooks at and below the child with this segment; null if there are none. */
    @Nullable
    HookTree<H> below(String segment) {
        return below.get(segment);
    }

    /** Returns this tree with one more hook at the node that the segments lead to. */
    HookTree<H> with(List<String> segments, H hook) {
        if (segments.isEmpty()) {
            List<H> more = new ArrayList<>(here);
            more.add(hook);
            return new HookTree<>(List.copyOf(more), below);
        }
        String first = segments.get(0);
        HookTree<H> child = below.get(first);
        HookTree<H> next = child == null ? empty() : child;
        return new HookTree<>(here, below.put(first, next.with(segments.subList(1, segments.size()), hook)));
    }

    /** Returns this tree without a hook; the same tree if it does not have the hook. */
    @SuppressWarnings("ReferenceEquality") // an equal hook is another registration
    HookTree<H> without(List<String> segments, H hook) {
        if (segments.isEmpty()) {
            return new HookTree<>(here.stream().filter(other -> other != hook).toList(), below);
        }
        String first = segments.get(0);
        HookTree<H> child = below.get(first);
        if (child == null) {
            return this;
        }
        HookTree<H> rest = child.without(segments.subList(1, segments.size()), hook);
        return new HookTree<>(here, rest.isEmpty() ? below.without(first) : below.put(first, rest));
    }
}
