package io.revtree.server.policy;

import io.revtree.ConfigPath;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Who;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The meaning of <code>{name}</code> in a rule with {@code drive}: a part of the caller's name becomes a key in patterns. Immutable. */
final class RuleTemplate {

    static final String NAME = "{name}";

    /** For each pattern with the placeholder, the test of whether a name has made a valid pattern of it. */
    private final Map<String, Predicate<String>> validity;

    RuleTemplate(Map<String, Predicate<String>> validity) {
        this.validity = Map.copyOf(validity);
    }

    /** Returns whether a text has a brace, as a misplaced or misspelled placeholder does. */
    static boolean hasBrace(String text) {
        return text.contains("{") || text.contains("}");
    }

    /** Returns the name of the callers of an entry, as the server spells it; empty for groups and claims. */
    static String callerName(Who who) {
        return who instanceof Who.Token token ? token.name() : who instanceof Who.User user ? user.author() : "";
    }

    /** Returns the part of a caller's name that the placeholder of an entry matches; null if the entry is for other callers. */
    static @Nullable String match(Who who, Identity caller) {
        String form = callerName(who);
        String name = caller.name();
        int from = form.indexOf(NAME);
        String suffix = form.substring(from + NAME.length());
        int to = name.length() - suffix.length();
        boolean matches = Objects.equals(who.issuer(), caller.issuer())
                && from < to
                && name.regionMatches(0, form, 0, from)
                && name.endsWith(suffix);
        return matches ? name.substring(from, to) : null;
    }

    /** Returns a grant with names in place of the placeholder, and without the patterns for which a name is not a key. */
    Grant fill(Grant grant, List<String> names) {
        Map<String, List<String>> drive = new HashMap<>(grant.drive());
        drive.replaceAll((reconciler, patterns) -> fill(patterns, names));
        drive.values().removeIf(List::isEmpty);
        return new Grant(
                fill(grant.read(), names),
                fill(grant.write(), names),
                fill(grant.reveal(), names),
                fill(grant.approve(), names),
                grant.branches(),
                drive,
                fill(grant.propose(), names),
                grant.steer(),
                grant.extend());
    }

    private List<String> fill(List<String> patterns, List<String> names) {
        return patterns.stream()
                .flatMap(pattern -> {
                    Predicate<String> isValid = validity.get(pattern);
                    return isValid == null
                            ? Stream.of(pattern)
                            : names.stream()
                                    .map(name -> pattern.replace(NAME, ConfigPath.encode(name)))
                                    .filter(isValid);
                })
                .toList();
    }
}
