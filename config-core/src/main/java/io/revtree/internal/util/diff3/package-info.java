/**
 * The three-way merge of lists: which elements of two sides are those of a base, and where the sides dispute the order.
 * Nothing here knows protobuf or trees.
 */
@NullMarked
package io.revtree.internal.util.diff3;

import org.jspecify.annotations.NullMarked;
