package io.revtree.cli.login;

import io.revtree.cli.credentials.IssuerAnswer;
import io.revtree.cli.credentials.IssuerClient;
import io.revtree.cli.credentials.IssuerLogin;
import io.revtree.cli.credentials.Tokens;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One login by the device flow (RFC 8628): the user enters a code at the issuer, in a browser on any machine, while the shell
 * asks for the outcome.
 *
 * @param issuer the issuer
 * @param notes takes the lines for the user
 * @param clock the time
 * @param pause waits between two questions
 */
record DeviceFlow(IssuerClient issuer, Consumer<String> notes, InstantSource clock, Consumer<Duration> pause) {

    private static final long INTERVAL_SECONDS = 5;
    private static final long SLOW_DOWN_SECONDS = 5;
    private static final long INTERVAL_SECONDS_MAX = 60;
    private static final long LIFETIME_SECONDS_MAX = 3600;

    /** Shows the code, and waits for the user. */
    IssuerLogin run(List<String> scopes) {
        IssuerAnswer endpoints = issuer.discover();
        if (!endpoints.has("device_authorization_endpoint")) {
            throw new StoreException(
                    issuer.label()
                            + " does not have the device flow; switch it on there, or give one of its tokens with --token-file");
        }
        URI tokenEndpoint = endpoints.address("token_endpoint");
        URI revocationEndpoint = endpoints.has("revocation_endpoint") ? endpoints.address("revocation_endpoint") : null;

        // An issuer that demands PKCE of a client does so in this flow too. Others ignore the parameters.
        String verifier = newVerifier();
        String scope = String.join(" ", scopes);
        IssuerAnswer code = issuer.post(
                endpoints.address("device_authorization_endpoint"),
                Map.of("scope", scope, "code_challenge_method", "S256", "code_challenge", challenge(verifier)));
        Map<String, String> grant = Map.of(
                "grant_type",
                "urn:ietf:params:oauth:grant-type:device_code",
                "device_code",
                code.text("device_code"),
                "code_verifier",
                verifier);

        // Google keeps the spelling of a draft.
        String member =
                code.has("verification_url") && !code.has("verification_uri") ? "verification_url" : "verification_uri";
        boolean linkHasCode = code.has(member + "_complete");
        URI link = code.address(linkHasCode ? member + "_complete" : member);
        notes.accept("to log in, open " + link.toASCIIString() + " and " + (linkHasCode ? "confirm" : "enter")
                + " the code " + IssuerClient.quote(code.text("user_code")));
        return new IssuerLogin(issuer, tokenEndpoint, revocationEndpoint, scope, await(tokenEndpoint, grant, code));
    }

    private static String newVerifier() {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    private static String challenge(String verifier) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(StandardCharsets.US_ASCII));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private Tokens await(URI endpoint, Map<String, String> grant, IssuerAnswer code) {
        long lifetime = Math.min(code.seconds("expires_in", LIFETIME_SECONDS_MAX), LIFETIME_SECONDS_MAX);
        Instant end = clock.instant().plusSeconds(lifetime);
        long seconds = Math.min(code.seconds("interval", INTERVAL_SECONDS), lifetime);
        StoreUnavailableException outage = null;
        while (clock.instant().isBefore(end)) {
            try {
                return issuer.tokens(endpoint, grant, clock.instant());
            } catch (IssuerClient.RefusedException e) {
                outage = null;
                switch (e.code()) {
                    case "authorization_pending" -> {}
                    case "slow_down" -> seconds += SLOW_DOWN_SECONDS;
                    case "access_denied" -> throw new CommandFault("the login was denied at " + issuer.label(), e);
                    case "expired_token" -> throw expired();
                    default -> throw e;
                }
            } catch (StoreUnavailableException e) {
                if (outage == null) {
                    notes.accept(issuer.label() + " does not answer; still waiting");
                }
                outage = e;
                seconds = Math.max(seconds, Math.min(seconds * 2, INTERVAL_SECONDS_MAX));
            }
            pause.accept(Duration.ofSeconds(seconds));
        }
        throw outage != null ? outage : expired();
    }

    private static CommandFault expired() {
        return new CommandFault("the code has expired; run revtree login again for a new one");
    }
}
