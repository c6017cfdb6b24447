package io.revtree.server.login;

import io.revtree.server.transport.PathPrefix;
import java.util.HexFormat;
import java.util.List;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Cookie that keeps a browser's session. A browser has one cookie of a name for all ports of a host, so each server uses
 * a name of its own: with the port that the browser calls, and a hash of the local address and the path prefix, which
 * differ for servers behind one proxy.
 */
public final class SessionCookie {

    private static final String PREFIX = "revtree_session";

    /** Cookies of other servers that a login leaves. Those of servers that are gone would fill the browser's headers. */
    private static final int OTHERS_MAX = 19;

    private SessionCookie() {}

    /** Returns the values of the newest session cookies in a request, whichever server has set them. */
    static List<String> values(Request request) {
        List<HttpCookie> all = all(request);
        return all.stream()
                .skip(Math.max(0, all.size() - OTHERS_MAX - 1))
                .map(HttpCookie::getValue)
                .toList();
    }

    /** Sets the cookie of this server. */
    public static void set(String value, Request request, Response response) {
        String own = name(request);
        add(own + "=" + value, request, response);
        List<String> others = all(request).stream()
                .map(HttpCookie::getName)
                .filter(name -> !name.equals(own))
                .toList();
        // Browsers send the oldest first.
        for (String name : others.subList(0, Math.min(Math.max(0, others.size() - OTHERS_MAX), 2 * OTHERS_MAX))) {
            add(name + "=; Max-Age=0", request, response);
        }
    }

    /** Removes the cookie of this server. */
    public static void remove(Request request, Response response) {
        add(name(request) + "=; Max-Age=0", request, response);
    }

    /** Removes the cookie with a value, if another server has set it. */
    static void removeIfOfOtherServer(String value, Request request, Response response) {
        all(request).stream()
                .filter(cookie ->
                        cookie.getValue().equals(value) && !cookie.getName().equals(name(request)))
                .findFirst()
                .ifPresent(cookie -> add(cookie.getName() + "=; Max-Age=0", request, response));
    }

    private static List<HttpCookie> all(Request request) {
        return Request.getCookies(request).stream()
                .filter(cookie -> cookie.getName().startsWith(PREFIX))
                .toList();
    }

    private static String name(Request request) {
        String arrival = Request.getLocalAddr(request) + " " + Request.getLocalPort(request) + PathPrefix.of(request);
        return PREFIX + "_" + Request.getServerPort(request) + "_"
                + HexFormat.of().toHexDigits(arrival.hashCode());
    }

    private static void add(String cookie, Request request, Response response) {
        response.getHeaders()
                .add(
                        "Set-Cookie",
                        cookie + "; Path=/; HttpOnly; SameSite=Strict" + (request.isSecure() ? "; Secure" : ""));
    }
}
