/** The records of proposals, and the steps by which one lands once. Rights and approvals are judged by the service. */
@NullMarked
package io.revtree.internal.workflow.proposal;

import org.jspecify.annotations.NullMarked;
