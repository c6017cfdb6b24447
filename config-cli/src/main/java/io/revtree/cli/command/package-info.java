/**
 * The base classes of commands, their shared options, and the way from {@code --store} or {@code --server} to a tree.
 * This package has no command of its own.
 */
@NullMarked
package io.revtree.cli.command;

import org.jspecify.annotations.NullMarked;
