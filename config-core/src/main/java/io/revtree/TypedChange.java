package io.revtree;

import com.google.protobuf.Message;
import java.util.Optional;

/**
 * The change of one node's own fields in a {@link TypedEvent}. Immutable.
 *
 * @param <M> the type of the node
 * @param path the path of the node; relative to the proxy's node if a proxy watches it
 * @param before the node before; empty if it was added, and in a resync
 * @param after the node after; empty if it was removed
 */
public record TypedChange<M extends Message>(NodePath<M> path, Optional<M> before, Optional<M> after) {}
