/** The values that the ledger exchanges with agents and checks. */
@NullMarked
package io.revtree.internal.workflow.reconciler.call;

import org.jspecify.annotations.NullMarked;
