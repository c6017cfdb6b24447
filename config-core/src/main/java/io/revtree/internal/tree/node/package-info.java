/**
 * The configuration tree: nodes with own fields and children, which are read and edited by path, hashed into objects,
 * and compared.
 *
 * <p>Trees are immutable: an edit copies the path to the node and shares the rest. Nothing is hashed or encoded until a
 * tree is hashed. Nothing here knows commits, branches or users.
 */
@NullMarked
package io.revtree.internal.tree.node;

import org.jspecify.annotations.NullMarked;
