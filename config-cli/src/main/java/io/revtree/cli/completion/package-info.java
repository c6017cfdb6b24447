/** The completion of commands, options, revisions and paths in bash, zsh and fish. */
@NullMarked
package io.revtree.cli.completion;

import org.jspecify.annotations.NullMarked;
