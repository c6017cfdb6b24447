package io.revtree.service;

import static io.revtree.service.bind.Adapter.NO_PROTO;

import io.revtree.service.bind.Bind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One part of a search for a text. A part ends at a bound of work, so it can be empty although another one follows.
 *
 * @param items the nodes that have the text, in the order of their paths
 * @param searched the number of nodes that this part has searched
 * @param after the last of these nodes, after which the search goes on; null if the search is complete
 */
public record TextMatches(
        @Bind(field = "matches") List<Match> items,
        int searched,
        @Bind(NO_PROTO) @Nullable String after) {

    /** Greatest number of nodes that one part searches. */
    public static final int NODES_MAX = 10_000;

    /** Size of the searched nodes at which a part ends. */
    public static final int BYTES_MAX = 2 << 20;

    /**
     * A node that has the text.
     *
     * @param path the path of the node
     * @param field the field path of a leaf that has the text: the first that equals it, or else the first; empty if only the
     *     node's key as a whole has it
     * @param value the value of that leaf; of a long one, the part around the text, with an ellipsis for the rest
     * @param count the number of the node's leaves that have the text
     */
    public record Match(String path, String field, String value, int count) {}
}
