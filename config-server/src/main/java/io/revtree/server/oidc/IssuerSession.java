package io.revtree.server.oidc;

import io.revtree.server.login.Caller;
import io.revtree.server.login.Sessions;
import io.revtree.server.oidc.TrustedIssuer.Token;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Session of a browser that an issuer has logged in. It ends with its ID token, which is refreshed from the middle of its life on,
 * so the user's groups are never older than a token. The tokens stay in the server. Thread-safe.
 */
final class IssuerSession implements Sessions.Session {

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

    private final TrustedIssuer issuer;
    private final String client;

    // Guarded by this.

    /** The newest ID token; null when the session has ended. */
    private @Nullable Token token;

    private @Nullable String refreshToken;
    private Instant refreshDue = Instant.MIN;
    private IssuerCalls.@Nullable Call<Token> refresh;

    private IssuerSession(TrustedIssuer issuer, String client) {
        this.issuer = issuer;
        this.client = client;
    }

    /**
     * Exchanges the code of a flow for a session.
     *
     * @throws Refusal if the issuer is away or refuses the code, or if its ID token is not valid for this flow
     */
    static IssuerSession begin(TrustedIssuer issuer, String client, String code, String redirectUri, Flow flow) {
        Map<String, String> form = Map.of(
                "grant_type", "authorization_code",
                "client_id", client,
                "code", code,
                "redirect_uri", redirectUri,
                "code_verifier", flow.verifier());
        IssuerSession session = new IssuerSession(issuer, client);
        SignedToken id = issuer.grants()
                .start(() -> session.idToken(form))
                .await()
                .orElseThrow(() -> new Refusal(
                        Refusal.Reason.UNAUTHENTICATED,
                        "the issuer " + issuer.settings().name()
                                + " gives no ID token; allow its client the scope openid"));
        Token first = issuer.verify(id, client);
        if (!flow.nonce().equals(id.claims().getClaim("nonce"))) {
            throw SignedToken.refusal("belongs to another login; log in again");
        }
        session.keep(first);
        return session;
    }

    @Override
    public @Nullable Caller caller() {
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
        return token != null && token.holds() ? token : null;
    }

    /** Returns the refresh that is in progress; null if there is none. */
    private synchronized IssuerCalls.@Nullable Call<Token> refreshIfDue() {
        Token last = token;
        String grant = refreshToken;
        if (last == null || grant == null || !issuer.isInForce()) {
            return null;
        }
        if (refresh == null || refresh.isDone()) {
            if (issuer.now().isBefore(refreshDue) && last.holds()) {
                return null;
            }
            refreshDue = issuer.now().plus(RETRY_PAUSE);
            refresh = issuer.grants().start(() -> refresh(last.identity(), grant));
        }
        return refresh;
    }

    private Token refresh(Identity before, String grant) {
        try {
            // An issuer may leave the ID token out here. That is not a refusal, so the last one holds until it expires.
            SignedToken id = idToken(Map.of("grant_type", "refresh_token", "client_id", client, "refresh_token", grant))
                    .orElseThrow(
                            () -> new IssuerFault("a refresh brings no ID token, so a session ends with its first"));
            Token next = issuer.verify(id, client);
            if (!Objects.equals(
                    next.identity().claims().get("sub"), before.claims().get("sub"))) {
                throw SignedToken.refusal("belongs to another user");
            }
            synchronized (this) {
                if (token != null) {
                    keep(next);
                }
            }
            return next;
        } catch (Refusal e) {
            if (e.reason() == Refusal.Reason.UNAUTHENTICATED) {
                end();
            }
            throw e;
        }
    }

    /** Asks the issuer for an ID token, and keeps the refresh token that comes with it. */
    private Optional<SignedToken> idToken(Map<String, String> form) {
        Map<String, Object> answer = issuer.grant(form);
        if (answer.get("refresh_token") instanceof String next) {
            synchronized (this) {
                refreshToken = next;
            }
        }
        if (!(answer.get("id_token") instanceof String text)) {
            return Optional.empty();
        }
        SignedToken id = SignedToken.parse(text);
        if (!client.equals(id.claims().getClaims().getOrDefault("azp", client))) {
            throw SignedToken.refusal("was issued to another client than " + client);
        }
        return Optional.of(id);
    }

    private synchronized void keep(Token next) {
        Instant now = issuer.now();
        Duration half = Duration.between(now, next.expiry()).dividedBy(2);
        token = next;
        refreshDue = now.plus(half.compareTo(RETRY_PAUSE) > 0 ? half : RETRY_PAUSE);
    }

    private synchronized void end() {
        token = null;
        refreshToken = null;
    }
}
