package io.revtree.server.http;

import io.revtree.server.Role;
import io.revtree.server.transport.PathPrefix;
import java.util.function.Function;

/**
 * One operation of the HTTP API.
 *
 * @param method the method; a route for GET also answers HEAD
 * @param path the path. With {@code /*} at its end, it also stands for all paths below it: {@code /v1/tags/*} has
 *     {@code /v1/tags} and {@code /v1/tags/NAME}
 * @param role the least role of its callers
 * @param handler translates the request to a call of the service, and the result to an answer
 */
public record Route(String method, String path, Role role, Function<Call, Answer> handler) {

    private static final String BELOW = "/*";

    /** Returns whether the route ends with {@code /*}, and a path is its place or below it. */
    public boolean covers(String given) {
        return path.endsWith(BELOW) && PathPrefix.isAt(given, path.substring(0, path.length() - BELOW.length()));
    }
}
