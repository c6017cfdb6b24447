package io.revtree.server.oidc;

import io.revtree.server.login.Caller;
import io.revtree.server.login.SessionRecord;
import io.revtree.server.login.Sessions;
import io.revtree.server.oidc.IssuerHttp.GrantRefusedException;
import io.revtree.server.oidc.PageClient.Granted;
import io.revtree.server.oidc.TrustedIssuer.Token;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Session of a browser that an issuer has logged in. It ends with its ID token, which is refreshed from the middle of its life on,
 * so the user's groups are never older than a token. The tokens stay in the session's record. An issuer may take a refresh token only
 * once, so one server claims it in the record, and the others adopt the result. Thread-safe.
 */
final class IssuerSession implements Sessions.Session {

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

    /** The time after which the server that has claimed a refresh counts as dead. */
    private static final Duration CLAIM = Duration.ofSeconds(30);

    private static final Duration CLAIM_POLL = Duration.ofMillis(100);

    private final PageClient client;
    private final TrustedIssuer issuer;
    private final SessionRecord record;

    // Guarded by this.

    /** The tokens with which this object began, until they are verified. */
    private @Nullable SessionTokens unverified;

    /** The newest ID token that this server has verified. */
    private @Nullable Token token;

    private boolean hasEnded;
    private Instant refreshDue = Instant.MIN;
    private IssuerCalls.@Nullable Call<Token> refresh;

    IssuerSession(PageClient client, SessionRecord record, SessionTokens tokens) {
        this.client = client;
        this.issuer = client.issuer();
        this.record = record;
        this.unverified = tokens;
    }

    /** Begins a session with verified tokens, and returns the value of its cookie. */
    static String begin(PageClient client, Granted granted, Token first, Sessions sessions) {
        SessionTokens tokens = tokens(granted.id(), granted.refresh(), first);
        return sessions.begin(
                first.identity(),
                tokens.content(client.issuer().settings()),
                record -> new IssuerSession(client, record, tokens));
    }

    private static SessionTokens tokens(String id, String refresh, Token verified) {
        Instant now = verified.issuer().now();
        Instant middle = now.plus(Duration.between(now, verified.expiry()).dividedBy(2));
        return new SessionTokens(
                id, refresh, refresh.isEmpty() ? Instant.MAX : later(middle, now.plus(RETRY_PAUSE)), Instant.EPOCH);
    }

    @Override
    public @Nullable Caller caller() {
        SessionTokens first;
        synchronized (this) {
            first = unverified;
        }
        if (first != null) {
            adopt(first);
        }
        IssuerCalls.Call<Token> refreshing = refreshIfDue();
        Token valid = validToken();
        if (valid == null && refreshing != null) {
            try {
                valid = refreshing.await();
            } catch (Refusal e) {
                end(); // for good: the user sees the login form, and cannot log out there
            }
        }
        if (valid == null) {
            return null;
        }
        Identity identity = valid.identity();
        return new Caller(identity, () -> isStill(identity));
    }

    /** Returns whether a watch may go on. It never waits, and ends a watch that has begun with other groups. */
    private boolean isStill(Identity identity) {
        refreshIfDue();
        Token valid = validToken();
        return valid != null && valid.identity().equals(identity);
    }

    private synchronized @Nullable Token validToken() {
        return !hasEnded && token != null && token.holds() ? token : null;
    }

    /** Returns the refresh that is in progress; null if there is none. */
    private synchronized IssuerCalls.@Nullable Call<Token> refreshIfDue() {
        if (hasEnded || !issuer.isInForce()) {
            return null;
        }
        if (refresh == null || refresh.isDone()) {
            if (issuer.now().isBefore(refreshDue) && validToken() != null) {
                return null;
            }
            refreshDue = issuer.now().plus(RETRY_PAUSE);
            refresh = issuer.grants().start(this::refreshOrEnd);
        }
        return refresh;
    }

    private Token refreshOrEnd() {
        try {
            return adoptOrRefresh();
        } catch (Refusal e) {
            if (e.reason() == Refusal.Reason.UNAUTHENTICATED) {
                end();
            }
            throw e;
        }
    }

    private Token adoptOrRefresh() {
        for (Map<String, String> content = record.read(); content != null; content = record.read()) {
            SessionTokens stored = SessionTokens.of(content);
            Token valid = adopt(stored);
            Instant now = issuer.now();
            if (valid != null && now.isBefore(stored.refreshDue())) {
                return valid;
            }
            if (stored.refresh().isEmpty()) {
                break;
            }
            SessionTokens claimed = stored.withClaim(now.plus(CLAIM));
            if (!now.isBefore(stored.claimedUntil()) && record.replace(content, claimed.content(issuer.settings()))) {
                return refresh(claimed);
            }
            LockSupport.parkNanos(CLAIM_POLL.toNanos());
        }
        throw SignedToken.refusal("has ended");
    }

    /** Uses the refresh token, and gives up the claim on it whatever happens. */
    private Token refresh(SessionTokens claimed) {
        SessionTokens next = claimed.withClaim(Instant.EPOCH);
        try {
            Granted granted = client.refresh(claimed.refresh());
            next = granted.refresh().isEmpty() ? next : next.withRefresh(granted.refresh());
            if (granted.id().isEmpty()) { // not a refusal, so the last one holds until it expires
                throw new IssuerFault("a refresh returns no ID token, so a session ends when its first token expires");
            }
            Token verified = client.verify(granted);
            if (!Objects.equals(subject(granted.id()), subject(claimed.id()))) {
                throw SignedToken.refusal("belongs to another user");
            }
            next = tokens(granted.id(), next.refresh(), verified);
            keep(verified, next);
            return verified;
        } catch (GrantRefusedException e) {
            if (e.code.equals("invalid_grant")) {
                throw SignedToken.refusal("has been revoked");
            }
            // Other errors say nothing about the user, and would only repeat.
            synchronized (this) {
                refreshDue = token == null ? refreshDue : later(refreshDue, token.expiry());
            }
            throw new IssuerFault("a session ends with its token, since " + e.getMessage(), e);
        } finally {
            boolean _ = record.replace(claimed.content(issuer.settings()), next.content(issuer.settings()));
        }
    }

    /**
     * Takes over the ID token of a record; returns null if it is no longer valid.
     *
     * @throws Refusal if the issuer is away, and its keys are not known
     */
    private @Nullable Token adopt(SessionTokens stored) {
        try {
            SignedToken id = SignedToken.parse(stored.id());
            if (issuer.isInForce()
                    && !issuer.hasExpired(id.claims().getExpirationTime().toInstant())) {
                Token verified = client.verify(id);
                keep(verified, stored);
                return verified;
            }
        } catch (Refusal e) {
            if (e.reason() == Refusal.Reason.BUSY) {
                throw e;
            }
        }
        return null;
    }

    private synchronized void keep(Token verified, SessionTokens stored) {
        unverified = null;
        token = verified;
        refreshDue = later(refreshDue, stored.refreshDue());
    }

    private void end() {
        record.delete(); // first: if the store is away, the request fails and the session stays
        synchronized (this) {
            hasEnded = true;
        }
    }

    private static @Nullable String subject(String idToken) {
        return SignedToken.parse(idToken).claims().getSubject();
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
