package io.revtree.internal.tree.path;

import io.revtree.internal.tree.node.Container;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The place that a removed element has left in a container without keys, which moves as its neighbours come and go. */
final class ListGap {

    private ListGap() {}

    /**
     * Returns the position of the gap in the last state.
     *
     * @param states the states of the container, beginning with the last one that has the element
     * @param position the position of the element in that state
     */
    static int follow(List<Container> states, int position) {
        List<BlobId> now = ids(states.get(0));
        Set<BlobId> predecessors = new HashSet<>(now.subList(0, position));
        now.subList(position, now.size()).forEach(predecessors::remove);
        int gap = position;
        for (Container state : states.subList(1, states.size())) {
            List<BlobId> next = ids(state);
            gap = moved(gap, now, next);
            now = next;
        }
        while (gap < now.size() && predecessors.contains(now.get(gap))) { // they were restored into the same gap
            gap++;
        }
        return gap;
    }

    private static int moved(int gap, List<BlobId> before, List<BlobId> after) {
        if (before.size() == after.size()) {
            return gap;
        }
        // The gap lies behind those of the elements before it that are still there.
        Map<BlobId, Integer> left = new HashMap<>();
        before.subList(0, gap).forEach(element -> left.merge(element, 1, Integer::sum));
        int at = 0;
        for (int i = 0; i < after.size(); i++) {
            if (left.merge(after.get(i), -1, Integer::sum) >= 0) {
                at = i + 1;
            }
        }
        return at;
    }

    private static List<BlobId> ids(Container container) {
        List<BlobId> ids = new ArrayList<>();
        container.entries(null).forEachRemaining(entry -> ids.add(entry.value().id()));
        return ids;
    }
}
