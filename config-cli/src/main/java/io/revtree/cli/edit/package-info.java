/** The {@code edit} command: the file in the editor, its conflicts, and the commit of its text. */
@NullMarked
package io.revtree.cli.edit;

import org.jspecify.annotations.NullMarked;
