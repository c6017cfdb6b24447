/**
 * Reconcilers, which bring the tree to devices. {@link io.revtree.reconciler.Reconciler} is the entry. This package decides when a
 * target is called; the records that say whether it is due are those of {@code io.revtree.ledger}.
 */
@NullMarked
package io.revtree.reconciler;

import org.jspecify.annotations.NullMarked;
