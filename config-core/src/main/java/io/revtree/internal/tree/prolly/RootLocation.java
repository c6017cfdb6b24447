package io.revtree.internal.tree.prolly;

import io.revtree.store.BlobId;
import java.util.List;

/** Location of the root chunk of a non-empty map: inside its node, or in an object of its own. */
public sealed interface RootLocation {

    /** Greatest size of a root chunk inside its node, including its links. */
    int INSIDE_BYTES_MAX = 256;

    /** The root chunk is stored inside the node, and its links are among those of the node. */
    final class Inside implements RootLocation {

        private final byte[] body;
        private final List<BlobId> links;

        Inside(byte[] body, List<BlobId> links) {
            this.body = body;
            this.links = links;
        }

        /** Returns the chunk's body; callers must not change it. */
        public byte[] body() {
            return body;
        }

        /** Returns the chunk's links, in order. */
        public List<BlobId> links() {
            return links;
        }
    }

    /**
     * The root chunk is an object of its own.
     *
     * @param id the chunk's id
     */
    record Linked(BlobId id) implements RootLocation {}
}
