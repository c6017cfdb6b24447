package io.revtree.service.access;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A caller as a login has proven it. Immutable.
 *
 * @param name the author of the caller's commits; no two callers share one
 * @param ceiling the most that any rule can grant
 * @param issuer the name that the server has for the caller's OpenID Connect issuer; null for the server's own tokens
 * @param groups the caller's groups at that issuer
 * @param claims the values of each claim as texts; the name of a nested claim has its parts joined by dots
 */
public record Identity(
        String name, Ceiling ceiling, @Nullable String issuer, Set<String> groups, Map<String, List<String>> claims) {

    /** The roles of callers, from the least to the most. */
    public enum Ceiling {
        /** The caller changes nothing. */
        READ,
        /** The caller can write and approve. */
        WRITE,
        /** The caller needs no rule, but may not reveal: everybody who reaches a server without logins is one. */
        ANONYMOUS_ADMIN,
        /** The caller needs no rule. */
        ADMIN
    }

    /** Copies the collections. */
    public Identity {
        groups = Set.copyOf(groups);
        claims = Map.copyOf(claims);
    }

    /**
     * Creates a caller with one of the server's own tokens.
     *
     * @param name the name of the token
     * @param ceiling its role
     */
    public Identity(String name, Ceiling ceiling) {
        this(name, ceiling, null, Set.of(), Map.of());
    }
}
