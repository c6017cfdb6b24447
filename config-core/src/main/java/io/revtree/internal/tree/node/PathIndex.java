package io.revtree.internal.tree.node;

import com.google.protobuf.Message;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * An index from paths to the messages that were read at them, for one hashed state of a tree. Programs read their
 * configuration far more often than they change it, and a look-up here replaces parsing the path and walking the chunks.
 * Thread-safe.
 *
 * <p>A hashed state never changes, so no entry is ever wrong. Another state takes the index over, empty, after
 * {@value #READS_BEFORE_TAKEOVER} reads. States that are read less often, such as those of a busy branch, are only counted. A
 * full index takes no more entries.
 */
public final class PathIndex {

    static final int READS_BEFORE_TAKEOVER = 200;

    /** Bytes of heap for an entry and for the objects of its path and message, without their contents. */
    private static final int ENTRY_BYTES = 160;

    /** A parsed message takes about this many times the bytes of its encoding. */
    private static final int PARSED_FACTOR = 3;

    private final long bytesMax;
    private volatile State indexed = new State(null);
    private volatile State candidate = indexed;

    /** A state, known by its root node, which the index does not keep in memory. */
    private static final class State extends WeakReference<@Nullable Node> {

        final Map<String, Message> messages = new ConcurrentHashMap<>();
        final AtomicLong bytes = new AtomicLong();

        /** Reads so far as the candidate. Races only delay the takeover. */
        int reads;

        State(@Nullable Node root) {
            super(root);
        }
    }

    /**
     * Creates an empty index.
     *
     * @param bytesMax the most bytes of heap; 0 switches the index off
     */
    PathIndex(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns roughly how many bytes of heap the index holds. */
    public long bytes() {
        return indexed.bytes.get();
    }

    /** Returns the message at a path of a state, or null if the index does not have it. */
    public @Nullable Message get(Node root, String path) {
        State state = indexed;
        return state.refersTo(root) ? state.messages.get(path) : null;
    }

    /** Notes that a node was read at a path of a state. */
    public void wasRead(Node root, String path, Node node) {
        State state = indexed;
        if (state.refersTo(root)) {
            long bytes = ENTRY_BYTES + path.length() + (long) PARSED_FACTOR * node.ownBytes();
            if (state.bytes.get() + bytes <= bytesMax && state.messages.putIfAbsent(path, node.message()) == null) {
                state.bytes.addAndGet(bytes);
            }
        } else if (root.isHashed()) { // a transaction changes unhashed nodes in place
            count(root);
        }
    }

    private void count(Node root) {
        State state = candidate;
        if (!state.refersTo(root)) {
            candidate = new State(root);
        } else if (++state.reads >= READS_BEFORE_TAKEOVER) {
            indexed = state;
        }
    }
}
