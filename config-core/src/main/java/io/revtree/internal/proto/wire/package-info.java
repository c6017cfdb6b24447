/**
 * The canonical encoding of a node's own fields, and the numbers and strings that all byte formats here use. Nothing
 * here knows trees, objects or stores.
 */
@NullMarked
package io.revtree.internal.proto.wire;

import org.jspecify.annotations.NullMarked;
