/**
 * The streams of a command and their look, the programs that share them, and the exceptions that end a command. This
 * package knows no tree.
 */
@NullMarked
package io.revtree.cli.terminal;

import org.jspecify.annotations.NullMarked;
