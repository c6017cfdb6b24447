package io.revtree.service.request;

import io.revtree.RevisionId;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The entity tag of a node or a container: the hash of what an answer showed, and the depth of that answer.
 *
 * @param depth the levels of children that the answer showed; -1 for all
 * @param content the hash
 */
public record ContentTag(int depth, RevisionId content) {

    private static final String ALL = "all";

    /** A proxy that compresses a response marks its tag as weak, or adds the name of the coding. */
    private static final Pattern ADDED = Pattern.compile("^(W/)?\"|(--?(gzip|br|deflate|zstd))?\"?$");

    /** Returns any entity tag without its quotes, and without what proxies add to it. */
    public static String bare(String tag) {
        return ADDED.matcher(tag).replaceAll("");
    }

    /** Returns the tag with this text; null for a text that the service never gives. */
    public static @Nullable ContentTag parse(String text) {
        int dash = text.indexOf('-');
        if (dash < 0) {
            return null;
        }
        try {
            String depth = text.substring(0, dash);
            return new ContentTag(
                    depth.equals(ALL) ? -1 : Integer.parseUnsignedInt(depth),
                    RevisionId.parse(text.substring(dash + 1)));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the text of the tag, without quotes. */
    @Override
    public String toString() {
        return (depth < 0 ? ALL : String.valueOf(depth)) + '-' + content;
    }
}
