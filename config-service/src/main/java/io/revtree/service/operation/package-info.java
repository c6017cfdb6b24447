/**
 * The table of the regular operations, from which their HTTP routes, gRPC methods and calls of the client follow. Start at
 * {@link io.revtree.service.operation.Operation}. An operation only translates: logic and rights belong to the service.
 */
@NullMarked
package io.revtree.service.operation;

import org.jspecify.annotations.NullMarked;
