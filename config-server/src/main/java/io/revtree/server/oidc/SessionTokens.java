package io.revtree.server.oidc;

import io.revtree.server.Issuer;
import io.revtree.server.login.Sessions;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;

/**
 * The content of the record of an {@link IssuerSession}.
 *
 * @param id the newest ID token
 * @param refresh the token for which the issuer gives the next one; empty if there is none
 * @param refreshDue the time from which the ID token is replaced
 * @param claimedUntil the time until which one server alone may use the refresh token
 */
record SessionTokens(String id, String refresh, Instant refreshDue, Instant claimedUntil) {

    static SessionTokens of(Map<String, String> content) {
        return new SessionTokens(
                content.getOrDefault("id_token", ""),
                content.getOrDefault("refresh_token", ""),
                Instant.parse(content.getOrDefault("refresh_due", "")),
                Instant.parse(content.getOrDefault("claimed_until", "")));
    }

    /** Returns whether a record was written under the same settings. The paths of files may differ between servers. */
    static boolean areFor(Issuer issuer, Map<String, String> content) {
        return settings(issuer).equals(content.get("settings"));
    }

    private static String settings(Issuer issuer) {
        return Arrays.<Object>asList(
                        issuer.url(),
                        issuer.audience(),
                        String.valueOf(issuer.client()),
                        String.valueOf(issuer.shellClient()),
                        issuer.nameClaim(),
                        issuer.groupsClaim(),
                        issuer.scopes())
                .toString();
    }

    Map<String, String> content(Issuer issuer) {
        return Map.ofEntries(
                Map.entry(Sessions.ISSUER, issuer.name()),
                Map.entry("settings", settings(issuer)),
                Map.entry("id_token", id),
                Map.entry("refresh_token", refresh),
                Map.entry("refresh_due", refreshDue.toString()),
                Map.entry("claimed_until", claimedUntil.toString()));
    }

    SessionTokens withRefresh(String next) {
        return new SessionTokens(id, next, refreshDue, claimedUntil);
    }

    SessionTokens withClaim(Instant until) {
        return new SessionTokens(id, refresh, refreshDue, until);
    }

    @Override
    public String toString() {
        return "SessionTokens[refreshDue=" + refreshDue + "]";
    }
}
