/**
 * The index of history: a derived side branch that tells which commits may have changed a path, rolled a commit back, or merged old
 * commits. It only rules commits out, so it may be missing, behind or damaged.
 */
@NullMarked
package io.revtree.internal.history.index;

import org.jspecify.annotations.NullMarked;
