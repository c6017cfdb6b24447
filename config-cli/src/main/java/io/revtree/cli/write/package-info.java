/** The commands that make a commit. They only translate to the service. */
@NullMarked
package io.revtree.cli.write;

import org.jspecify.annotations.NullMarked;
