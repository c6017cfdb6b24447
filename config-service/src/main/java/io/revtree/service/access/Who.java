package io.revtree.service.access;

import io.revtree.internal.proto.json.Misspelling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The callers that one entry of a rule's {@code who} stands for. Immutable. */
public sealed interface Who {

    /** The forms of an entry that is a text, for errors. */
    String FORMS = "token:NAME, group:ISSUER/GROUP or user:ISSUER/NAME";

    /** Returns the issuer of the callers; null for the server's own tokens. */
    @Nullable
    String issuer();

    /** Returns whether a caller is one of them. */
    boolean matches(Identity caller);

    /** Returns the entry as a review shows it: without the members of a group, and without claims. */
    String label();

    /** Returns the name of the caller; null if the entry can stand for several. */
    default @Nullable String author() {
        return null;
    }

    /** Returns a caller with the role write whom this entry matches, and who has no further group or claim. */
    default Identity identity() {
        Map<String, List<String>> claims = new HashMap<>();
        if (this instanceof Claims entry) {
            entry.claims().forEach((name, value) -> claims.put(name, List.of(value)));
        }
        return new Identity(
                Objects.requireNonNullElse(author(), ""),
                Identity.Ceiling.WRITE,
                issuer(),
                this instanceof Group group ? Set.of(group.name()) : Set.of(),
                claims);
    }

    /**
     * Parses an entry that is a text.
     *
     * @throws IllegalArgumentException if it has none of the {@link #FORMS}
     */
    static Who parse(String text) {
        int colon = text.indexOf(':');
        String kind = text.substring(0, Math.max(colon, 0));
        String rest = text.substring(colon + 1);
        List<String> kinds = List.of("token", "group", "user");
        if (!kinds.contains(kind)) {
            String near = Misspelling.nearest(kind, kinds);
            throw new IllegalArgumentException(text + " is not a caller; "
                    + (near == null ? "write " + FORMS : "did you mean " + near + ":" + rest + "?"));
        }
        if (kind.equals("token")) {
            return new Token(literal(rest, text));
        }
        int slash = rest.indexOf('/');
        if (slash < 1) {
            throw new IllegalArgumentException(text + " names no issuer; write " + kind + ":ISSUER/NAME");
        }
        String issuer = rest.substring(0, slash);
        String name = literal(rest.substring(slash + 1), text);
        if (kind.equals("group") && name.startsWith("/")) {
            throw new IllegalArgumentException(
                    text + " has two slashes; a group is named without its leading one: group:" + issuer + name);
        }
        return kind.equals("group") ? new Group(issuer, name) : new User(issuer, name);
    }

    /** Refuses a name that would silently match nobody. */
    private static String literal(String name, String entry) {
        if (name.isBlank()) {
            throw new IllegalArgumentException(entry + " has no name; write " + FORMS);
        }
        if (name.contains("*")) {
            throw new IllegalArgumentException(entry + " has a *, but names have no wildcards; list each caller");
        }
        if (!name.equals(name.strip())) {
            throw new IllegalArgumentException("\"" + entry + "\" has a space beside its name; remove the space");
        }
        return name;
    }

    /** The holder of one of the server's own tokens. */
    record Token(String name) implements Who {

        @Override
        public @Nullable String issuer() {
            return null;
        }

        @Override
        public boolean matches(Identity caller) {
            return caller.issuer() == null && name.equals(caller.name());
        }

        @Override
        public String label() {
            return "token:" + name;
        }

        @Override
        public String author() {
            return name;
        }
    }

    /** The members of a group at an issuer. */
    record Group(String issuer, String name) implements Who {

        @Override
        public boolean matches(Identity caller) {
            return issuer.equals(caller.issuer()) && caller.groups().contains(name);
        }

        @Override
        public String label() {
            return "group:" + issuer + "/" + name;
        }
    }

    /** One user of an issuer, by the value of the issuer's name claim. */
    record User(String issuer, String name) implements Who {

        @Override
        public String author() {
            return issuer + ":" + name;
        }

        @Override
        public boolean matches(Identity caller) {
            return issuer.equals(caller.issuer()) && author().equals(caller.name());
        }

        @Override
        public String label() {
            return "user:" + issuer + "/" + name;
        }
    }

    /** The callers of an issuer who have all of some claims. A claim that is a list must include the value. */
    record Claims(String issuer, Map<String, String> claims) implements Who {

        @Override
        public boolean matches(Identity caller) {
            return issuer.equals(caller.issuer())
                    && claims.entrySet().stream()
                            .allMatch(claim -> caller.claims()
                                    .getOrDefault(claim.getKey(), List.of())
                                    .contains(claim.getValue()));
        }

        @Override
        public String label() {
            return "certain callers of " + issuer;
        }
    }
}
