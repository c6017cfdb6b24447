package io.revtree.internal.history.index;

import io.revtree.store.BlobId;
import java.util.HexFormat;

/**
 * Name of a span. The id of a commit settles all its ancestors, so a span is true for ever, on every branch that has that commit.
 *
 * @param size the number of commits
 * @param sequence the sequence of the newest one
 * @param commit the id of the newest one
 */
record SpanName(long size, long sequence, BlobId commit) implements IndexSearch.Item {

    /** Returns the key of the span in the index. Spans of one size are neighbours, and new ones come last. */
    String key() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits((int) size) + "-" + hex.toHexDigits(sequence) + "-" + commit;
    }

    /** Returns the id of the commit in a key. */
    static BlobId commitOf(String key) {
        return BlobId.parse(key.substring(key.lastIndexOf('-') + 1));
    }
}
