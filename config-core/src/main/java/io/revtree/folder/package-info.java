/**
 * Folders of files as programs see them: the content of one, the options for applying it, and the report of a plan. Nothing here
 * reads or writes a file; the shell does.
 */
@NullMarked
package io.revtree.folder;

import org.jspecify.annotations.NullMarked;
