package io.revtree.internal.upkeep.verify;

import io.revtree.ConfigPath;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import org.jspecify.annotations.Nullable;

/**
 * Position in the tree, as a chain of steps from the root. Its path is only written out when a fault is reported.
 * Immutable.
 *
 * @param above the position above; null for the root
 * @param field the child field; null for the root and for a field that the schema does not know
 * @param key the key in the container of that field; null for a single child and for a container itself
 * @param unknown text for a field that the schema does not know; else empty
 * @param segments number of segments in the path
 */
record TreePosition(
        @Nullable TreePosition above,
        @Nullable ChildField field,
        @Nullable Key key,
        String unknown,
        int segments) {

    static final TreePosition ROOT = new TreePosition(null, null, null, "", 0);

    TreePosition to(ChildField child) {
        return new TreePosition(this, child, null, "", segments + 1);
    }

    /** Returns the position of a child in a container. */
    TreePosition to(ChildField container, Key child) {
        return new TreePosition(this, container, child, "", segments + 1);
    }

    TreePosition toUnknown(int number) {
        return new TreePosition(this, null, null, "field " + number, segments + 1);
    }

    /** Returns whether this is deeper than a path can be. */
    boolean isTooDeep() {
        return segments > ConfigPath.SEGMENTS_MAX;
    }

    /** Returns the path. */
    @Override
    public String toString() {
        if (above == null) {
            return "/";
        }
        String before = above.toString();
        return (before.equals("/") ? "" : before) + "/" + segment();
    }

    private String segment() {
        if (field == null) {
            return unknown;
        }
        if (key == null) {
            return field.name();
        }
        try {
            return field.key().format(key);
        } catch (CorruptObjectException e) {
            return "(key " + key + ")";
        }
    }
}
