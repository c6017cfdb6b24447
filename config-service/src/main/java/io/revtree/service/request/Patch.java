package io.revtree.service.request;

import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.internal.proto.json.JsonSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * New values for some own fields of a node. The forms differ in how much they replace. For a node with two labels,
 * {@code {"labels": {"site": "Faro"}}} keeps the other label as a {@link Merge}, and drops it as {@link Fields} or {@link Leaves}.
 */
public sealed interface Patch {

    /**
     * A JSON Merge Patch (RFC 7386): sub-messages and maps are merged, lists are replaced, and null clears.
     *
     * @param changes the patch
     */
    record Merge(JsonPart changes) implements Patch {}

    /**
     * Whole fields of the node. A named field that the values lack is cleared.
     *
     * @param values the new values; their fields that the schema does not have replace those of the node
     * @param names the proto names of the fields
     */
    record Fields(Message values, List<String> names) implements Patch {}

    /**
     * The values that a message has, at any depth. Lists, maps and protobuf's own messages are one value each.
     *
     * @param name the name of the edit in errors
     * @param values the new values
     * @param mask the field paths of the values to set or clear instead; a new value in a field that it does not lead to is refused
     */
    record Leaves(String name, Message values, List<String> mask) implements Patch {}

    /**
     * Assignments such as {@code vlan=7} and {@code labels.site=Faro}, in the syntax of a search. The value {@code null}
     * clears a field, unless that is a text.
     *
     * @param assignments the assignments
     */
    record Assigned(List<String> assignments) implements Patch {}

    /**
     * One value at any depth, given exactly.
     *
     * @param field its place; {@code [+]} appends an element
     * @param value the value in protobuf's JSON mapping; null clears a field, and removes an entry or an element
     */
    record Value(FieldPath field, @Nullable JsonSource value) implements Patch {}
}
