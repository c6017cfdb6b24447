package io.revtree.server;

import io.revtree.ConfigTransaction;
import io.revtree.NodeNotFoundException;
import io.revtree.RevisionId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Entity tag of a node or container: the hash of what a response showed, and how deep that was.
 *
 * @param depth the levels of children that the response showed; -1 for all
 * @param content the hash
 */
record ContentTag(int depth, RevisionId content) {

    private static final String ALL = "all";

    /** Returns the value of the header {@code ETag}. */
    String header() {
        return '"' + toString() + '"';
    }

    /** Returns the tag without quotes. */
    @Override
    public String toString() {
        return (depth < 0 ? ALL : String.valueOf(depth)) + '-' + content;
    }

    /** Returns whether the tag covers all that a request of the given depth replaces. */
    private boolean covers(int levels) {
        return depth < 0 || (levels >= 0 && depth >= levels);
    }

    /**
     * Makes a commit depend on the content that the header {@code If-Match} names, until it has landed.
     *
     * @param match the tags, of which one must match
     * @param path the path that the request changes
     * @param levels the levels of children that the request replaces or removes; -1 for all
     * @throws HttpFault if none matches
     */
    static void require(ConfigTransaction transaction, EntityTags match, String path, int levels) {
        if (match.isAny()) {
            if (!transaction.exists(path)) {
                throw Preconditions.failed(path + " does not exist any more");
            }
            return;
        }
        List<ContentTag> tags = match.tags().stream()
                .map(ContentTag::parse)
                .filter(Objects::nonNull)
                .toList();
        if (tags.isEmpty()) {
            throw match.foreign(path);
        }
        boolean tooShallow = false;
        for (ContentTag tag : tags) {
            if (!tag.covers(levels)) {
                tooShallow = true;
            } else if (tag.isOf(transaction, path)) {
                transaction.require(path, tag.depth, tag.content);
                return;
            }
        }
        throw Preconditions.failed(
                tooShallow
                        ? "the tag covers less of " + path
                                + " than this request changes; take the tag of a read with depth=all"
                        : path + " has changed or does not exist any more; read it again");
    }

    /** Returns whether a place has the content of this tag. A single child has content also while it is unset. */
    private boolean isOf(ConfigTransaction transaction, String path) {
        try {
            return transaction.revision(path, depth).equals(content);
        } catch (NodeNotFoundException e) {
            return false;
        }
    }

    /**
     * Makes a commit depend on the absence of a node, as {@code If-None-Match: *} does.
     *
     * @throws HttpFault if the node exists
     */
    static void requireAbsent(ConfigTransaction transaction, String path) {
        if (transaction.exists(path)) {
            throw Preconditions.failed(path + " exists already");
        }
        transaction.require(path);
    }

    /** Returns the tag; null for a text that this server never gives. */
    private static @Nullable ContentTag parse(String text) {
        int dash = text.indexOf('-');
        if (dash < 0) {
            return null;
        }
        try {
            String depth = text.substring(0, dash);
            return new ContentTag(
                    depth.equals(ALL) ? -1 : Integer.parseUnsignedInt(depth),
                    RevisionId.parse(text.substring(dash + 1)));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
