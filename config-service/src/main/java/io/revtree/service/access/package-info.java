/** Callers and their rights: the policy that grants them, and the permit of one request. Nothing here reads a node. */
@NullMarked
package io.revtree.service.access;

import org.jspecify.annotations.NullMarked;
