package io.revtree.it.stand;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** System properties that begin with {@code revtree.it.}, as docs/maintainers/test-servers.md describes them. */
final class Settings {

    private static final String PREFIX = "revtree.it.";
    private static final String ALL = "all";

    private Settings() {}

    static @Nullable String of(String name) {
        String value = System.getProperty(PREFIX + name);
        return value == null || value.isBlank() ? null : value.trim();
    }

    static String of(String name, String otherwise) {
        String value = of(name);
        return value == null ? otherwise : value;
    }

    /** Returns whether this is a long run, with all topologies and suites. */
    static boolean isLong() {
        return Boolean.parseBoolean(of("long", "false"));
    }

    /**
     * Returns whether a topology runs at all. {@code revtree.it.only=redis,etcd} selects topologies. Without it, a
     * short run skips the topologies of long runs, except those that {@code revtree.it.require} names; {@code all}
     * requires only what runs anyway.
     */
    static boolean isWanted(Topology topology) {
        return of("only") == null
                ? isLong() || topology.isShort() || named("require").contains(topology.label())
                : named("only").contains(topology.label());
    }

    /** Returns whether a missing server fails the run. */
    static boolean isRequired(Topology topology) {
        List<String> required = named("require");
        return required.contains(ALL) || required.contains(topology.label());
    }

    /**
     * Returns the labels in a property. Unknown ones are refused, because a misspelled label would skip its tests
     * silently.
     */
    private static List<String> named(String property) {
        List<String> known =
                Arrays.stream(Topology.values()).map(Topology::label).toList();
        String value = of(property);
        if (value == null) {
            return List.of();
        }
        List<String> names = List.of(value.split(" *, *", -1));
        for (String name : names) {
            if (!known.contains(name) && !(property.equals("require") && name.equals(ALL))) {
                throw new IllegalArgumentException(
                        "-D" + PREFIX + property + " names " + name + ", which is none of " + String.join(", ", known));
            }
        }
        return names;
    }

    /** URL of the user's own servers. */
    static @Nullable String url(Topology topology) {
        return of(topology.label() + ".url");
    }
}
