/** Reconcilers in processes of their own, on real servers, with files as devices. */
@NullMarked
package io.revtree.it.reconciler;

import org.jspecify.annotations.NullMarked;
