package io.revtree.server;

import io.revtree.server.login.Caller;
import io.revtree.service.access.Access;
import io.revtree.service.access.Identity;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The callers who can log in to a server, by name. An approval counts only while its approver is one of them. Thread-safe. */
final class KnownCallers {

    private final List<TokenFile> files = new CopyOnWriteArrayList<>();
    private final Set<Identity> withoutToken = ConcurrentHashMap.newKeySet();

    /** Adds the tokens of a file, which also give client certificates their roles. */
    void add(TokenFile file) {
        files.add(file);
    }

    /** Adds a caller who lasts as long as the server: the admin of the login link, or the anonymous one. */
    void add(Caller caller) {
        withoutToken.add(caller.identity());
    }

    /**
     * Returns an earlier caller with its present role; null if its token has been removed. A user of an issuer keeps the groups of
     * then, since an issuer tells them only at a login.
     */
    @Nullable
    Identity current(Identity earlier) {
        if (earlier.issuer() != null || withoutToken.contains(earlier)) {
            return earlier;
        }
        for (TokenFile file : files) {
            Caller caller = file.named(earlier.name());
            if (caller != null) {
                return caller.identity();
            }
        }
        return null;
    }

    /** Returns these callers without the users of the issuers that are removed. */
    Access.Callers without(Predicate<Identity> isRemoved) {
        return new Access.Callers() {
            @Override
            public @Nullable Identity now(Identity earlier) {
                return isRemoved.test(earlier) ? null : current(earlier);
            }

            @Override
            public boolean hasToken(String name, String series) {
                return files.stream()
                        .map(file -> file.named(name))
                        .anyMatch(
                                caller -> caller != null && caller.tokenSeries().equals(series));
            }
        };
    }

    /** Returns the caller of a token; null if no file has it. */
    @Nullable
    Caller withToken(String token) {
        return files.stream()
                .map(file -> file.withToken(token))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
