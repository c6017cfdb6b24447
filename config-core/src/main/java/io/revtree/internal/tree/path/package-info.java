/**
 * A whole tree, which is read, searched and edited by path. Nothing here knows commits, branches or users.
 */
@NullMarked
package io.revtree.internal.tree.path;

import org.jspecify.annotations.NullMarked;
