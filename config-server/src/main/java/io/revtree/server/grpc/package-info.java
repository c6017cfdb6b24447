/**
 * The gRPC front end. {@link io.revtree.server.grpc.GrpcHandler} admits a call within the server's limits, grpc-java
 * speaks the protocol, and the methods in {@code TreeMethods} translate messages into requests of the service. Not for use by programs.
 */
@NullMarked
package io.revtree.server.grpc;

import org.jspecify.annotations.NullMarked;
