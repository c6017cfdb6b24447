package io.revtree.server.transport;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Handler for a server that clients reach below a path, such as {@code https://host/revtree/}. It takes the prefix off
 * requests that have it, and notes it for the links in answers. Requests without it are answered too: a proxy may have
 * stripped it, and gRPC clients and probes cannot send one. Thread-safe.
 */
public final class PathPrefix extends Handler.Wrapper {

    private static final String HEADER = "X-Forwarded-Prefix";
    private static final String ATTRIBUTE = "io.revtree.prefix";
    private static final int CHARS_MAX = 256;
    private static final Pattern PLAIN = Pattern.compile("(/(?!\\.\\.?(/|$))[A-Za-z0-9._~%-]+)*");

    private final String configured;
    private final Predicate<String> isOwnPath;

    /**
     * @param configured the result of {@link #check}; if it is empty, a proxy can name the prefix in a header
     * @param isOwnPath tells the paths that begin like one that the server answers
     */
    public PathPrefix(String configured, Predicate<String> isOwnPath, Handler next) {
        super(next);
        this.configured = configured;
        this.isOwnPath = isOwnPath;
    }

    /**
     * Returns a prefix with a slash before it and none behind it; empty for none.
     *
     * @throws IllegalArgumentException if it is not a plain path, or begins like one of the server's own
     */
    public static String check(String given, Predicate<String> isOwnPath) {
        String prefix = plain(given);
        if (prefix == null || (!prefix.isEmpty() && isOwnPath.test(prefix + "/"))) {
            throw new IllegalArgumentException("the path prefix '" + given + "' is not a plain path, or begins like one"
                    + " of the server's own; give one such as /revtree");
        }
        return prefix;
    }

    private static @Nullable String plain(String given) {
        String prefix = given.startsWith("/") ? given : "/" + given;
        prefix = prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
        return prefix.length() <= CHARS_MAX && PLAIN.matcher(prefix).matches() ? prefix : null;
    }

    /** Returns the prefix under which the client of a request reaches the server; empty for none. */
    public static String of(Request request) {
        return request.getAttribute(ATTRIBUTE) instanceof String prefix ? prefix : "";
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        String forwarded = configured.isEmpty() ? request.getHeaders().get(HEADER) : null;
        String prefix = forwarded == null ? configured : plain(forwarded);
        if (prefix == null || prefix.isEmpty()) {
            return super.handle(request, response, callback);
        }
        request.setAttribute(ATTRIBUTE, prefix);
        HttpURI uri = request.getHttpURI();
        String path = String.valueOf(uri.getPath());
        if (isOwnPath.test(prefix + "/") || !isAt(path, prefix)) {
            return super.handle(request, response, callback);
        }
        if (path.equals(prefix)) { // the page's relative URLs need the slash
            response.setStatus(308);
            response.getHeaders().put("Location", prefix + "/" + (uri.getQuery() == null ? "" : "?" + uri.getQuery()));
            callback.succeeded();
            return true;
        }
        HttpURI stripped =
                HttpURI.build(uri).path(path.substring(prefix.length())).asImmutable();
        return super.handle(
                new Request.Wrapper(request) {
                    @Override
                    public HttpURI getHttpURI() {
                        return stripped;
                    }
                },
                response,
                callback);
    }

    /** Returns whether a path is a place or below it. */
    public static boolean isAt(String path, String place) {
        return path.startsWith(place) && (path.length() == place.length() || path.charAt(place.length()) == '/');
    }
}
