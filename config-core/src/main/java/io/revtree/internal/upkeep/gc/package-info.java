/**
 * Pruning and garbage collection: drops old commits by a retention policy, and deletes the objects that no ref leads
 * to. The package {@code refs} defines what keeps a commit.
 */
@NullMarked
package io.revtree.internal.upkeep.gc;

import org.jspecify.annotations.NullMarked;
