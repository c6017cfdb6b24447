package io.revtree.server.login;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Logins of browsers: a cookie for each, which the page gets for a token or for the code that the command line prints.
 * They end when the user logs out, with the token, or else with the server. Thread-safe.
 */
public final class Sessions implements Login {

    /** Attribute of a request whose caller is known by a session. */
    private static final String IN_SESSION = Sessions.class.getName();

    private static final int SESSIONS_MAX = 10_000;

    private final SecureRandom random = new SecureRandom();

    /** The callers by their cookies, the oldest first; guarded by itself. */
    private final Map<String, Caller> callers = new LinkedHashMap<>();

    private @Nullable String code;
    private @Nullable Caller codeCaller;

    /** Returns a new code, with which one browser can log in once. */
    public synchronized String newCode(Caller caller) {
        String made = secret();
        code = made;
        codeCaller = caller;
        return made;
    }

    /** Takes a code, which then ends. Returns whom it was for; null if there is no such code. */
    public synchronized @Nullable Caller redeem(String given) {
        Caller caller = codeCaller;
        if (caller == null || !given.equals(code)) {
            return null;
        }
        code = null;
        codeCaller = null;
        return caller;
    }

    /** Begins a session, and returns the value of its cookie. */
    public String begin(Caller caller) {
        String cookie = secret();
        synchronized (callers) {
            if (callers.size() >= SESSIONS_MAX) {
                callers.remove(callers.keySet().iterator().next());
            }
            callers.put(
                    cookie,
                    new Caller(
                            caller.name(),
                            caller.role(),
                            true,
                            () -> callerOf(cookie) != null && caller.isLoggedIn(),
                            caller.isAnonymous()));
        }
        return cookie;
    }

    private String secret() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns whether the caller is known by the cookie of a session, and can therefore log out. */
    public static boolean isInSession(Request request) {
        return request.getAttribute(IN_SESSION) != null;
    }

    /** Ends the sessions whose cookies a request has. */
    public void end(Request request) {
        synchronized (callers) {
            SessionCookie.values(request).forEach(callers::remove);
        }
    }

    @Override
    public @Nullable Caller caller(Request request) {
        if (!request.getHeaders().contains(HttpHeader.COOKIE) || Login.token(request) != null) {
            return null;
        }
        for (String cookie : SessionCookie.values(request)) {
            Caller caller = callerOf(cookie);
            if (caller != null && caller.isLoggedIn()) {
                request.setAttribute(IN_SESSION, true);
                return caller;
            }
        }
        return null;
    }

    private @Nullable Caller callerOf(String cookie) {
        synchronized (callers) {
            return callers.get(cookie);
        }
    }
}
