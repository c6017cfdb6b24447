package io.revtree.server.http;

import io.revtree.server.Role;
import java.util.function.Function;

/**
 * One operation of the HTTP API.
 *
 * @param method the method; a route for GET also answers HEAD
 * @param path the path. With {@code /*} at its end, it also stands for all paths below it: {@code /v1/tags/*} has
 *     {@code /v1/tags} and {@code /v1/tags/NAME}. A segment such as <code>{name}</code> stands for any one segment
 * @param role the least role of its callers
 * @param handler translates the request to a call of the service, and the result to an answer
 */
public record Route(String method, String path, Role role, Function<HttpCall, Answer> handler) {

    private static final String BELOW = "/*";

    /** Returns whether the path of the route stands for many paths. */
    public boolean isWide() {
        return path.endsWith(BELOW) || path.contains("{");
    }

    /** Returns whether the route is wide, and stands for a path. */
    public boolean covers(String given) {
        int name = path.indexOf('{');
        if (name >= 0) {
            int slash = given.indexOf('/', name);
            int end = slash < 0 ? given.length() : slash;
            return given.regionMatches(0, path, 0, name)
                    && end > name
                    && given.substring(end).equals(path.substring(path.indexOf('}') + 1));
        }
        int length = path.length() - BELOW.length();
        return isWide()
                && given.regionMatches(0, path, 0, length)
                && (given.length() == length || given.charAt(length) == '/');
    }
}
