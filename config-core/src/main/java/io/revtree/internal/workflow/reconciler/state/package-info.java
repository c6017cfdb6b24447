/**
 * The life of one target in a reconciler's ledger, as a state machine without a store. Start at {@code Transitions}, whose table is in
 * docs/design/ledger.md.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.state;

import org.jspecify.annotations.NullMarked;
