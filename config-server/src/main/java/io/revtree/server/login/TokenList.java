package io.revtree.server.login;

import io.revtree.server.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain TokenLine lines} of a token file, as the command line edits them. Each call reads the whole file. Thread-safe.
 *
 * <p>A token continues the series of those that stay valid beside it. A line {@code #revtree:series SERIES HASH} records that for the time
 * after their lines are gone.
 */
public final class TokenList {

    private static final String PREFIX = "revtree_";
    private static final String SERIES = "#revtree:series ";
    private static final int TOKEN_BYTES = 32;

    private final PrivateFile file;
    private final InstantSource clock;

    /** Creates a view of a file, which need not exist yet. */
    public TokenList(Path file, InstantSource clock) {
        this.file = new PrivateFile(file);
        this.clock = clock;
    }

    /** Returns the tokens in the order of the file, including expired ones. */
    public List<TokenLine> read() throws IOException {
        return List.copyOf(parse(file.lines()).values());
    }

    /**
     * Adds and returns a token, which replaces those of the same name.
     *
     * @param lifetime null for a token that never expires
     * @param keepOld the longest time for which the earlier tokens stay valid; zero to revoke them
     */
    public String add(String name, Role role, @Nullable Duration lifetime, Duration keepOld) throws IOException {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the name of a token must be one line of text");
        }
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        String token = PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        file.change(lines -> {
            Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            Map<Integer, TokenLine> tokens = parse(lines);
            String series = tokens.values().stream()
                    .filter(each -> each.name().equals(name) && !keepOld.isZero() && !each.isExpired(now))
                    .map(TokenLine::series)
                    .findFirst()
                    .orElse(TokenLine.seriesFrom(hash(token)));
            TokenLine added =
                    new TokenLine(name, role, hash(token), lifetime == null ? null : now.plus(lifetime), null, series);
            tokens.replaceAll(
                    (index, each) -> each.name().equals(name) ? each.succeededBy(added, now.plus(keepOld)) : each);
            List<String> next = format(lines, tokens, now);
            append(added, next);
            return next;
        });
        return token;
    }

    /** Removes all tokens of a name, and returns whether there was one. */
    public boolean remove(String name) throws IOException {
        return file.change(lines -> {
            Map<Integer, TokenLine> tokens = parse(lines);
            return tokens.values().removeIf(each -> each.name().equals(name))
                    ? format(lines, tokens, clock.instant())
                    : lines;
        });
    }

    /** Returns the tokens by the indexes of their lines. */
    private Map<Integer, TokenLine> parse(List<String> lines) throws IOException {
        Map<Integer, TokenLine> tokens = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                TokenLine token = TokenLine.parse(lines.get(i));
                if (token != null) {
                    tokens.put(i, token);
                }
            } catch (IllegalArgumentException e) {
                throw new IOException(file.path() + ", line " + (i + 1) + " " + e.getMessage() + "; remove it", e);
            }
        }
        // Release 0.3 leaves the lines with an expiry behind when it replaces or removes a token.
        Set<String> permanent = tokens.values().stream()
                .filter(each -> each.expiry() == null)
                .map(TokenLine::name)
                .collect(Collectors.toSet());
        tokens.values().removeIf(each -> each.expiry() != null && !each.isOld() && permanent.contains(each.name()));
        Set<String> hashes = tokens.values().stream().map(TokenLine::hash).collect(Collectors.toSet());
        tokens.values().removeIf(each -> each.isOld() && !hashes.contains(each.successor()));
        findSeries(lines, tokens);
        return tokens;
    }

    /** A rotation by an earlier release writes no line for the series, so the oldest of its old tokens gives it. */
    private static void findSeries(List<String> lines, Map<Integer, TokenLine> tokens) {
        Map<String, String> byHash = new HashMap<>();
        lines.stream()
                .filter(line -> line.startsWith(SERIES))
                .map(line -> line.split(" ", -1))
                .filter(parts -> parts.length == 3)
                .forEach(parts -> byHash.put(parts[2], parts[1]));
        tokens.values().stream()
                .filter(TokenLine::isOld)
                .forEach(old -> byHash.putIfAbsent(old.successor(), byHash.getOrDefault(old.hash(), old.series())));
        tokens.replaceAll((index, each) ->
                each.inSeries(byHash.getOrDefault(each.isOld() ? each.successor() : each.hash(), each.series())));
    }

    /** Returns the comments of some lines with the tokens in their places, except the expired old tokens of rotations. */
    private static List<String> format(List<String> lines, Map<Integer, TokenLine> tokens, Instant now) {
        List<String> next = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            TokenLine token = tokens.get(i);
            if (token != null && !(token.isOld() && token.isExpired(now))) {
                append(token, next);
            } else if (TokenLine.parse(lines.get(i)) == null && !lines.get(i).startsWith(SERIES)) {
                next.add(lines.get(i));
            }
        }
        return next;
    }

    private static void append(TokenLine token, List<String> lines) {
        lines.add(token.format());
        if (!token.isOld() && !token.series().equals(TokenLine.seriesFrom(token.hash()))) {
            lines.add(SERIES + token.series() + " " + token.hash());
        }
    }

    /** Returns the hash that the file has for a token. */
    public static String hash(String token) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }
}
