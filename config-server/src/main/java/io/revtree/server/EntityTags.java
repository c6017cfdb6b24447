package io.revtree.server;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code If-Match} or {@code If-None-Match}.
 *
 * @param isAny whether it is {@code *}
 * @param tags the tags without quotes, and without what proxies add to them
 */
record EntityTags(boolean isAny, List<String> tags) {

    /** A proxy that compresses a response marks its tag as weak, or adds the name of the coding. */
    private static final Pattern ADDED = Pattern.compile("^(W/)?\"|(--?(gzip|br|deflate|zstd))?\"?$");

    /**
     * Reads all lines of a header.
     *
     * @return null if the request does not have it
     * @throws HttpFault if a tag lacks its quotes
     */
    static @Nullable EntityTags of(Call call, String header) {
        List<String> lines = call.request().getHeaders().getValuesList(header);
        if (lines.isEmpty()) {
            return null;
        }
        String value = String.join(",", lines);
        if (value.strip().equals("*")) {
            return new EntityTags(true, List.of());
        }
        List<String> tags = new ArrayList<>();
        for (String part : value.split(",", -1)) {
            String text = part.strip();
            if (!text.matches("(W/)?\".*\"")) {
                throw HttpFault.badRequest(header + " has " + (text.isEmpty() ? "no tag" : text)
                        + "; an entity tag stands in quotes, as in the header ETag");
            }
            tags.add(bare(text));
        }
        return new EntityTags(false, tags);
    }

    /** Returns one tag, which may lack its quotes. */
    static EntityTags one(String tag) {
        return new EntityTags(false, List.of(bare(tag)));
    }

    private static String bare(String tag) {
        return ADDED.matcher(tag).replaceAll("");
    }

    /** Returns whether something that exists and has a tag matches. */
    boolean include(String tag) {
        return isAny || tags.contains(tag);
    }

    /** Returns the fault for tags of which none has the form that this server gives. */
    HttpFault foreign(String resource) {
        return Preconditions.failed("\"" + tags.get(0) + "\" is not an entity tag that this server gives for "
                + resource + "; send the ETag of a GET as it is, and check that no proxy alters it");
    }
}
