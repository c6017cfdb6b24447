/** The commands that open, show, approve, reject and land proposals. The option {@code --propose} belongs to the commands that commit. */
@NullMarked
package io.revtree.cli.proposal;

import org.jspecify.annotations.NullMarked;
