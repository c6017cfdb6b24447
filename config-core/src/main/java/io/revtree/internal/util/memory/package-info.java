/** Bounds on the heap that one request to a server uses. */
@NullMarked
package io.revtree.internal.util.memory;

import org.jspecify.annotations.NullMarked;
