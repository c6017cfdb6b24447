/**
 * Patterns of paths, and the one rule by which they match fields and keys. Nothing here reads nodes.
 */
@NullMarked
package io.revtree.internal.tree.pattern;

import org.jspecify.annotations.NullMarked;
