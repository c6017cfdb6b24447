package io.revtree.cli.credentials;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The tokens that an issuer has given out.
 *
 * @param access the token for the server: the access token, or else the ID token
 * @param expiry the time from which it is renewed before use; null if the issuer has told none
 * @param refresh the token for which the issuer gives new ones; null if there is none
 */
public record Tokens(
        String access, @Nullable Instant expiry, @Nullable String refresh) {

    boolean isExpiredAt(Instant now) {
        return expiry != null && !now.isBefore(expiry);
    }

    @Override
    public String toString() {
        return "Tokens[expiry=" + expiry + "]";
    }
}
