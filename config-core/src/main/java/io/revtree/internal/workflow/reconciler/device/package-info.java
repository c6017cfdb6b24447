/** The passing of devices from one target to another: by moves in the tree, and by the field that identifies a device. */
@NullMarked
package io.revtree.internal.workflow.reconciler.device;

import org.jspecify.annotations.NullMarked;
