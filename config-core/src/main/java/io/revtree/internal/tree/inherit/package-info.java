/**
 * Inherited values. {@link io.revtree.internal.tree.inherit.EffectiveTree} is the function from a state and a path to the effective node, and
 * {@link io.revtree.internal.tree.inherit.HeirSearch} that from a change to the heirs that it concerns. See docs/design/inheritance.md.
 */
@NullMarked
package io.revtree.internal.tree.inherit;

import org.jspecify.annotations.NullMarked;
