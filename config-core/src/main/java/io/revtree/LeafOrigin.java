package io.revtree;

/**
 * The commit that set one leaf of a node, as {@link ConfigSnapshot#blame(String, FieldPath)} finds it.
 *
 * @param field the place of the leaf
 * @param pointer the same place in the JSON of the node (RFC 6901)
 * @param commit the commit that gave the leaf its present value
 */
public record LeafOrigin(FieldPath field, String pointer, Commit commit) {}
