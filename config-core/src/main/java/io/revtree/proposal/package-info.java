/** The two classes of proposals whose names are released or stored. The rest is in {@code internal.workflow.proposal}. */
@NullMarked
package io.revtree.proposal;

import org.jspecify.annotations.NullMarked;
