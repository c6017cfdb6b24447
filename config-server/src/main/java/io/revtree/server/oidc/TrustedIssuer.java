package io.revtree.server.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import io.revtree.server.Issuer;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Identity;
import java.net.URI;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** An issuer with its keys, which verifies its tokens. Thread-safe. */
final class TrustedIssuer {

    /** How far the clocks of issuer and server may differ. */
    private static final Duration SKEW = Duration.ofSeconds(30);

    private final Issuer settings;
    private final InstantSource time;
    private final Predicate<TrustedIssuer> inForce;
    private final IssuerHttp http;
    private final Published<JWKSet> keys;
    private final Published<Endpoints> endpoints;

    /** Calls for browsers, apart from those for keys: anybody can begin one. */
    private final IssuerCalls grants;

    /**
     * The addresses for the code flow.
     *
     * @param isPairwise whether a user has another {@code sub} for each client
     */
    record Endpoints(URI authorization, URI token, boolean isPairwise) {}

    /** A token that was valid when it was verified. */
    record Token(TrustedIssuer issuer, Identity identity, Instant expiry, JWK key) {

        /** Returns whether the token is still valid, and its key and its issuer are still trusted. It never waits. */
        boolean holds() {
            if (issuer.hasExpired(expiry) || !issuer.isInForce()) {
                return false;
            }
            JWKSet published = issuer.keys.known();
            return published != null && published.getKeys().contains(key);
        }
    }

    TrustedIssuer(Issuer settings, InstantSource time, Duration patience, Predicate<TrustedIssuer> inForce) {
        this.settings = settings;
        this.time = time;
        this.inForce = inForce;
        IssuerHttp requests = new IssuerHttp(settings);
        IssuerCalls documents = new IssuerCalls(settings.name(), patience);
        http = requests;
        keys = new Published<>(documents, time, () -> fetchKeys(requests));
        endpoints = new Published<>(documents, time, () -> fetchEndpoints(requests));
        grants = new IssuerCalls(settings.name(), patience);
    }

    Issuer settings() {
        return settings;
    }

    IssuerCalls grants() {
        return grants;
    }

    Instant now() {
        return time.instant();
    }

    /** Returns whether the server still has this issuer, with the same settings. */
    boolean isInForce() {
        return inForce.test(this);
    }

    /**
     * Returns the addresses for the code flow.
     *
     * @throws Refusal if they are not known, and the issuer is away
     */
    Endpoints endpoints() {
        return endpoints.current();
    }

    /** Asks the token endpoint for tokens. It blocks, and belongs in a call of {@link #grants}. */
    Map<String, Object> grant(Map<String, String> form) {
        return http.post(endpoints().token, form);
    }

    /** Returns whether a verified token is still valid. Unlike {@link Token#holds}, it waits for keys that are overdue. */
    boolean accepts(Token token) {
        return isInForce() && keys.current().getKeys().contains(token.key) && !hasExpired(token.expiry);
    }

    /**
     * Verifies a token.
     *
     * @param audience the value that its claim {@code aud} must have
     * @throws Refusal if it is not valid, or the issuer is away and its key is not known
     */
    Token verify(SignedToken token, String audience) {
        JWTClaimsSet claims = token.claims();
        if (!settings.url().toString().equals(claims.getIssuer())) {
            throw SignedToken.refusal("is not from the issuer " + settings.name());
        }
        JWK key = signer(token);
        if (!claims.getAudience().contains(audience)) {
            throw SignedToken.refusal("is meant for another audience; ask the issuer " + settings.name()
                    + " for one with " + audience + " in its claim aud");
        }
        if (claims.getExpirationTime() == null) {
            throw SignedToken.refusal("has no claim exp; ask the issuer " + settings.name() + " for one that expires");
        }
        Instant expiry = claims.getExpirationTime().toInstant();
        if (hasExpired(expiry)) {
            throw SignedToken.refusal("has expired; log in again, or get a new one from the issuer " + settings.name());
        }
        if (claims.getNotBeforeTime() != null
                && now().plus(SKEW).isBefore(claims.getNotBeforeTime().toInstant())) {
            throw SignedToken.refusal(
                    "is not valid yet; compare the clocks of this server and of the issuer " + settings.name());
        }
        return new Token(this, Claims.identity(settings, claims.toJSONObject()), expiry, key);
    }

    private JWK signer(SignedToken token) {
        JWK key = token.signer(keys.current());
        if (key == null) {
            key = token.signer(keys.renewed()); // the issuer may have rotated its keys
        }
        if (key == null) {
            throw SignedToken.refusal(
                    "is not signed by a current key of the issuer " + settings.name() + "; get a new one");
        }
        return key;
    }

    boolean hasExpired(Instant expiry) {
        return !now().minus(SKEW).isBefore(expiry);
    }

    private static JWKSet fetchKeys(IssuerHttp http) {
        Path file = http.issuer().keysFile();
        URI url = http.issuer().keysUrl();
        try {
            return JWKSet.parse(
                    file != null
                            ? IssuerHttp.read(file)
                            : http.get(url != null ? url : Discovery.fetch(http).endpoint("jwks_uri")));
        } catch (ParseException e) {
            throw new IssuerFault("its keys are not a JWK set: " + e.getMessage(), e);
        }
    }

    private static Endpoints fetchEndpoints(IssuerHttp http) {
        Discovery discovery = Discovery.fetch(http);
        return new Endpoints(
                discovery.endpoint("authorization_endpoint"),
                discovery.endpoint("token_endpoint"),
                List.of("pairwise").equals(discovery.members().get("subject_types_supported")));
    }
}
