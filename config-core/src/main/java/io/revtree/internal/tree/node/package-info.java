/**
 * The nodes of the configuration tree, with their own fields and children, their stored form, and the sets of nodes that a
 * reader may see.
 *
 * <p>Trees are immutable: an edit copies the path to the node and shares the rest. Nothing is hashed or encoded until a
 * tree is hashed. Nothing here knows commits, branches or users.
 */
@NullMarked
package io.revtree.internal.tree.node;

import org.jspecify.annotations.NullMarked;
