package io.revtree.internal.bridge;

import java.util.List;

/**
 * The layers of a node, and the values that they give it.
 *
 * @param layers the paths of all layers, weakest first
 * @param fields the names of the fields that the node can inherit
 * @param values the values that the node would have without any of its own
 */
public record Heritage(List<String> layers, List<String> fields, List<Offered> values) {

    /**
     * A value that is inherited as a whole.
     *
     * @param field its field path
     * @param pointer the same place in the JSON of the node
     * @param json the value as JSON, with sealed secrets
     * @param layer the path of the strongest layer that sets it
     * @param isOverridden whether an own value of the node takes its place
     */
    public record Offered(String field, String pointer, String json, String layer, boolean isOverridden) {}
}
