package io.revtree.server;

import io.revtree.FaultKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditional headers of a write (RFC 9110, section 13). Each one holds or is refused: a client that sends one
 * relies on it against lost updates.
 *
 * @param match the value of {@code If-Match}; null if there is none
 * @param onlyCreates whether there is {@code If-None-Match: *}
 */
record Preconditions(@Nullable EntityTags match, boolean onlyCreates) {

    private static final String MATCH = "If-Match";
    private static final String NONE_MATCH = "If-None-Match";
    private static final String UNMODIFIED = "If-Unmodified-Since";

    /**
     * Reads the conditions of a write to something that has an entity tag.
     *
     * @throws HttpFault for a condition that cannot be checked
     */
    static Preconditions of(Call call) {
        EntityTags match = EntityTags.of(call, MATCH);
        EntityTags noneMatch = EntityTags.of(call, NONE_MATCH);
        if (noneMatch != null && !noneMatch.isAny()) {
            throw HttpFault.badRequest("a write knows If-None-Match: * alone, which creates and never replaces");
        }
        if (match == null && call.header(UNMODIFIED) != null) {
            throw HttpFault.badRequest(UNMODIFIED + " cannot be checked here; send If-Match with the ETag of a GET");
        }
        return new Preconditions(match, noneMatch != null);
    }

    /**
     * Refuses the conditions of a write to something that has no entity tag.
     *
     * @param remedy what the client can do instead
     */
    static void refuse(Call call, String remedy) {
        for (String header : List.of(MATCH, NONE_MATCH, UNMODIFIED)) {
            if (call.header(header) != null) {
                throw HttpFault.badRequest(header + " cannot be checked here; " + remedy);
            }
        }
    }

    /** Returns whether a read is answered with 304, as the client has what it would show. */
    static boolean isKnown(Call call, String tag) {
        EntityTags match = EntityTags.of(call, MATCH);
        if (match != null && !match.include(tag)) {
            throw failed("the ETag is \"" + tag + "\", and If-Match has another one; read without it");
        }
        EntityTags known = EntityTags.of(call, NONE_MATCH);
        return known != null && known.include(tag);
    }

    boolean isEmpty() {
        return match == null && !onlyCreates;
    }

    /** Returns the fault for a condition that does not hold. */
    static HttpFault failed(String message) {
        return new HttpFault(412, FaultKind.CONFLICT, message);
    }
}
