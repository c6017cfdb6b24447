package io.revtree;

import org.jspecify.annotations.Nullable;

/**
 * The commit that set one leaf of a node, as {@link ConfigSnapshot#blame(String, FieldPath)} finds it.
 *
 * @param field the place of the leaf
 * @param pointer the same place in the JSON of the node (RFC 6901)
 * @param commit the commit that gave the leaf its present value
 * @param isInexact whether the commit follows pruned ones, so that the leaf was set at or before it, possibly by another author
 * @param layer the path of the node in which that commit set an {@linkplain ConfigSnapshot#effective inherited} leaf; null for an own one
 */
public record LeafOrigin(
        FieldPath field,
        String pointer,
        Commit commit,
        boolean isInexact,
        @Nullable String layer) {}
