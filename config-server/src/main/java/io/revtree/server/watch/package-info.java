/** Open watches of all protocols: their number, heart-beats, slow clients and end. Not for use by programs. */
@NullMarked
package io.revtree.server.watch;

import org.jspecify.annotations.NullMarked;
