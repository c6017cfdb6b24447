/** The refs in which servers share the sessions of browsers. */
@NullMarked
package io.revtree.internal.bridge;

import org.jspecify.annotations.NullMarked;
