/** The {@code demo} command, which shows the example network in the terminal or in a browser. */
@NullMarked
package io.revtree.cli.demo;

import org.jspecify.annotations.NullMarked;
