/**
 * The index of history: a derived side branch that tells which commits may have changed a path. It only proposes commits and never
 * decides an answer, so it may be missing, behind or damaged.
 */
@NullMarked
package io.revtree.internal.history.index;

import org.jspecify.annotations.NullMarked;
