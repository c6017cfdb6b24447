package io.revtree.internal.proto.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;

/** The receiver of a text that is too long to be built whole. */
public record TextParts(Writer out) {

    private static final int PART_CHARS = 8_192;

    /** Writes and empties a buffer that has grown to the size of a part. */
    public void takeIfLong(StringBuilder text) {
        if (text.length() >= PART_CHARS) {
            try {
                out.append(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            text.setLength(0);
        }
    }
}
