package io.revtree.service.client;

import org.jspecify.annotations.Nullable;

/** The source of the token for one server. Each request asks it, so that a long command outlives a token. Thread-safe. */
@FunctionalInterface
public interface Credentials {

    /** Returns the token for the next request; null for none. */
    @Nullable
    String token();

    /** Tries to replace a token that the server has refused, and returns whether there is another one. */
    default boolean renew(String refused) {
        return false;
    }

    /**
     * Returns the end of the error for a request that the server has not let in, with the remedy.
     *
     * @param refused the token of that request
     * @param reason the server's own words; empty if it has none
     */
    default String refusal(@Nullable String refused, String reason) {
        if (refused != null && refused.contains(".") && !reason.isEmpty()) { // only the tokens of issuers have dots
            return "refuses the token: " + reason;
        }
        return (refused == null ? "needs a token" : "does not know the token, or it has expired")
                + "; make one there with revtree token NAME --role write, and give it in REVTREE_TOKEN or with --token-file";
    }
}
