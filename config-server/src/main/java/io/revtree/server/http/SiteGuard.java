package io.revtree.server.http;

import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.Refusal.Reason;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that a browser sends for another site: with a foreign origin, or to a name that somebody else lets
 * lead to this server. Tells browsers which other sites may call it (CORS).
 *
 * @param hosts further names of this server; addresses and {@code localhost} need not be named
 * @param origins further origins whose pages may call the server, such as {@code https://console.example}
 */
public record SiteGuard(Set<String> hosts, Set<String> origins) {

    private static final Pattern ADDRESS = Pattern.compile("localhost|[0-9.]+|\\[[0-9a-f:.]+]");

    /**
     * Checks the headers of a request.
     *
     * @throws Refusal if the request may come from another site
     */
    public void check(Request request) {
        String authority = Request.getServerName(request);
        String host = authority == null ? "" : authority.toLowerCase(Locale.ROOT);
        if (!ADDRESS.matcher(host).matches()
                && !ADDRESS.matcher("[" + host + "]").matches()
                && !hosts.contains(host)) {
            throw new Refusal(
                    Reason.FORBIDDEN,
                    "this server is not known as " + host + "; to allow that name, start it with --host " + host);
        }
        String origin = request.getHeaders().get("Origin");
        if (origin != null && !isOwn(origin, request) && !origins.contains(origin)) {
            throw new Refusal(
                    Reason.FORBIDDEN,
                    "pages of " + origin + " may not call this server; to allow them, start it with --origin "
                            + origin);
        }
    }

    /** Lets the pages of a known origin read a response. */
    public void share(Request request, Response response) {
        if (!origins.isEmpty()) {
            response.getHeaders().put("Vary", "Origin");
        }
        String origin = request.getHeaders().get("Origin");
        if (origin != null && origins.contains(origin)) {
            response.getHeaders()
                    .put("Access-Control-Allow-Origin", origin)
                    .put(
                            "Access-Control-Expose-Headers",
                            "ETag, Location, Retry-After, Revtree-Commit, Revtree-Unrevealed");
        }
    }

    /** Returns whether a request is a preflight: a browser asks what the page of another site may send. */
    public static boolean isPreflight(Request request) {
        return request.getMethod().equals("OPTIONS") && request.getHeaders().contains("Access-Control-Request-Method");
    }

    /** Returns the response to a preflight. It does not allow cookies, so a script of another site needs a token. */
    public static Reply preflight() {
        return Reply.empty(204)
                .with("Access-Control-Allow-Methods", "GET, PUT, PATCH, POST, DELETE")
                .with(
                        "Access-Control-Allow-Headers",
                        "Authorization, Content-Type, If-Match, If-None-Match, Last-Event-ID")
                .with("Access-Control-Max-Age", "600");
    }

    private static boolean isOwn(String origin, Request request) {
        @Nullable String host = request.getHeaders().get("Host");
        String authority = host == null ? request.getHttpURI().getAuthority() : host;
        return origin.equals("http://" + authority) || origin.equals("https://" + authority);
    }
}
