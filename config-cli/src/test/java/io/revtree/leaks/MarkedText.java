package io.revtree.leaks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A text to search for: as it is, in hex, and in base64 at all three alignments and with both alphabets. */
public final class MarkedText {

    private final Set<String> forms = new LinkedHashSet<>();

    /** Creates the search for a text, which must be too long to occur by chance. */
    public MarkedText(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        forms.add(new String(bytes, ISO_8859_1));
        forms.add(HexFormat.of().formatHex(bytes));
        forms.add(HexFormat.of().withUpperCase().formatHex(bytes));
        for (int skipped = 0; skipped < 3; skipped++) {
            // Only whole groups of three bytes are the same whatever stands around the text.
            byte[] groups = Arrays.copyOfRange(bytes, skipped, skipped + (bytes.length - skipped) / 3 * 3);
            forms.add(Base64.getEncoder().encodeToString(groups));
            forms.add(Base64.getUrlEncoder().encodeToString(groups));
        }
    }

    /** Returns whether bytes have the text in any form. */
    public boolean isIn(byte[] content) {
        String text = new String(content, ISO_8859_1);
        return forms.stream().anyMatch(text::contains);
    }

    /** Returns the names of the contents that have the text, such as those of {@link Contents}. */
    public List<String> foundIn(Map<String, byte[]> contents) {
        return contents.entrySet().stream()
                .filter(content -> isIn(content.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
