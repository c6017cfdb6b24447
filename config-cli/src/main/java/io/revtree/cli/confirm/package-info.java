/** Commits with a deadline: the options that give one, the wait in the foreground, and the commands that decide. */
@NullMarked
package io.revtree.cli.confirm;

import org.jspecify.annotations.NullMarked;
