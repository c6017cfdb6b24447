/** The {@code import} command, with an {@code ImportInput} for each of a document, a directory and a table. */
@NullMarked
package io.revtree.cli.load;

import org.jspecify.annotations.NullMarked;
