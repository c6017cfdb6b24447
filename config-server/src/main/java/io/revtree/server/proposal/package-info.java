/**
 * Proposals over HTTP and gRPC. Both translate to {@link io.revtree.service.Proposals}, which has the logic and judges the caller.
 */
@NullMarked
package io.revtree.server.proposal;

import org.jspecify.annotations.NullMarked;
