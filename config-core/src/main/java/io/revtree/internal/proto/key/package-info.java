/**
 * The keys of children: their sortable bytes, and their text in paths. Nothing here knows node types.
 */
@NullMarked
package io.revtree.internal.proto.key;

import org.jspecify.annotations.NullMarked;
