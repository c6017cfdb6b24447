/**
 * Schemas: node types with their children and keys, which are compiled from protobuf descriptors, checked and stored.
 * Nothing here knows stored objects.
 */
@NullMarked
package io.revtree.internal.proto.schema;

import org.jspecify.annotations.NullMarked;
