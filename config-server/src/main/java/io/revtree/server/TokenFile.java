package io.revtree.server;

import io.revtree.FaultKind;
import io.revtree.server.http.HttpFault;
import io.revtree.server.login.Caller;
import io.revtree.server.login.ChangingFile;
import io.revtree.server.login.Login;
import io.revtree.server.login.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * File with the tokens of callers: a line for each, with the role, the SHA-256 hash of the token and the name. It is read
 * again when it changes. Only its owner may read it. Several processes can change it at once. Thread-safe.
 */
public final class TokenFile {

    private static final String PREFIX = "revtree_";
    private static final int TOKEN_BYTES = 32;

    private final PrivateFile file;

    /** The callers by the hashes of their tokens. */
    private final ChangingFile<Map<String, Caller>> content;

    /**
     * Creates a view of a file, which need not exist yet.
     *
     * @param file the file
     */
    public TokenFile(Path file) {
        this.file = new PrivateFile(file);
        this.content = new ChangingFile<>(file, System::nanoTime, this::read);
    }

    /**
     * Adds a token for a caller, and replaces the one that the caller had.
     *
     * @param name the caller, who becomes the author of commits
     * @param role what the caller may do
     * @return the token; the file keeps only its hash
     * @throws IOException if the file cannot be written
     */
    public String add(String name, Role role) throws IOException {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the name of a token is a text on one line");
        }
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        String token = PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        file.change(lines -> {
            List<String> next = without(name, lines);
            next.add(role.name().toLowerCase(Locale.ROOT) + " " + hash(token) + " " + name);
            return next;
        });
        return token;
    }

    /**
     * Removes the token of a caller.
     *
     * @param name the caller
     * @return whether there was one
     * @throws IOException if the file cannot be written
     */
    public boolean remove(String name) throws IOException {
        return file.change(lines -> without(name, lines));
    }

    /**
     * Returns the role of a caller's token.
     *
     * @param name the caller
     * @return the role; null if there is no token of that name
     * @throws IOException if the file cannot be read
     */
    public @Nullable Role role(String name) throws IOException {
        return read(false).values().stream()
                .filter(caller -> caller.name().equals(name))
                .map(Caller::role)
                .findFirst()
                .orElse(null);
    }

    private List<String> without(String name, List<String> lines) throws IOException {
        List<String> others = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Entry entry = entry(lines, i);
            if (entry == null || !entry.name.equals(name)) {
                others.add(lines.get(i));
            }
        }
        return others;
    }

    /** Returns the caller whose token a request has; null if it has no known one. */
    @Nullable
    Caller caller(Request request) {
        String token = Login.token(request);
        return token == null ? null : withToken(token);
    }

    @Nullable
    Caller withToken(String token) {
        return callers().get(hash(token));
    }

    /** Returns the caller of a name; null if there is no token for it. */
    @Nullable
    Caller named(String name) {
        return callers().values().stream()
                .filter(caller -> caller.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the callers by the hashes of their tokens.
     *
     * @throws HttpFault if the file cannot be read or others may read it
     */
    private Map<String, Caller> callers() {
        try {
            return content.get();
        } catch (NoSuchFileException e) {
            return Map.of();
        } catch (IOException e) {
            throw new HttpFault(500, FaultKind.INTERNAL, "the tokens cannot be read", e);
        }
    }

    /**
     * Checks that nobody but the owner can read the file. The group may read a read-only file of root.
     *
     * @throws IOException if others can, with the remedy in its message
     */
    public void checkPrivate() throws IOException {
        file.checkPrivate();
    }

    private Map<String, Caller> read(boolean isNew) throws IOException {
        if (isNew) {
            checkPrivate();
        }
        List<String> lines = file.lines();
        Map<String, Caller> callers = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            Entry entry = entry(lines, i);
            if (entry != null) {
                callers.put(
                        entry.hash, new Caller(entry.name, entry.role, false, () -> hasRole(entry.hash, entry.role)));
            }
        }
        return callers;
    }

    private record Entry(Role role, String hash, String name) {}

    /** Parses a line; returns null for a comment or an empty one. */
    private @Nullable Entry entry(List<String> lines, int index) throws IOException {
        String line = lines.get(index);
        if (line.isBlank() || line.startsWith("#")) {
            return null;
        }
        String[] parts = line.split(" ", 3);
        try {
            return new Entry(Role.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts[1], parts[2]);
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(file.path() + ", line " + (index + 1) + " is not \"ROLE HASH NAME\"; remove it", e);
        }
    }

    private boolean hasRole(String hash, Role role) {
        Caller caller = callers().get(hash);
        return caller != null && caller.role() == role;
    }

    private static String hash(String token) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }
}
