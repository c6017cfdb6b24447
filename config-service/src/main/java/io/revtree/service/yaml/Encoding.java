package io.revtree.service.yaml;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Encoding of a text file, told by its first bytes. Editors on Windows and PowerShell write UTF-16, and a byte-order mark before UTF-8.
 *
 * @param charset UTF-8 or UTF-16
 * @param markLength the number of bytes of the byte-order mark, which is not part of the text
 */
public record Encoding(Charset charset, int markLength) {

    /** Returns the encoding of a text whose first character is ASCII, so that UTF-16 is known without a mark too. */
    public static Encoding of(byte[] text) {
        int first = text.length < 2 ? 0 : (text[0] & 0xFF) << 8 | (text[1] & 0xFF);
        if (first == 0xFFFE) {
            return new Encoding(StandardCharsets.UTF_16LE, 2);
        }
        if (first == 0xFEFF) {
            return new Encoding(StandardCharsets.UTF_16BE, 2);
        }
        if (first == 0xEFBB && text.length > 2 && text[2] == (byte) 0xBF) {
            return new Encoding(StandardCharsets.UTF_8, 3);
        }
        if (first != 0 && (first & 0xFF) == 0) {
            return new Encoding(StandardCharsets.UTF_16LE, 0);
        }
        return new Encoding(first != 0 && first >> 8 == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8, 0);
    }
}
