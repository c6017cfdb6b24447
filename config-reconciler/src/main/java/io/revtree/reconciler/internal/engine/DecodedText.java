package io.revtree.reconciler.internal.engine;

import java.util.BitSet;
import java.util.regex.Matcher;

/** The bytes that a text stands for under some decodings, each with its range in the original text. Immutable once returned. */
final class DecodedText {

    private static final String BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int BASE64_BITS = 6;

    /** One character for each byte, so that regular expressions can read it. */
    private final StringBuilder bytes = new StringBuilder();

    private final int[] starts;
    private final int[] ends;

    private DecodedText(int capacity) {
        starts = new int[capacity];
        ends = new int[capacity];
    }

    /** Returns a text in UTF-8. */
    static DecodedText of(String text) {
        DecodedText decoded = new DecodedText(3 * text.length());
        for (int at = 0; at < text.length(); ) {
            int end = text.offsetByCodePoints(at, 1);
            decoded.add(Escaping.utf8(text.codePointAt(at)), at, end);
            at = end;
        }
        return decoded;
    }

    int size() {
        return bytes.length();
    }

    int byteAt(int index) {
        return bytes.charAt(index);
    }

    /** Marks the characters of the original text that some bytes come from. */
    void mark(int from, int length, BitSet original) {
        original.set(starts[from], ends[from + length - 1]);
    }

    /** Decodes one layer of escapes. The result is shorter, unless there is no escape. */
    DecodedText unescape(Escaping escaping) {
        Matcher escape = escaping.pattern.matcher(bytes);
        if (!escape.find()) {
            return this;
        }
        DecodedText decoded = new DecodedText(size());
        int from = 0;
        do {
            decoded.copy(this, from, escape.start());
            from = escape.end();
            decoded.add(escaping.decode(escape.group()), starts[escape.start()], ends[from - 1]);
        } while (escape.find());
        decoded.copy(this, from, size());
        return decoded;
    }

    /**
     * Decodes all digits of both base64 alphabets as one sequence, whatever stands between them.
     *
     * @param skipped the number of digits to leave out first; each encoded part of the text is aligned for one of 0 to 3
     */
    DecodedText fromBase64(int skipped) {
        DecodedText decoded = new DecodedText(size());
        int bits = 0;
        int bitCount = -skipped * BASE64_BITS;
        int start = 0;
        for (int at = 0; at < size(); at++) {
            int c = byteAt(at);
            int digit = BASE64.indexOf(c == '-' ? '+' : c == '_' ? '/' : c);
            if (digit < 0) {
                continue;
            }
            // A digit that two bytes share counts for the first one.
            start = bitCount == BASE64_BITS ? start : starts[at];
            bits = (bits << BASE64_BITS) | digit;
            bitCount += BASE64_BITS;
            if (bitCount >= Byte.SIZE) {
                bitCount -= Byte.SIZE;
                decoded.add((bits >> bitCount) & 0xff, start, ends[at]);
            }
        }
        return decoded;
    }

    private void copy(DecodedText source, int from, int to) {
        for (int at = from; at < to; at++) {
            add(source.byteAt(at), source.starts[at], source.ends[at]);
        }
    }

    private void add(String values, int start, int end) {
        for (int i = 0; i < values.length(); i++) {
            add(values.charAt(i), start, end);
        }
    }

    private void add(int value, int start, int end) {
        starts[size()] = start;
        ends[size()] = end;
        bytes.append((char) value);
    }
}
