package io.revtree.service.request;

import org.jspecify.annotations.Nullable;

/**
 * A search for a bare value, such as a serial number, in the keys and leaves of nodes.
 *
 * @param text a part of a key or of a value, in upper or lower case; no character is special
 * @param path the node or container that is searched, with everything below it
 * @param after the path of the last node that was searched; null to begin with the first
 */
public record TextSearch(String text, String path, @Nullable String after) {

    /** Greatest length of the text. */
    public static final int TEXT_MAX = 500;

    /**
     * Checks the text.
     *
     * @throws RequestException if it is empty or too long
     */
    public TextSearch {
        if (text.isEmpty() || text.length() > TEXT_MAX) {
            throw RequestException.malformed(
                    "the text to search for has 1 to " + TEXT_MAX + " characters, not " + text.length());
        }
    }
}
