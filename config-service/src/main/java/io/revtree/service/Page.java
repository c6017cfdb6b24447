package io.revtree.service;

import com.google.protobuf.Message;
import io.revtree.ContentionException;
import io.revtree.FoundNode;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first items of a sequence.
 *
 * @param items the items
 * @param next the item that follows them; null on the last page
 */
public record Page<T>(List<T> items, @Nullable T next) {

    /** Reads one page from a stream, and closes it. */
    public static <T> Page<T> of(Stream<T> all, int limit) {
        try (all) {
            List<T> items = all.limit(limit + 1L).toList();
            return items.size() > limit
                    ? new Page<>(items.subList(0, limit), items.get(limit))
                    : new Page<>(items, null);
        }
    }

    /** Reads one page of nodes as {@link #of} does, which ends early if it has no {@link Room} for more. */
    public static Page<FoundNode> ofNodes(Stream<FoundNode> all, int limit) {
        try (all) {
            Iterator<FoundNode> nodes = all.iterator();
            List<FoundNode> items = new ArrayList<>();
            Room room = new Room();
            while (items.size() < limit && !room.isFull() && nodes.hasNext()) {
                FoundNode node = nodes.next();
                items.add(node);
                room.add(node.message());
            }
            return new Page<>(items, nodes.hasNext() ? nodes.next() : null);
        }
    }

    /** Reads one page of the targets of a reconciler. */
    public static Page<TargetStatus> ofTargets(Reconcilers reconcilers, String name, TargetQuery query) {
        TargetQuery more = new TargetQuery(query.below(), query.isPendingOnly(), query.after(), query.limit() + 1);
        return of(reconcilers.targets(name, more).stream(), query.limit());
    }

    /** Returns the first items of a list, without reading them. */
    public static <T> List<T> first(List<T> all, int max) {
        return all.subList(0, Math.min(all.size(), max));
    }

    /** The memory for the nodes of one page. Not thread-safe. */
    public static final class Room {

        private static final long BYTES_MAX = 32 << 20;

        private long bytes;

        /** Creates an empty room. */
        public Room() {}

        /** Counts a node of the page, with its copies in an answer. */
        public void add(Message node) {
            bytes += WorkMemory.ofMessage(node.getSerializedSize()) + 2L * node.getSerializedSize();
        }

        /** Returns whether the page must end, because it is large or the server is short of memory. */
        public boolean isFull() {
            try {
                WorkMemory.need(bytes);
                return bytes > BYTES_MAX;
            } catch (LimitExceededException | ContentionException e) {
                return true;
            }
        }
    }

    /** Returns whether no more items follow. */
    public boolean isLast() {
        return next == null;
    }

    /** Returns the item after which the next page begins. */
    public T last() {
        return items.get(items.size() - 1);
    }
}
