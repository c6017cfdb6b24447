package io.revtree.server.http;

import io.revtree.service.request.Condition;
import io.revtree.service.request.ContentTag;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RequestException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditional headers of a request (RFC 9110, section 13). Each one holds or is refused: a client that sends one
 * relies on it against lost updates.
 *
 * @param match the bare tags of {@code If-Match}; empty for {@code *}; null if there is no such header
 * @param onlyCreates whether there is {@code If-None-Match: *}
 */
public record Preconditions(@Nullable List<String> match, boolean onlyCreates) {

    private static final String MATCH = "If-Match";
    private static final String NONE_MATCH = "If-None-Match";
    private static final String UNMODIFIED = "If-Unmodified-Since";

    /**
     * Reads the conditions of a write to something that has an entity tag.
     *
     * @throws HttpFault for a condition that cannot be checked
     */
    public static Preconditions of(HttpCall call) {
        List<String> match = tags(call, MATCH);
        List<String> noneMatch = tags(call, NONE_MATCH);
        if (noneMatch != null && !noneMatch.isEmpty()) {
            throw HttpFault.badRequest("a write accepts only If-None-Match: *, which creates and never replaces");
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
    public static void refuse(HttpCall call, String remedy) {
        for (String header : List.of(MATCH, NONE_MATCH, UNMODIFIED)) {
            if (call.header(header) != null) {
                throw HttpFault.badRequest(header + " cannot be checked here; " + remedy);
            }
        }
    }

    /** Returns whether a read is answered with 304, as the client has what it would show. */
    public static boolean isKnown(HttpCall call, String tag) {
        List<String> match = tags(call, MATCH);
        if (match != null && !match.isEmpty() && !match.contains(tag)) {
            throw RequestException.conditionFailed(
                    "the ETag is \"" + tag + "\", and If-Match has another one; read without it");
        }
        List<String> known = tags(call, NONE_MATCH);
        return known != null && (known.isEmpty() || known.contains(tag));
    }

    /** Returns the bare tags in all lines of a header; none for {@code *}; null if the request does not have it. */
    private static @Nullable List<String> tags(HttpCall call, String header) {
        List<String> lines = call.request().getHeaders().getValuesList(header);
        if (lines.isEmpty()) {
            return null;
        }
        String value = String.join(",", lines);
        if (value.strip().equals("*")) {
            return List.of();
        }
        List<String> tags = new ArrayList<>();
        for (String part : value.split(",", -1)) {
            String text = part.strip();
            if (!text.matches("(W/)?\".*\"")) {
                throw HttpFault.badRequest(header + " has " + (text.isEmpty() ? "no tag" : text)
                        + "; put an entity tag in quotes, as the header ETag does");
            }
            tags.add(ContentTag.bare(text));
        }
        return Collections.unmodifiableList(tags);
    }

    /**
     * Returns these conditions for an edit of a place.
     *
     * @param isWhole whether the edit concerns everything below the place
     */
    public List<Condition> onPlace(String path, boolean isWhole) {
        List<Condition> conditions = new ArrayList<>();
        if (onlyCreates) {
            conditions.add(new Condition.Absent(path));
        }
        if (match != null) {
            conditions.add(match.isEmpty() ? new Condition.Present(path) : new Condition.Tagged(path, match, isWhole));
        }
        return conditions;
    }

    /** Returns these conditions for a tag or a branch. */
    public RefCondition onRef() {
        return new RefCondition(onlyCreates, match);
    }
}
