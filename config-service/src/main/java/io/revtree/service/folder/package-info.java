/**
 * A folder of files that mirrors a part of the tree: the names of the files, reading them, and exporting them. The merge of a folder with
 * the tree is not here, but in core.
 *
 * <p>{@code FolderTexts} reads the files of a folder, {@code Layout} maps each file name to its node, and {@code NodeParser} parses the
 * file into that node's message. In the other direction, {@code FolderExport.export} has the steps of an export, {@code FileEditor}
 * changes existing files in place, and {@code FileNames} escapes keys for use in file names. {@code FolderHistory} has the files
 * of one commit after another.
 */
@NullMarked
package io.revtree.service.folder;

import org.jspecify.annotations.NullMarked;
