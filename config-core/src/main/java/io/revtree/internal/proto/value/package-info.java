/**
 * The values inside a node, as their JSON nests them: finding and replacing one by its field path, and comparing two nodes leaf by leaf.
 * Start with {@link io.revtree.internal.proto.value.NestedValue}. The package knows messages and schemas, but not trees.
 */
@NullMarked
package io.revtree.internal.proto.value;

import org.jspecify.annotations.NullMarked;
