/** Outgoing connections of the command line and the server. */
@NullMarked
package io.revtree.service.net;

import org.jspecify.annotations.NullMarked;
