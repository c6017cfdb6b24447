package io.revtree.server;

import io.revtree.FaultKind;
import io.revtree.server.http.HttpFault;
import io.revtree.server.login.Caller;
import io.revtree.server.login.ChangingFile;
import io.revtree.server.login.Login;
import io.revtree.server.login.PrivateFile;
import io.revtree.server.login.TokenLine;
import io.revtree.server.login.TokenList;
import io.revtree.server.transport.Refusal;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * File with the tokens of callers: a line for each, with the role, the SHA-256 hash of the token, the name and any expiry.
 * It is read again when it changes. Only its owner may read it. Several processes can change it at once. Thread-safe.
 */
public final class TokenFile {

    private final PrivateFile file;
    private final TokenList list;
    private final InstantSource clock;
    private final ChangingFile<Index> content;

    /** The tokens of one version of the file. The old tokens of rotations are not found by name. */
    private record Index(Map<String, TokenLine> byHash, Map<String, TokenLine> byName) {}

    /**
     * Creates a view of a file, which need not exist yet.
     *
     * @param file the file
     */
    public TokenFile(Path file) {
        this(file, InstantSource.system());
    }

    TokenFile(Path file, InstantSource clock) {
        this.file = new PrivateFile(file);
        this.list = new TokenList(file, clock);
        this.clock = clock;
        this.content = new ChangingFile<>(file, System::nanoTime, this::read);
    }

    /**
     * Adds a token that never expires, and replaces those that the caller had.
     *
     * @param name the caller, who becomes the author of commits
     * @param role what the caller may do
     * @return the token; the file keeps only its hash
     * @throws IOException if the file cannot be written
     */
    public String add(String name, Role role) throws IOException {
        return list.add(name, role, null, Duration.ZERO);
    }

    /**
     * Removes all tokens of a caller.
     *
     * @param name the caller
     * @return whether there was one
     * @throws IOException if the file cannot be written
     */
    public boolean remove(String name) throws IOException {
        return list.remove(name);
    }

    /**
     * Returns the caller whose token a request has; null if it has no known one.
     *
     * @throws Refusal if the token has expired
     */
    @Nullable
    Caller caller(Request request) {
        String token = Login.token(request);
        TokenLine line = token == null ? null : index().byHash.get(TokenList.hash(token));
        if (line != null && line.isExpired(clock.instant())) {
            throw new Refusal(
                    Refusal.Reason.UNAUTHENTICATED,
                    "the token of " + line.name() + " expired at " + line.expiry()
                            + (line.isOld()
                                    ? "; use the token that has replaced it"
                                    : "; make a new one at the server with revtree token NAME"));
        }
        return callerOf(line);
    }

    @Nullable
    Caller withToken(String token) {
        return callerOf(index().byHash.get(TokenList.hash(token)));
    }

    /** Returns the caller of a name; null if there is no valid token for it. */
    @Nullable
    Caller named(String name) {
        return callerOf(index().byName.get(name));
    }

    private @Nullable Caller callerOf(@Nullable TokenLine line) {
        if (line == null || line.isExpired(clock.instant())) {
            return null;
        }
        return new Caller(
                line.name(), line.role(), false, () -> hasRole(line.hash(), line.role()), false, null, line.series());
    }

    /**
     * Returns the tokens that the file has now.
     *
     * @throws HttpFault if the file cannot be read or others may read it
     */
    private Index index() {
        try {
            return content.get();
        } catch (NoSuchFileException e) {
            return new Index(Map.of(), Map.of());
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

    private Index read(boolean isNew) throws IOException {
        if (isNew) {
            checkPrivate();
        }
        Index index = new Index(new LinkedHashMap<>(), new HashMap<>());
        list.read().forEach(line -> index.byHash.put(line.hash(), line));
        index.byHash.values().stream()
                .filter(line -> !line.isOld())
                .forEach(line -> index.byName.putIfAbsent(line.name(), line));
        return index;
    }

    private boolean hasRole(String hash, Role role) {
        TokenLine line = index().byHash.get(hash);
        return line != null && line.role() == role && !line.isExpired(clock.instant());
    }
}
