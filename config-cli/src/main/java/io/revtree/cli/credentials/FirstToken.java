package io.revtree.cli.credentials;

import io.revtree.service.client.Credentials;
import org.jspecify.annotations.Nullable;

/** The token of a login that is not saved yet. If the server refuses it, the cause lies in the settings of the issuer. */
public record FirstToken(IssuerLogin login) implements Credentials {

    @Override
    public String token() {
        return login.tokens().access();
    }

    @Override
    public String refusal(@Nullable String refused, String reason) {
        IssuerClient issuer = login.issuer();
        TokenClaims claims = TokenClaims.of(token());
        String problem = claims == null
                ? "cannot verify the access token of " + issuer.label() + ", which is opaque"
                : "refuses the token: " + reason;
        return issuer.takesIdToken()
                ? problem
                : problem + "; to log in by the ID token instead, the server's access file needs audience: "
                        + IssuerClient.quote(issuer.id());
    }
}
