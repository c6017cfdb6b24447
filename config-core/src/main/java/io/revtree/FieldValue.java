package io.revtree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value at any depth of a node, with its place there. It is unset if the node has nothing at a place that its type allows.
 * {@link Schema#get} returns one. Thread-safe.
 */
public interface FieldValue {

    /**
     * Returns the place, in the spelling of differences: with proto names, and with the merge key of a list that has one.
     *
     * @return the path from the node
     */
    FieldPath path();

    /**
     * Returns the place in the JSON of the message that the value was found in.
     *
     * @return a JSON Pointer (RFC 6901)
     */
    String pointer();

    /**
     * Returns the position in a list.
     *
     * @return the position; -1 if the value is not an element
     */
    int position();

    /**
     * Returns the value as protobuf's reflection has it: a {@code String}, a number, a {@code Message}, a {@code List} for a list or
     * map. A member of a Struct is a {@code google.protobuf.Value} message.
     *
     * @return the value; null if it is unset. A list or map without elements is unset, and so is the default of a field without presence
     */
    @Nullable
    Object value();

    /**
     * Returns the value in protobuf's JSON mapping, on one line.
     *
     * @return the JSON; {@code null} as a text if the value is unset
     */
    String json();

    /**
     * Returns the fields, entries or elements that are set, in the order of the JSON. An Any of a known type has those of its message.
     *
     * @return the parts; none for a leaf
     */
    List<? extends FieldValue> parts();
}
