package io.revtree.server.oidc;

import io.revtree.server.Issuer;
import io.revtree.server.oidc.IssuerHttp.GrantRefusedException;
import io.revtree.server.oidc.TrustedIssuer.Token;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Identity;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server as the client of an issuer, which gets and verifies the ID tokens of browsers. Thread-safe.
 *
 * @param issuer an issuer that has a client
 * @param issuers all issuers whose bearer tokens the server accepts
 */
record PageClient(TrustedIssuer issuer, Issuers issuers) {

    /** The answer of the token endpoint. An absent token is empty. */
    record Granted(String id, String access, String refresh) {
        @Override
        public String toString() {
            return "Granted[]";
        }
    }

    /**
     * Exchanges the code of a flow for tokens, which are not verified yet.
     *
     * @throws Refusal if the issuer is away or refuses the code, or gives no ID token for this flow
     */
    Granted redeem(String code, String redirectUri, Flow flow) {
        Map<String, String> form = Map.of("code", code, "redirect_uri", redirectUri, "code_verifier", flow.verifier());
        Granted granted = issuer.grants()
                .start(() -> {
                    try {
                        return grant("authorization_code", form);
                    } catch (GrantRefusedException e) {
                        throw new Refusal(Refusal.Reason.UNAUTHENTICATED, String.valueOf(e.getMessage()), e);
                    }
                })
                .await();
        if (granted.id.isEmpty()) {
            throw refusal("gives no ID token; allow its client the scope openid");
        }
        if (!flow.nonce().equals(SignedToken.parse(granted.id).claims().getClaim("nonce"))) {
            throw SignedToken.refusal("belongs to another login; log in again");
        }
        return granted;
    }

    /** Asks for new tokens. Some issuers need the scopes again, and others refuse those that they did not grant. It blocks. */
    Granted refresh(String token) {
        String scope = String.join(" ", issuer.settings().scopes());
        try {
            return grant("refresh_token", Map.of("refresh_token", token, "scope", scope));
        } catch (GrantRefusedException e) {
            if (!e.code.equals("invalid_scope")) {
                throw e;
            }
            return grant("refresh_token", Map.of("refresh_token", token));
        }
    }

    private Granted grant(String type, Map<String, String> fields) {
        Map<String, String> form = new HashMap<>(fields);
        form.put("grant_type", type);
        form.put("client_id", id());
        Map<String, Object> answer = issuer.grant(form);
        return new Granted(
                Objects.toString(answer.get("id_token"), ""),
                Objects.toString(answer.get("access_token"), ""),
                Objects.toString(answer.get("refresh_token"), ""));
    }

    /**
     * Verifies an ID token.
     *
     * @throws Refusal if it is not valid for this client
     */
    Token verify(SignedToken token) {
        if (!id().equals(token.claims().getClaims().getOrDefault("azp", id()))) {
            throw SignedToken.refusal("was issued to another client than " + id());
        }
        return issuer.verify(token, id());
    }

    /**
     * Verifies the ID token of an answer.
     *
     * @throws Refusal also if the account would be a second user in the shell, who could approve the proposals of the first
     */
    Token verify(Granted granted) {
        Token token = verify(SignedToken.parse(granted.id));
        Issuer own = issuer.settings();
        if (own.shellClient() != null
                && own.nameClaim().equals(Issuer.NAME_CLAIM)
                && issuer.endpoints().isPairwise()) {
            throw refusal("gives a user another sub for each client, so one person would be two users;"
                    + " remove shell-client, or choose a name-claim that is the same for both, such as oid");
        }
        Identity page = token.identity();
        for (TrustedIssuer each : issuers.all()) {
            Identity shell = bearer(granted.access, each.settings());
            if (shell != null && !areOneUser(page, shell)) {
                throw refusal("makes one person two users, " + page.name() + " by the ID token and " + shell.name()
                        + " by the access token; choose a name-claim that is the same in both,"
                        + " or accept only ID tokens with audience: "
                        + Objects.requireNonNullElse(own.shellClient(), id()));
            }
        }
        return token;
    }

    /** Returns the user that an access token would prove under some settings; null if the server would refuse it. */
    private @Nullable Identity bearer(String access, Issuer settings) {
        // A client of its own may get the shell an audience that the access token of the page lacks.
        boolean isLikeShells = settings.equals(issuer.settings())
                && settings.shellClient() != null
                && !settings.audience().equals(settings.shellClient());
        try {
            var claims = SignedToken.parse(access).claims();
            return settings.url().toString().equals(claims.getIssuer())
                            && (isLikeShells || claims.getAudience().contains(settings.audience()))
                    ? Claims.identity(settings, claims.toJSONObject())
                    : null;
        } catch (Refusal e) {
            return null;
        }
    }

    /** Names differ between two entries for one issuer. Proposals then recognize a user by the subject. */
    private static boolean areOneUser(Identity one, Identity other) {
        return Objects.equals(one.issuer(), other.issuer())
                ? one.name().equals(other.name())
                : Stream.of("iss", "sub")
                        .allMatch(claim -> Objects.equals(
                                one.claims().get(claim), other.claims().get(claim)));
    }

    private String id() {
        return Objects.requireNonNull(issuer.settings().client());
    }

    private Refusal refusal(String reason) {
        return new Refusal(
                Refusal.Reason.UNAUTHENTICATED,
                "the issuer " + issuer.settings().name() + " " + reason);
    }
}
