/** The devices behind the targets: their moves from one path to another, their identities, their presence, and whether they may be called. */
@NullMarked
package io.revtree.internal.workflow.reconciler.device;

import org.jspecify.annotations.NullMarked;
