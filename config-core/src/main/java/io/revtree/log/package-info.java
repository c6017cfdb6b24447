/** History by path: the log of a path, and the blame of a node. Reads only. */
@NullMarked
package io.revtree.log;

import org.jspecify.annotations.NullMarked;
