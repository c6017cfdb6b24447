/** The commands for tags and branches. They only translate to the service. */
@NullMarked
package io.revtree.cli.refs;

import org.jspecify.annotations.NullMarked;
