/**
 * Callers and their rights: the policy that grants them, and the permit of one request. Nothing here reads a node.
 *
 * <p>{@code Access} computes a {@code Permit}, the rights of one caller, from the access policy. {@code ReadFilter} limits each read to the
 * {@code Region} (a set of nodes) that the caller may read, and {@code WriteGuard} allows or refuses each commit. In {@code config-core},
 * {@code NodeSet} compiles the path patterns of the rights. {@code Projection} is the tree without the nodes that are hidden from the
 * caller, and {@code PartialEdit} preserves those nodes when the caller replaces a subtree.
 */
@NullMarked
package io.revtree.service.access;

import org.jspecify.annotations.NullMarked;
