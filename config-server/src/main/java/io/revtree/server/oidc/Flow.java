package io.revtree.server.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.Base64URL;
import io.revtree.server.transport.PathPrefix;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * A code flow in progress. It lives in a cookie, so it is bound to one browser, and callers without a login cost the server no
 * memory. State, nonce and the verifier of PKCE are hashes of its secret. The cookie needs no signature: its browser is free to
 * choose all that it has.
 *
 * @param secret a random text that only the browser and the server see
 * @param issuer the name of the issuer
 * @param prefix the path below which the browser reaches the server
 * @param next the place of the page to return to, below the prefix
 */
record Flow(String secret, String issuer, String prefix, String next) {

    private static final int SECONDS_MAX = 15 * 60;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** One slash, and up to 2,000 characters of a URL. */
    private static final Pattern PLACE = Pattern.compile("/(?!/)[!-\\[\\]-~]{0,2000}");

    private static final Pattern WAY_UP = Pattern.compile("(?i)^[^?#]*/(\\.|%2e){2}([/?#]|$)");

    /** @throws IllegalArgumentException if the prefix is not a plain path */
    Flow {
        prefix = PathPrefix.check(prefix, own -> false);
        next = PLACE.matcher(next).matches() && !WAY_UP.matcher(next).find() ? next : "/";
    }

    static Flow begin(String issuer, String prefix, String next) {
        byte[] secret = new byte[32];
        RANDOM.nextBytes(secret);
        return new Flow(Base64URL.encode(secret).toString(), issuer, prefix, next);
    }

    /** Returns the flow of a browser; null if it has none. */
    static @Nullable Flow of(Request request) {
        for (HttpCookie cookie : Request.getCookies(request)) {
            if (cookie.getName().equals(cookieName(request))) {
                try {
                    String[] parts =
                            new Base64URL(cookie.getValue()).decodeToString().split(" ", -1);
                    return parts.length == 4 ? new Flow(parts[0], parts[1], parts[2], parts[3]) : null;
                } catch (IllegalArgumentException e) {
                    return null;
                }
            }
        }
        return null;
    }

    /** Returns the value of {@code Set-Cookie} that keeps this flow. */
    String cookie(Request request) {
        return cookie(
                request,
                Base64URL.encode(String.join(" ", secret, issuer, prefix, next)).toString(),
                SECONDS_MAX);
    }

    /** Returns the value of {@code Set-Cookie} that ends a flow. */
    static String removal(Request request) {
        return cookie(request, "", 0);
    }

    String state() {
        return hash("state " + secret);
    }

    String nonce() {
        return hash("nonce " + secret);
    }

    String verifier() {
        return hash("verifier " + secret);
    }

    String challenge() {
        return hash(verifier());
    }

    /** A strict cookie would not come back with the redirect from the issuer's site. */
    private static String cookie(Request request, String value, int seconds) {
        return cookieName(request) + "=" + value + "; Max-Age=" + seconds + "; Path=/; HttpOnly; SameSite=Lax"
                + (request.isSecure() ? "; Secure" : "");
    }

    /** Browsers let no other host set a cookie whose name begins with {@code __Host-}. */
    private static String cookieName(Request request) {
        return request.isSecure() ? "__Host-revtree_flow" : "revtree_flow";
    }

    private static String hash(String text) {
        try {
            return Base64URL.encode(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)))
                    .toString();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }
}
