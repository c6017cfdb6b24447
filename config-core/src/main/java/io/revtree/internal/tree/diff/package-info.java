/**
 * The differences between two trees, as a whole or within a scope. Nothing here merges trees or knows commits.
 */
@NullMarked
package io.revtree.internal.tree.diff;

import org.jspecify.annotations.NullMarked;
