/** The three-way merge of trees, with one common ancestor or several. Nothing here knows commits or branches. */
@NullMarked
package io.revtree.internal.tree.merge;

import org.jspecify.annotations.NullMarked;
