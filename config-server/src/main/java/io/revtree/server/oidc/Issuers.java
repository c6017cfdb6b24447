package io.revtree.server.oidc;

import io.revtree.server.Issuer;
import io.revtree.server.login.Caller;
import io.revtree.server.login.Login;
import io.revtree.server.login.SessionRecord;
import io.revtree.server.login.Sessions;
import io.revtree.server.oidc.TrustedIssuer.Token;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Identity;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** Login by the bearer tokens of the issuers that are in force. No issuer is called before a login needs it. Thread-safe. */
public final class Issuers implements Login {

    /** How long a request waits for an issuer at most. */
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    /** The length of all remembered tokens together; their identities take a few times as much. */
    private static final int VERIFIED_CHARS_MAX = 2 << 20;

    private final Supplier<List<Issuer>> inForce;
    private final InstantSource time;
    private final Duration patience;
    private volatile Known known = new Known(List.of(), Map.of());

    /** Tokens whose signature need not be checked again, the least recently used first; guarded by itself. */
    private final Map<String, Token> verified = new LinkedHashMap<>(16, 0.75f, true);

    /** Guarded by {@link #verified}. */
    private int verifiedChars;

    private record Known(List<Issuer> settings, Map<String, TrustedIssuer> byName) {}

    /** @throws IllegalArgumentException if two issuers have one name */
    public Issuers(Supplier<List<Issuer>> inForce, InstantSource time, Duration patience) {
        this.inForce = inForce;
        this.time = time;
        this.patience = patience;
        if (byName().size() < known.settings.size()) {
            throw new IllegalArgumentException("two issuers have the same name; rename one");
        }
    }

    @Override
    public @Nullable Caller caller(Request request) {
        String text = Login.token(request);
        return text == null ? null : caller(text);
    }

    private @Nullable Caller caller(String text) {
        if (!SignedToken.isMeant(text) || byName().isEmpty()) {
            return null;
        }
        Token token;
        synchronized (verified) {
            token = verified.get(text);
        }
        if (token == null || !token.issuer().accepts(token)) {
            token = verify(SignedToken.parse(text));
            remember(text, token);
        }
        return new Caller(token.identity(), token::holds);
    }

    /** Returns the caller of a bearer token; null if it cannot be verified. */
    public @Nullable Caller withToken(String text) {
        try {
            return caller(text);
        } catch (Refusal e) {
            return null;
        }
    }

    /** Returns the session that an issuer has begun at any server; null if this one does not have that issuer with those settings. */
    public Sessions.@Nullable Session resume(SessionRecord record, Map<String, String> content) {
        TrustedIssuer issuer = named(content.getOrDefault(Sessions.ISSUER, ""));
        return issuer != null && SessionTokens.areFor(issuer.settings(), content)
                ? new IssuerSession(new PageClient(issuer, this), record, SessionTokens.of(content))
                : null;
    }

    /** Returns a login that refuses the callers of another one whose names could be those of an issuer's users. */
    public Login reservingNames(Login other) {
        return request -> {
            Caller caller = other.caller(request);
            int colon = caller == null || caller.ofIssuer() != null
                    ? -1
                    : caller.name().indexOf(':');
            if (caller != null && colon > 0 && named(caller.name().substring(0, colon)) != null) {
                throw new Refusal(
                        Refusal.Reason.UNAUTHENTICATED,
                        "the name " + caller.name() + " is reserved for a user of the issuer "
                                + caller.name().substring(0, colon) + "; use a token with another name");
            }
            return caller;
        };
    }

    /** Returns whether an earlier caller is the user of an issuer that the server no longer has. */
    public boolean hasRemoved(Identity earlier) {
        String issuer = earlier.issuer();
        return issuer != null && named(issuer) == null;
    }

    Collection<TrustedIssuer> all() {
        return byName().values();
    }

    @Nullable
    TrustedIssuer named(String name) {
        return byName().get(name);
    }

    /** Verifies a token with the issuer that it names. Issuers can share a URL, and differ in their audience. */
    private Token verify(SignedToken token) {
        List<TrustedIssuer> named = all().stream()
                .filter(one ->
                        one.settings().url().toString().equals(token.claims().getIssuer()))
                .toList();
        if (named.isEmpty()) {
            throw SignedToken.refusal("is from an issuer that this server does not trust;"
                    + " its claim iss must equal the url of an issuer exactly");
        }
        TrustedIssuer issuer = named.stream()
                .filter(one ->
                        token.claims().getAudience().contains(one.settings().audience()))
                .findFirst()
                .orElse(named.get(0));
        return issuer.verify(token, issuer.settings().audience());
    }

    private void remember(String text, Token token) {
        synchronized (verified) {
            if (verified.put(text, token) == null) {
                verifiedChars += text.length();
            }
            for (Iterator<String> oldest = verified.keySet().iterator(); verifiedChars > VERIFIED_CHARS_MAX; ) {
                verifiedChars -= oldest.next().length();
                oldest.remove();
            }
        }
    }

    private Map<String, TrustedIssuer> byName() {
        Known last = known;
        return last.settings.equals(inForce.get()) ? last.byName : update();
    }

    /** Takes over changed settings. An unchanged issuer keeps its keys and its logins. */
    private synchronized Map<String, TrustedIssuer> update() {
        List<Issuer> settings = List.copyOf(inForce.get());
        Map<String, TrustedIssuer> byName = new LinkedHashMap<>();
        for (Issuer one : settings) {
            TrustedIssuer before = known.byName.get(one.name());
            byName.putIfAbsent(
                    one.name(),
                    before != null && before.settings().equals(one)
                            ? before
                            : new TrustedIssuer(one, time, patience, self -> self.equals(named(one.name()))));
        }
        known = new Known(settings, byName);
        return byName;
    }
}
