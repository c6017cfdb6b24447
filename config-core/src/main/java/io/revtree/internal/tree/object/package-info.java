/**
 * Stored objects: their envelope and ids, and how they are read, checked, cached and collected for writing. Nothing
 * here knows what a body means.
 *
 * <p>An object is trusted only after its bytes were hashed to its id. Any damage results in a
 * {@link io.revtree.internal.fault.CorruptObjectException}.
 */
@NullMarked
package io.revtree.internal.tree.object;

import org.jspecify.annotations.NullMarked;
