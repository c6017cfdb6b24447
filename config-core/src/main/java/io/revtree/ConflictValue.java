package io.revtree;

/**
 * The value that one side of a {@link Conflict} has at its place.
 *
 * @param field the {@link FieldPath} of the value on this side, whose positions can differ from those of the other sides;
 *     for a run of elements, that of the first one. In a oneof it names the member that this side has
 * @param pointer the same place as a JSON Pointer (RFC 6901) into the JSON of this side's node
 * @param count the number of elements in a run; 0 for any other value
 * @param json the value in protobuf's JSON mapping, on one line; an array for a run. A run of children has the own fields of
 *     the first 100
 */
public record ConflictValue(String field, String pointer, int count, String json) {}
