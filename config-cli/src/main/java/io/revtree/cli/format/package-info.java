/** The text forms of nodes, commits, conflicts and events. */
@NullMarked
package io.revtree.cli.format;

import org.jspecify.annotations.NullMarked;
