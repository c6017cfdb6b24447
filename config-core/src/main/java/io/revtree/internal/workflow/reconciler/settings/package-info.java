/** The options of a reconciler as plain values. {@code StoredSettings} has those that its ledger keeps. */
@NullMarked
package io.revtree.internal.workflow.reconciler.settings;

import org.jspecify.annotations.NullMarked;
