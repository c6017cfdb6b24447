/** History by path: the log of a path, and the blame of a node. Reads only. */
@NullMarked
package io.revtree.internal.history.log;

import org.jspecify.annotations.NullMarked;
