/** The targets of a reconciler in the tree, and the input of their calls: the node, and whatever else the driver reads. */
@NullMarked
package io.revtree.internal.workflow.reconciler.input;

import org.jspecify.annotations.NullMarked;
