/** Tables with one node a row and one field path a column, in CSV. Begin with {@code TableExport} and {@code TableImport}. */
@NullMarked
package io.revtree.service.table;

import org.jspecify.annotations.NullMarked;
