/** The way by which Revtree's other modules reach the internals of a tree. {@code BridgeTest} lists all else that they use. */
@NullMarked
package io.revtree.internal.bridge;

import org.jspecify.annotations.NullMarked;
