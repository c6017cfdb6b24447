package io.revtree.server.transport;

import io.revtree.ConfigException;
import io.revtree.Reference;
import io.revtree.service.TreeState;
import io.revtree.service.request.Write;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Sum of the sizes of the nodes at the paths that a request edits. Used by one thread. */
public final class EditedNodes implements Consumer<String> {

    /** The cost up to which a closer estimate of a body is not worth a scan with the schema. */
    public static final long ROUGH_BYTES_MAX = 1 << 20;

    /** An edit copies the fields of its node, and prints them as they were and as they are. */
    public static final int PER_EDITED_BYTE = 24;

    /** A JSON patch turns all fields of its node into JSON elements, and reads them again. */
    public static final int PER_PATCHED_BYTE = 64;

    /** The size that a referrer counts besides its fields, since no part of the body pays for its edit. */
    private static final int REFERRER_BYTES = 64;

    /** Held while a node is parsed for its size, since no memory is reserved for that yet. */
    private static final Object PARSING = new Object();

    private final TreeState state;
    private final Set<String> referrers = new HashSet<>();
    private int count;
    private int referenceCount;
    private long bytes;

    public EditedNodes(TreeState state) {
        this.state = state;
    }

    @Override
    public void accept(String path) {
        if (++count <= Write.EDITS_MAX) { // a commit with more is refused
            bytes += size(path);
        }
    }

    /** Adds the nodes that refer to a moved one. */
    public void addReferrers(String moved) {
        try {
            if (count <= Write.EDITS_MAX && !hasManyReferences()) {
                state.referencesTo(moved, Write.EDITS_MAX + 1 - referenceCount, this::addReferrer);
            }
        } catch (ConfigException | IllegalArgumentException e) {
            // The path is malformed, which the edit itself finds out.
        }
    }

    private void addReferrer(Reference reference) {
        referenceCount++;
        if (referrers.add(reference.path())) {
            bytes += REFERRER_BYTES + size(reference.path());
        }
    }

    /** Returns whether there are more references than are worth reading. Such a request is worked on alone. */
    private boolean hasManyReferences() {
        return referenceCount > Write.EDITS_MAX;
    }

    private int size(String path) {
        try {
            if (state.exists(path)) { // reads the store, which others need not wait for
                synchronized (PARSING) {
                    return state.get(path, 0).getSerializedSize();
                }
            }
        } catch (ConfigException | IllegalArgumentException e) {
            // The path names a container or is malformed, which the edit itself finds out.
        }
        return 0;
    }

    /**
     * Returns the cost of a request with these nodes. A client cannot make them smaller, so at worst its request is worked
     * on alone.
     */
    public long addedTo(long bodyCost, int perByte, long workBytesMax) {
        return hasManyReferences() ? workBytesMax : Math.min(bodyCost + bytes * perByte, workBytesMax);
    }
}
