package io.revtree.server.login;

import io.revtree.server.Role;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One token in a token file. Immutable. A line has one of these forms:
 *
 * <pre>
 * ROLE HASH NAME
 * #revtree:expires TIME ROLE HASH NAME
 * #revtree:old TIME SUCCESSOR ROLE HASH NAME
 * </pre>
 *
 * <p>Any other line that begins with {@code #} is a comment.
 *
 * @param expiry the first moment at which the token is refused; null for never
 * @param successor for the old token of a rotation, the hash of the new one; otherwise null
 * @param series the id that the tokens of successive rotations share, and to which approvals are bound; see {@link TokenList}
 */
public record TokenLine(
        String name,
        Role role,
        String hash,
        @Nullable Instant expiry,
        @Nullable String successor,
        String series) {

    private static final String EXPIRES = "#revtree:expires ";
    private static final String OLD = "#revtree:old ";
    private static final int SERIES_DIGITS = 16;

    /** Returns the series that a token begins. */
    static String seriesFrom(String hash) {
        return hash.substring(0, Math.min(hash.length(), SERIES_DIGITS));
    }

    /**
     * Parses a line as the first token of a series; returns null for a comment or an empty one.
     *
     * @throws IllegalArgumentException if the line is malformed
     */
    static @Nullable TokenLine parse(String line) {
        int at = line.startsWith(OLD) ? 3 : line.startsWith(EXPIRES) ? 2 : 0;
        if (at == 0 && (line.isBlank() || line.startsWith("#"))) {
            return null;
        }
        String[] parts = line.split(" ", at + 3);
        try {
            return new TokenLine(
                    parts[at + 2],
                    Role.valueOf(parts[at].toUpperCase(Locale.ROOT)),
                    parts[at + 1],
                    at == 0 ? null : Instant.parse(parts[1]),
                    at == 3 ? parts[2] : null,
                    seriesFrom(parts[at + 1]));
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException | DateTimeException e) {
            String start = at == 0 ? "" : at == 2 ? EXPIRES + "TIME " : OLD + "TIME HASH ";
            throw new IllegalArgumentException("is not \"" + start + "ROLE HASH NAME\"", e);
        }
    }

    String format() {
        String start = expiry == null ? "" : isOld() ? OLD + expiry + " " + successor + " " : EXPIRES + expiry + " ";
        return start + role.name().toLowerCase(Locale.ROOT) + " " + hash + " " + name;
    }

    /** Returns whether this is the old token of a rotation. */
    public boolean isOld() {
        return successor != null;
    }

    /** Returns whether the token has expired at a moment. */
    public boolean isExpired(Instant now) {
        return expiry != null && !now.isBefore(expiry);
    }

    /** Returns this as the old token of a rotation, which neither prolongs it nor leaves it a higher role than the new one. */
    TokenLine succeededBy(TokenLine next, Instant end) {
        return new TokenLine(
                name,
                role.includes(next.role) ? next.role : role,
                hash,
                isExpired(end) ? expiry : end,
                next.hash,
                series);
    }

    TokenLine inSeries(String other) {
        return new TokenLine(name, role, hash, expiry, successor, other);
    }
}
