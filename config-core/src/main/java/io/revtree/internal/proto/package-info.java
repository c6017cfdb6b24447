/**
 * Protobuf messages and schemas: their bytes, their JSON, their keys and their versions. {@code TreeSchema} is a compiled schema.
 *
 * <p><b>Nested value.</b> {@code FieldPath} is the address of a value inside a node, such as {@code routes[0].cluster}. It is resolved
 * against {@code NestedValue}, a lazy view of the node's values; {@code Parts.of} defines how lists, maps, {@code Struct} and {@code Any}
 * divide into further values. {@code LeafDiff} compares two such views, and matches the elements of lists with {@code ElementAlignment}.
 * {@code SourceMap}, in {@code config-service}, finds the position of a nested value in the text that it was read from.
 */
@NullMarked
package io.revtree.internal.proto;

import org.jspecify.annotations.NullMarked;
