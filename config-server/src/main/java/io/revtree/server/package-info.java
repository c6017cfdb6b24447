/**
 * The server of a tree: HTTP with JSON, and gRPC, before the {@link io.revtree.service.TreeService}. Programs use {@link
 * io.revtree.server.RevtreeServer} and the other classes of this package; the packages below it can change with any release.
 *
 * <p>{@code GrpcHandler} receives each gRPC call, and {@code HttpApi} each other request. Both find out who sends it, keep
 * it within the same limits, and translate it for the service.
 */
@NullMarked
package io.revtree.server;

import org.jspecify.annotations.NullMarked;
