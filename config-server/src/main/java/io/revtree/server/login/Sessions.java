package io.revtree.server.login;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Logins of browsers: a cookie for each, which the page gets for a token, for the code that the command line prints, or
 * from an issuer. They end when the user logs out, with the token, or else with the server. Thread-safe.
 */
public final class Sessions implements Login {

    /** Attribute of a request whose caller is known by a session. */
    private static final String IN_SESSION = Sessions.class.getName();

    private static final int SESSIONS_MAX = 10_000;

    private final SecureRandom random = new SecureRandom();

    /** The sessions by their cookies, the oldest first; guarded by itself. */
    private final Map<String, Entry> sessions = new LinkedHashMap<>();

    private @Nullable String code;
    private @Nullable Caller codeCaller;

    /** The login behind a cookie. */
    @FunctionalInterface
    public interface Session {

        /** Returns the caller for one request; null if the login has ended. */
        @Nullable
        Caller caller();
    }

    /** A session with the name of its issuer, which is empty for the server's own logins. */
    private record Entry(String issuer, Session session) {}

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

    /** Begins a session that ends with the login of a caller, and returns the value of its cookie. */
    public String begin(Caller caller) {
        return begin(caller.identity().issuer(), () -> caller.isLoggedIn() ? caller : null);
    }

    /** Begins a session, and returns the value of its cookie. */
    public String begin(@Nullable String issuer, Session session) {
        String cookie = secret();
        synchronized (sessions) {
            if (sessions.size() >= SESSIONS_MAX) {
                makeRoom();
            }
            sessions.put(cookie, new Entry(Objects.requireNonNullElse(issuer, ""), session));
        }
        return cookie;
    }

    /** Ends the oldest session of the issuer that has the most. Anybody has tokens of a public issuer, and must not log others out. */
    private void makeRoom() {
        Map<String, Long> counts =
                sessions.values().stream().collect(Collectors.groupingBy(Entry::issuer, Collectors.counting()));
        String largest =
                Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
        sessions.entrySet().stream()
                .filter(one -> one.getValue().issuer.equals(largest))
                .findFirst()
                .ifPresent(oldest -> sessions.remove(oldest.getKey()));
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
        synchronized (sessions) {
            SessionCookie.values(request).forEach(sessions::remove);
        }
    }

    @Override
    public @Nullable Caller caller(Request request) {
        if (!request.getHeaders().contains(HttpHeader.COOKIE) || Login.token(request) != null) {
            return null;
        }
        for (String cookie : SessionCookie.values(request)) {
            Entry entry = entryOf(cookie);
            Caller caller = entry == null ? null : entry.session.caller();
            if (caller != null) {
                request.setAttribute(IN_SESSION, true);
                return caller.inSession(() -> has(cookie));
            }
        }
        return null;
    }

    /** Returns whether the session of a cookie has neither been logged out nor made room for another. */
    boolean has(String cookie) {
        return entryOf(cookie) != null;
    }

    private @Nullable Entry entryOf(String cookie) {
        synchronized (sessions) {
            return sessions.get(cookie);
        }
    }
}
