package io.revtree.server.oidc;

import io.revtree.server.Issuer;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Identity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Translation of the claims of a verified token into an identity. */
final class Claims {

    private static final int NAME_CHARS_MAX = 400;

    /** Longer names of claims are left out, since each nested claim repeats the names above it. */
    private static final int CLAIM_CHARS_MAX = 256;

    /** Claims about the token, not about its user. Without them, a refreshed token has an equal identity. */
    private static final Set<String> OF_TOKEN =
            Set.of("exp", "iat", "nbf", "jti", "nonce", "at_hash", "c_hash", "s_hash");

    private Claims() {}

    /**
     * Returns the identity that claims prove.
     *
     * @throws Refusal if they name no user
     */
    static Identity identity(Issuer issuer, Map<String, Object> json) {
        Map<String, List<String>> claims = new HashMap<>();
        json.forEach((name, value) -> flatten(name, value, claims));
        claims.keySet().removeAll(OF_TOKEN);
        claims.replaceAll((name, values) -> List.copyOf(values));
        Set<String> groups = claims.getOrDefault(issuer.groupsClaim(), List.of()).stream()
                .map(group -> group.startsWith("/") ? group.substring(1) : group) // Keycloak writes groups as paths
                .collect(Collectors.toSet());
        return new Identity(
                issuer.name() + ":" + user(issuer, claims), Identity.Ceiling.WRITE, issuer.name(), groups, claims);
    }

    private static String user(Issuer issuer, Map<String, List<String>> claims) {
        List<String> names = claims.getOrDefault(issuer.nameClaim(), List.of());
        if (names.size() != 1 || !isName(names.get(0))) {
            throw SignedToken.refusal("has no claim " + issuer.nameClaim() + " with one line of up to " + NAME_CHARS_MAX
                    + " characters; let the issuer " + issuer.name() + " add it, or change name-claim");
        }
        if (issuer.nameClaim().equals("email") && !List.of("true").equals(claims.get("email_verified"))) {
            throw SignedToken.refusal(
                    claims.containsKey("email_verified")
                            ? "has an email address that is not verified; verify it at the issuer " + issuer.name()
                            : "has no claim email_verified, so its email address is not verified; let the issuer "
                                    + issuer.name()
                                    + " add that claim, or choose another name-claim, such as oid for Entra ID");
        }
        return names.get(0);
    }

    /** Returns whether a text can be an author. A lone surrogate cannot: in UTF-8, it would equal other names. */
    private static boolean isName(String text) {
        return !text.isBlank()
                && text.length() <= NAME_CHARS_MAX
                && text.codePoints()
                        .noneMatch(one -> Character.isISOControl(one) || Character.getType(one) == Character.SURROGATE);
    }

    private static void flatten(String name, @Nullable Object value, Map<String, List<String>> into) {
        if (value == null || name.length() > CLAIM_CHARS_MAX) {
            return;
        }
        if (value instanceof Map<?, ?> members) {
            members.forEach((member, nested) -> flatten(name + "." + member, nested, into));
        } else if (value instanceof List<?> elements) {
            elements.forEach(element -> flatten(name, element, into));
        } else {
            into.computeIfAbsent(name, first -> new ArrayList<>()).add(value.toString());
        }
    }
}
