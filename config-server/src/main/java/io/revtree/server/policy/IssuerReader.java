package io.revtree.server.policy;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.revtree.server.Issuer;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Reader for the {@code issuers} of an access file. Not thread-safe. */
final class IssuerReader {

    private static final String EXAMPLE = "{url: \"https://login.example\", audience: revtree}";
    private static final List<String> KEYS = List.of(
            "url",
            "audience",
            "client",
            "client-secret-file",
            "shell-client",
            "shell-client-public-secret",
            "name-claim",
            "groups-claim",
            "scopes",
            "keys-url",
            "keys-file",
            "ca-file",
            "token-file");

    final List<Issuer> issuers = new ArrayList<>();

    /** The names of all issuers, so that a mistake in one is not reported again by each rule for it. */
    final Set<String> names = new LinkedHashSet<>();

    private final Path file;

    /** Creates a reader for a file, beside which relative paths begin. */
    IssuerReader(Path file) {
        this.file = file;
    }

    void read(Value all) {
        Map<String, Value> members = all.members("{corp: " + EXAMPLE + "}");
        if (members != null) {
            names.addAll(members.keySet());
            members.forEach((name, value) -> read(name, value.called("the issuer " + name)));
        }
    }

    private void read(String name, Value value) {
        int before = value.problems().reports();
        Map<String, Value> keys = value.members(EXAMPLE, List.of("url", "audience"), KEYS);
        if (keys == null) {
            return;
        }
        Function<String, Path> path = file.toAbsolutePath()::resolveSibling;
        URI url = Value.optional(keys.get("url"), IssuerReader::address);
        String audience = Value.optional(keys.get("audience"), text -> text);
        String client = Value.optional(keys.get("client"), text -> text);
        String nameClaim = Value.optional(keys.get("name-claim"), text -> text);
        String groupsClaim = Value.optional(keys.get("groups-claim"), text -> text);
        Value scopes = keys.get("scopes");
        List<String> scopeNames = scopes == null ? Issuer.SCOPES : Value.each(scopes.oneOrMore(), text -> text);
        URI keysUrl = Value.optional(keys.get("keys-url"), IssuerReader::address);
        Path keysFile = Value.optional(keys.get("keys-file"), path);
        Path caFile = Value.optional(keys.get("ca-file"), path);
        Path tokenFile = Value.optional(keys.get("token-file"), path);
        Path secretFile = Value.optional(keys.get("client-secret-file"), path);
        String shellClient = Value.optional(keys.get("shell-client"), text -> text);
        String shellSecret = Value.optional(keys.get("shell-client-public-secret"), text -> text);
        if (value.problems().reports() > before) {
            return;
        }
        try {
            Issuer issuer = new Issuer(
                    name,
                    requireNonNull(url),
                    requireNonNull(audience),
                    client,
                    requireNonNullElse(nameClaim, Issuer.NAME_CLAIM),
                    requireNonNullElse(groupsClaim, Issuer.GROUPS_CLAIM),
                    scopeNames,
                    keysUrl,
                    keysFile,
                    caFile,
                    tokenFile,
                    secretFile,
                    shellClient,
                    shellSecret);
            issuers.stream()
                    .filter(other -> other.url().equals(url) && other.audience().equals(audience))
                    .forEach(other -> value.refuse(value.name() + " has the url and the audience of " + other.name()
                            + ", so their tokens cannot be told apart; remove one"));
            issuers.add(issuer);
        } catch (IllegalArgumentException e) {
            value.refuse(value.name() + ": " + e.getMessage());
        }
    }

    /** Parses an address without quoting it, since it may have a password. */
    private static URI address(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "this is not a URL (" + e.getReason() + "); write one such as https://login.example", e);
        }
    }
}
