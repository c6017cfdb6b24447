/**
 * The server of a tree: HTTP with JSON, and gRPC, over {@link io.revtree.ConfigRoot}. The rules for trees, edits and merges
 * are in config-core; here are routes, formats, and who may do what.
 *
 * <p>{@link io.revtree.server.RevtreeServer} starts it. {@code GrpcHandler} receives each gRPC call, and {@code HttpApi}
 * each other request. Both find out who sends it, keep it within the same limits, and translate it for the service.
 */
@NullMarked
package io.revtree.server;

import org.jspecify.annotations.NullMarked;
