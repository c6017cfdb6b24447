package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import org.jspecify.annotations.Nullable;

/**
 * A key with different values in two maps.
 *
 * @param left the value in the first map, or null if it does not have the key
 * @param right the value in the second map, or null if it does not have the key
 */
public record Difference<V>(
        Key key, @Nullable V left, @Nullable V right) {}
