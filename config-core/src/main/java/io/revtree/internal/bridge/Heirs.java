package io.revtree.internal.bridge;

import java.util.List;

/**
 * The nodes that inherit from a layer, as far as the caller may read their effective values.
 *
 * @param all all of them
 * @param values the values that the layer offers them
 */
public record Heirs(Some all, List<Use> values) {

    /**
     * A number of heirs.
     *
     * @param count their number
     * @param paths the first 20 of them
     */
    public record Some(int count, List<String> paths) {}

    /**
     * A value of the layer.
     *
     * @param field its field path
     * @param pointer the same place in the JSON of a node
     * @param inheriting the heirs that get it
     * @param overriding the heirs that have their own value instead, or that of a stronger layer
     */
    public record Use(String field, String pointer, Some inheriting, Some overriding) {}
}
