package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import org.jspecify.annotations.Nullable;

/**
 * A change of one key in a map.
 *
 * @param value the new value, or null to remove the key, which need not exist
 */
public record MapEdit<V>(Key key, @Nullable V value) {}
