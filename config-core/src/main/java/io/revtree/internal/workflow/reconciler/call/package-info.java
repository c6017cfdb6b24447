/** The values that an agent and the servers exchange about a call. */
@NullMarked
package io.revtree.internal.workflow.reconciler.call;

import org.jspecify.annotations.NullMarked;
