/**
 * A folder of files that mirrors a part of the tree: the names of the files, reading them, and exporting them. The merge of a folder with
 * the tree is not here, but in core.
 */
@NullMarked
package io.revtree.service.folder;

import org.jspecify.annotations.NullMarked;
