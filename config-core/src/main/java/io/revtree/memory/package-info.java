/** Bounds on the heap that one request to a server uses. */
@NullMarked
package io.revtree.memory;

import org.jspecify.annotations.NullMarked;
