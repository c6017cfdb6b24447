/**
 * Inferred fields and messages, their names, and the {@code SchemaDraft} that puts them into the files of a stored schema. Questions about
 * stored fields and their values are answered here too.
 */
@NullMarked
package io.revtree.cli.draft;

import org.jspecify.annotations.NullMarked;
