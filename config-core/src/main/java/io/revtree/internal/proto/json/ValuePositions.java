package io.revtree.internal.proto.json;

import java.util.List;
import java.util.Map;

/**
 * The positions in a text of a value and of all its parts. One pass through the text finds them, for any number of look-ups.
 *
 * @param position where the value begins; where its name begins, if the value is on a later line
 * @param members the members of an object, in the order of {@link JsonSource#parse}; empty for other values
 * @param elements the elements of a list; empty for other values
 */
public record ValuePositions(
        TextPosition position, Map<String, ValuePositions> members, List<ValuePositions> elements) {

    /**
     * Returns these positions as those of a member.
     *
     * @param name where the name of the member begins
     * @return the same parts, at the name if the value begins on a later line
     */
    public ValuePositions named(TextPosition name) {
        return name.line() < position.line() ? new ValuePositions(name, members, elements) : this;
    }
}
