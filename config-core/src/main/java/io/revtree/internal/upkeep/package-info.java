/**
 * Work on a whole store: pruning, garbage collection, verification and repair.
 *
 * <p><b>Garbage collection.</b> {@code Pruner} drops old commits from the history by a retention rule. {@code GarbageCollector} then marks
 * the reachable objects with {@code Marker}, and deletes the unmarked objects that were written before the collection began.
 * docs/design/collecting.md explains why this is safe while others write.
 */
@NullMarked
package io.revtree.internal.upkeep;

import org.jspecify.annotations.NullMarked;
