/** The web page: static files, which need no login and read the tree through the HTTP API. */
@NullMarked
package io.revtree.server.page;

import org.jspecify.annotations.NullMarked;
