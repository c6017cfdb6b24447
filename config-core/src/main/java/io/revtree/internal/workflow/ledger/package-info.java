/**
 * The records of reconcilers: which targets are applied, which are due and why. See docs/format.md, chapter 9. This package calls no
 * device and starts no thread; {@code config-reconciler} does, and is the only other module that may use it.
 */
@NullMarked
package io.revtree.internal.workflow.ledger;

import org.jspecify.annotations.NullMarked;
