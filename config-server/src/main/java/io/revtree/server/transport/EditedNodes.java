package io.revtree.server.transport;

import io.revtree.ConfigException;
import io.revtree.service.TreeState;
import io.revtree.service.request.Write;
import java.util.function.Consumer;

/** Sum of the sizes of the nodes at the paths that a request edits. Used by one thread. */
public final class EditedNodes implements Consumer<String> {

    /** The cost up to which a closer estimate of a body is not worth a scan with the schema. */
    public static final long ROUGH_BYTES_MAX = 1 << 20;

    /** An edit copies the fields of its node, and prints them as they were and as they are. */
    public static final int PER_EDITED_BYTE = 24;

    /** A JSON patch turns all fields of its node into JSON elements, and reads them again. */
    public static final int PER_PATCHED_BYTE = 64;

    /** Held while a node is parsed for its size, since no memory is reserved for that yet. */
    private static final Object PARSING = new Object();

    private final TreeState state;
    private int count;
    private long bytes;

    public EditedNodes(TreeState state) {
        this.state = state;
    }

    @Override
    public void accept(String path) {
        if (++count > Write.EDITS_MAX) { // such a commit is refused
            return;
        }
        try {
            if (state.exists(path)) { // reads the store, which others need not wait for
                synchronized (PARSING) {
                    bytes += state.get(path, 0).getSerializedSize();
                }
            }
        } catch (ConfigException | IllegalArgumentException e) {
            // The path names a container or is malformed, which the edit itself finds out.
        }
    }

    /**
     * Returns the cost of a request with these nodes. A client cannot make them smaller, so at worst its request is worked
     * on alone.
     */
    public long addedTo(long bodyCost, int perByte, long workBytesMax) {
        return Math.min(bodyCost + bytes * perByte, workBytesMax);
    }
}
