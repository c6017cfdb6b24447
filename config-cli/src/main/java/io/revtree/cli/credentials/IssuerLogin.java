package io.revtree.cli.credentials;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A login at a server, with all that its renewal needs. The endpoints are those of the time of the login, so a server cannot
 * direct the refresh token elsewhere later.
 *
 * @param issuer the issuer of the tokens
 * @param tokenEndpoint the place where they are renewed
 * @param revocationEndpoint the place where they are revoked; null if the issuer has none
 * @param scope the scopes that were asked for; null if an earlier release has saved the login
 * @param tokens the newest tokens
 */
public record IssuerLogin(
        IssuerClient issuer,
        URI tokenEndpoint,
        @Nullable URI revocationEndpoint,
        @Nullable String scope,
        Tokens tokens) {

    IssuerLogin with(Tokens newer) {
        return new IssuerLogin(issuer, tokenEndpoint, revocationEndpoint, scope, newer);
    }
}
