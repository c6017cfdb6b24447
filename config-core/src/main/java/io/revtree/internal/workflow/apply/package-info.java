/**
 * The merge of a folder of files into a branch, and the records of its bases. Files arrive as messages; nothing here knows a file
 * system or a text format.
 */
@NullMarked
package io.revtree.internal.workflow.apply;

import org.jspecify.annotations.NullMarked;
