/** The files in {@code dist/deploy}, with which operators run the server. */
@NullMarked
package io.revtree.it.deploy;

import org.jspecify.annotations.NullMarked;
