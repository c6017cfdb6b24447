/** The commands that print states, history and changes. They only translate to the service. */
@NullMarked
package io.revtree.cli.read;

import org.jspecify.annotations.NullMarked;
