package io.revtree.server.http;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.PageRequest;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** URLs of places in the tree. */
public final class TreeUrl {

    public static final String PREFIX = "/v1/tree";

    /** Characters that stand for themselves in the path of a URL. */
    private static final String PLAIN =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~!$&'()*+,;=:@/%";

    private TreeUrl() {}

    /**
     * Returns the URL of a place, relative to the server. Keys that clients or proxies would take for something else
     * stand in the parameter {@code path}.
     */
    public static String of(ConfigPath path) {
        List<String> segments = path.segments();
        boolean isFragile = segments.contains("") || segments.contains(".") || segments.contains("..");
        return isFragile ? PREFIX + "?path=" + parameter(path.toString()) : PREFIX + escape(path.toString(), PLAIN);
    }

    /** Returns the parameters of the page after an item, in the state of a commit. */
    public static String nextPage(Commit commit, String last, PageRequest page) {
        return "at=" + commit.id() + "&after=" + parameter(last) + "&limit=" + page.limit()
                + (page.beginning().isEmpty() ? "" : "&begins=" + parameter(page.beginning()));
    }

    /** Returns a text as the value of a parameter. */
    public static String parameter(String value) {
        return escape(value, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/:,");
    }

    private static String escape(String text, String plain) {
        StringBuilder escaped = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b > 0 && plain.indexOf(b) >= 0) {
                escaped.append((char) b);
            } else {
                escaped.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        return escaped.toString();
    }
}
