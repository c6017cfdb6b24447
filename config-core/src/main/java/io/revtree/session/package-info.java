/** The refs in which servers share the sessions of browsers. */
@NullMarked
package io.revtree.session;

import org.jspecify.annotations.NullMarked;
