package io.revtree.service.value;

import io.revtree.internal.proto.json.TextPosition;

/**
 * A position in a named text.
 *
 * @param file the name of the text, as the user gave it
 * @param position the line and the column
 */
public record SourceLocation(String file, TextPosition position) {

    /** Returns the location as compilers print it: {@code network.yaml:12:9}. */
    @Override
    public String toString() {
        return file + ":" + position.line() + ":" + position.column();
    }
}
