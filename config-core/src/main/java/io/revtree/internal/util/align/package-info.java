/** Alignment of two sequences, for differences and merges of lists and of lines. The package knows only numbers. */
@NullMarked
package io.revtree.internal.util.align;

import org.jspecify.annotations.NullMarked;
