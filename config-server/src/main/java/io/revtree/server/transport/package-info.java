/**
 * Limits on the requests of all protocols: their number, their bodies and their memory. Nothing here knows the tree or a
 * protocol. Not for use by programs.
 */
@NullMarked
package io.revtree.server.transport;

import org.jspecify.annotations.NullMarked;
