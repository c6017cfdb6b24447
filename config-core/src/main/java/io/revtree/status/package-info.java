/**
 * The reconcilers of a tree as operators see them: whether changes have arrived at the devices, and the means to pause and retry.
 * Nothing here calls a device; the artifact {@code config-reconciler} does.
 */
@NullMarked
package io.revtree.status;

import org.jspecify.annotations.NullMarked;
