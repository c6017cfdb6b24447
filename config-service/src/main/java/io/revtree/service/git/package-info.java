/**
 * The history of a branch as a stream for {@code git fast-import}. {@code GitExport.run} has the steps; the files of each commit come from
 * {@code folder.FolderHistory}.
 */
@NullMarked
package io.revtree.service.git;

import org.jspecify.annotations.NullMarked;
