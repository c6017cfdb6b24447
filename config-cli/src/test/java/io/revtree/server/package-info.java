/** Server, page and shell with a real issuer. The package is that of the browser in the server's tests. */
@NullMarked
package io.revtree.server;

import org.jspecify.annotations.NullMarked;
