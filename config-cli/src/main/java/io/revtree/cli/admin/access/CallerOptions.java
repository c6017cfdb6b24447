package io.revtree.cli.admin.access;

import io.revtree.cli.terminal.UsageFault;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.server.Issuer;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Identity.Ceiling;
import io.revtree.service.access.Who;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that together describe one caller of a server. */
final class CallerOptions {

    private static final Pattern CLAIM = Pattern.compile("([^/=]+)/([^=]+)=(.*)", Pattern.DOTALL);

    @Option(
            names = "--who",
            paramLabel = "CALLER",
            description = "The caller: " + Who.FORMS + ". Repeat it for a user with groups.")
    private List<String> who = List.of();

    @Option(
            names = "--claim",
            paramLabel = "ISSUER/NAME=VALUE",
            description = "A claim of the caller, such as github/ref=refs/heads/main. Repeatable.")
    private List<String> claims = List.of();

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "The role of the caller's token: read, write or admin; by default write.")
    private @Nullable String role;

    boolean isGiven() {
        return !who.isEmpty() || !claims.isEmpty() || role != null;
    }

    /**
     * Returns the caller as a login would prove it.
     *
     * @throws UsageFault if the options do not describe one caller of these issuers
     */
    Identity identity(List<Issuer> known) {
        List<Who> parts = new ArrayList<>();
        try {
            who.forEach(text -> parts.add(Who.parse(text)));
        } catch (IllegalArgumentException e) {
            throw new UsageFault(String.valueOf(e.getMessage()));
        }
        claims.forEach(text -> parts.add(claim(text)));
        if (parts.size() == 1 && parts.get(0) instanceof Who.Token token) {
            return new Identity(token.name(), ceiling());
        }
        if (role != null) {
            throw new UsageFault("--role needs --who token:NAME alone; the callers of an issuer have the role write");
        }
        String issuer = parts.get(0).issuer();
        if (issuer == null
                || !parts.stream().allMatch(part -> issuer.equals(part.issuer()))
                || parts.stream().filter(Who.User.class::isInstance).count() > 1) {
            throw new UsageFault(
                    "--who and --claim describe one caller: a token, or a user, groups and claims of one issuer");
        }
        List<String> names = known.stream().map(Issuer::name).toList();
        if (!names.contains(issuer)) {
            throw new UsageFault("the file has no issuer " + issuer + "; " + Misspelling.advice(issuer, names));
        }
        return ofIssuer(issuer, parts);
    }

    private static Identity ofIssuer(String issuer, List<Who> parts) {
        String name = new Who.User(issuer, "").author();
        Set<String> groups = new HashSet<>();
        Map<String, List<String>> values = new HashMap<>();
        for (Who part : parts) {
            if (part instanceof Who.User user) {
                name = user.author();
            } else if (part instanceof Who.Group group) {
                groups.add(group.name());
            } else if (part instanceof Who.Claims given) {
                given.claims()
                        .forEach((claim, value) -> values.computeIfAbsent(claim, _ -> new ArrayList<>())
                                .add(value));
            }
        }
        return new Identity(name, Ceiling.WRITE, issuer, groups, values);
    }

    private static Who claim(String text) {
        Matcher parts = CLAIM.matcher(text);
        if (!parts.matches()) {
            throw new UsageFault("--claim is ISSUER/NAME=VALUE, such as github/ref=refs/heads/main, not " + text);
        }
        return new Who.Claims(parts.group(1), Map.of(parts.group(2), parts.group(3)));
    }

    private Ceiling ceiling() {
        if (role != null && !List.of("read", "write", "admin").contains(role)) {
            throw new UsageFault("--role is read, write or admin, not " + role);
        }
        return role == null ? Ceiling.WRITE : Ceiling.valueOf(role.toUpperCase(Locale.ROOT));
    }
}
