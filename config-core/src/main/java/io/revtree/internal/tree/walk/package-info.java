/**
 * Walks over the nodes and the fields that an option of the schema concerns. They skip equal subtrees, and types that
 * cannot lead to such a field, so rules and secrets cost by the size of a change.
 */
@NullMarked
package io.revtree.internal.tree.walk;

import org.jspecify.annotations.NullMarked;
