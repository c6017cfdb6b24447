/**
 * The protobuf descriptors of a schema: its files in canonical form, the annotations in them, and the walk over two versions of
 * its types. Nothing here knows node types.
 */
@NullMarked
package io.revtree.internal.proto.descriptor;

import org.jspecify.annotations.NullMarked;
