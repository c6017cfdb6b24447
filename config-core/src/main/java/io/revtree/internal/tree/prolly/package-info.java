/**
 * Containers: sorted maps from keys to nodes, cut into chunks by their content (prolly trees, after Noms and Dolt). So
 * equal maps are equal objects whatever their history, and maps that differ a little share nearly all objects.
 *
 * <p>This package knows what a chunk is and where it ends. Of the nodes it knows only
 * {@link io.revtree.internal.tree.prolly.LeafValue} and {@link io.revtree.internal.tree.prolly.ValueDecoder}. Paths, messages and commits do not
 * belong here.
 */
@NullMarked
package io.revtree.internal.tree.prolly;

import org.jspecify.annotations.NullMarked;
