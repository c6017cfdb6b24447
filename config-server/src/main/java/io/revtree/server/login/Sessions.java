package io.revtree.server.login;

import io.revtree.service.access.Identity;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/**
 * Logins of browsers: a cookie for each, which the page gets for a token, for the code that the command line prints, or
 * from an issuer. They end when the user logs out, or with the token.
 *
 * <p>Each request reads its {@link SessionRecord}, so a login and a logout hold at once for all servers of a store. A record has the
 * user's own credential, which each server verifies: a writer of the store cannot make up a login. The session for a code has no
 * credential that could be revoked, so it stays with its server. Thread-safe.
 */
public final class Sessions implements Login {

    /** The member of a record that names its issuer. */
    public static final String ISSUER = "issuer";

    /** Attribute of a request whose caller is known by a session. */
    private static final String IN_SESSION = Sessions.class.getName();

    private static final int SESSIONS_MAX = 10_000;

    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String TOKEN = "token";
    private static final String ROLE = "role";

    private final SessionStore store;
    private final Function<String, @Nullable Caller> tokens;
    private final Resumer issuers;
    private final SecureRandom random = new SecureRandom();

    /** Reads records for watches, which must not wait. Its thread ends when it is idle. */
    private final Executor rechecks =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                Thread thread = new Thread(work, "revtree-sessions");
                thread.setDaemon(true);
                return thread;
            });

    /** The sessions that this server has met, by their cookies, the oldest first; guarded by itself. */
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

    /** Continues a session that another server, or an earlier one, has begun. */
    @FunctionalInterface
    public interface Resumer {

        /** Returns the session of a record with some content; null if it is not one for this server. */
        @Nullable
        Session resume(SessionRecord record, Map<String, String> content);
    }

    private final class Entry {

        /** The name of the issuer; empty for the server's own logins. */
        final String issuer;

        final SessionRecord record;
        final Session session;

        // Guarded by this.

        private CompletableFuture<?> recheck = CompletableFuture.completedFuture(true);
        private long recheckedNanos = System.nanoTime();

        Entry(@Nullable String issuer, SessionRecord record, Session session) {
            this.issuer = Objects.requireNonNullElse(issuer, "");
            this.record = record;
            this.session = session;
        }

        /** Looks in the background for a logout at another server. */
        synchronized void recheck(String cookie) {
            if (recheck.isDone() && System.nanoTime() - recheckedNanos >= RECHECK_NANOS) {
                recheckedNanos = System.nanoTime();
                recheck = CompletableFuture.runAsync(() -> find(cookie), rechecks);
            }
        }
    }

    /**
     * @param tokens returns the caller of a bearer token; null if it is not valid
     * @param issuers resumes the sessions that issuers have begun
     */
    public Sessions(SessionStore store, Function<String, @Nullable Caller> tokens, Resumer issuers) {
        this.store = store;
        this.tokens = tokens;
        this.issuers = issuers;
    }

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

    /**
     * Begins a session that ends with the login of a caller, and returns the value of its cookie.
     *
     * @param token the token that has proven the caller; null for a session at this server alone
     */
    public String begin(Caller caller, @Nullable String token) {
        if (token != null) {
            return begin(
                    caller.identity(), Map.of(TOKEN, token, ROLE, caller.role().name()), record -> sessionOf(caller));
        }
        String cookie = secret();
        keep(cookie, new Entry(caller.identity().issuer(), SessionRecord.inMemory(Map.of()), sessionOf(caller)));
        return cookie;
    }

    /** Begins a session with the content of its record, and returns the value of its cookie. */
    public String begin(Identity owner, Map<String, String> content, Function<SessionRecord, Session> session) {
        String cookie = secret();
        SessionRecord record = store.create(cookie, owner, content);
        keep(cookie, new Entry(owner.issuer(), record, session.apply(record)));
        return cookie;
    }

    private static Session sessionOf(Caller caller) {
        return () -> caller.isLoggedIn() ? caller : null;
    }

    /** Remembers a session, and returns it, or the one of a faster request. */
    private Entry keep(String cookie, Entry entry) {
        synchronized (sessions) {
            if (sessions.size() >= SESSIONS_MAX) {
                makeRoom();
            }
            return sessions.computeIfAbsent(cookie, absent -> entry);
        }
    }

    /** Forgets the oldest session of the issuer with the most. Anybody has tokens of a public issuer, and must not log others out. */
    private void makeRoom() {
        Map<String, Long> counts =
                sessions.values().stream().collect(Collectors.groupingBy(one -> one.issuer, Collectors.counting()));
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

    /** Ends the sessions whose cookies a request has, whichever server has begun them. */
    public void end(Request request, Response response) {
        for (String cookie : SessionCookie.values(request)) {
            Entry entry = find(cookie);
            if (entry != null) {
                entry.record.delete();
                forget(cookie);
                SessionCookie.removeIfOfOtherServer(cookie, request, response);
            }
        }
    }

    @Override
    public @Nullable Caller caller(Request request) {
        if (!request.getHeaders().contains(HttpHeader.COOKIE) || Login.token(request) != null) {
            return null;
        }
        List<String> cookies = new ArrayList<>(SessionCookie.values(request));
        cookies.sort(Comparator.comparing(cookie -> entryOf(cookie) == null)); // each unknown one costs a read
        for (String cookie : cookies) {
            Entry entry = find(cookie);
            Caller caller = entry == null ? null : entry.session.caller();
            if (caller != null) {
                request.setAttribute(IN_SESSION, true);
                return caller.inSession(() -> has(cookie));
            }
        }
        return null;
    }

    /** Returns the session of a cookie, if its record still exists. */
    private @Nullable Entry find(String cookie) {
        Entry known = entryOf(cookie);
        SessionRecord record = known == null ? store.of(cookie) : known.record;
        Map<String, String> content = record.read();
        if (content == null) {
            forget(cookie);
            return null;
        }
        return known == null ? resume(cookie, record, content) : known;
    }

    private @Nullable Entry resume(String cookie, SessionRecord record, Map<String, String> content) {
        String token = content.get(TOKEN);
        if (token == null) {
            Session session = issuers.resume(record, content);
            return session == null ? null : keep(cookie, new Entry(content.get(ISSUER), record, session));
        }
        Caller caller = tokens.apply(token);
        return caller == null || !caller.role().name().equals(content.get(ROLE))
                ? null
                : keep(cookie, new Entry(caller.identity().issuer(), record, sessionOf(caller)));
    }

    /** Returns whether the session of a cookie has neither been logged out nor made room for another. It never waits. */
    boolean has(String cookie) {
        Entry entry = entryOf(cookie);
        if (entry != null) {
            entry.recheck(cookie);
        }
        return entry != null;
    }

    private void forget(String cookie) {
        synchronized (sessions) {
            sessions.remove(cookie);
        }
    }

    private @Nullable Entry entryOf(String cookie) {
        synchronized (sessions) {
            return sessions.get(cookie);
        }
    }
}
