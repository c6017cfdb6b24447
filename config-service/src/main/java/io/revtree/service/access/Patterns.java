package io.revtree.service.access;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The meaning of the patterns in one version of a policy. Their names are those that the served branch had when that version came,
 * or earlier; so a later renaming does not move a right. Thread-safe.
 */
public final class Patterns {

    private static final Logger LOG = LoggerFactory.getLogger(Patterns.class);

    /** A valid key for strings and all integers, and never the name of a field. */
    private static final String SAMPLE_KEY = "2147483647";

    private final ConfigRoot root;
    private final ConfigSnapshot bound;

    /** The schema whose migrations tell a pattern for a removed field from a mistake. */
    private final Schema schema;

    private final Consumer<String> warnings;

    /** Binds patterns to the newest schema of a root's branch. */
    public Patterns(ConfigRoot root) {
        this(root, root.refresh().schema(), LOG::warn);
    }

    /** Binds patterns to a root that stands in for a tree with a stored schema. */
    public Patterns(ConfigRoot root, Schema stored, Consumer<String> warnings) {
        this.warnings = warnings;
        this.root = root;
        this.bound = root.head();
        this.schema = stored;
    }

    /** Returns the root to whose schema the patterns are bound. */
    public ConfigRoot root() {
        return root;
    }

    /**
     * Checks one pattern.
     *
     * @throws ConfigException if it is malformed, or the schema cannot match it
     */
    public void check(String pattern) {
        if (!warnIfRemoved(pattern)) {
            Region _ = region(List.of(pattern));
        }
    }

    /** A migration must not break the policy, or a server would not start again. */
    private boolean warnIfRemoved(String pattern) {
        String field = Bridge.removedFieldIn(schema, pattern);
        if (field != null) {
            warnings.accept("the pattern " + pattern + " leads into " + field
                    + ", which a migration has removed; delete the pattern");
        }
        return field != null;
    }

    /**
     * Checks a pattern that gives a right.
     *
     * @throws ConfigException also if it matches only a part of a container without keys
     */
    public void checkGranted(String pattern) {
        if (!warnIfRemoved(pattern) && region(List.of(pattern)).extent(bound, "/") == Region.Extent.NONE) {
            throw new InvalidPathException(
                    pattern, "leads into a container without keys, which is granted as a whole; name the container");
        }
    }

    /**
     * Checks a pattern that gives a right, and in which some segments are a placeholder for a key.
     *
     * @return a test for the pattern with a text in those places, which fails if the text is not a key there
     * @throws IllegalArgumentException if the pattern is wrong, or the placeholder could match anything but a key
     */
    public Predicate<String> checkTemplate(String template, String placeholder) {
        if (warnIfRemoved(template)) {
            return pattern -> false;
        }
        ConfigPath sample = ConfigPath.ROOT;
        for (String segment : ConfigPath.parse(template).segments()) {
            if (segment.equals(placeholder) && Bridge.fits(schema, sample.toString())) {
                throw new IllegalArgumentException(
                        template + ": " + placeholder + " could match a field or a position here;"
                                + " put it after the full path of a container with keys");
            }
            sample = sample.with(segment.equals(placeholder) ? SAMPLE_KEY : segment);
        }
        try {
            checkGranted(sample.toString());
        } catch (ConfigException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()).replace(SAMPLE_KEY, placeholder), e);
        }
        // Only the earlier name of a field justifies a search of the history, which a wrong key would start too.
        boolean hasPresentNames = Bridge.fits(schema, sample.toString());
        return pattern -> {
            try {
                return hasPresentNames ? Bridge.fits(schema, pattern) : region(List.of(pattern)) != Region.NONE;
            } catch (InvalidPathException | NodeNotFoundException e) {
                return false;
            }
        };
    }

    /** Returns the nodes that patterns match. An application can also name a field that the schema has got since. */
    public Region region(Collection<String> patterns) {
        try {
            return bound.region(patterns);
        } catch (ConfigException e) {
            if (patterns.size() == 1) {
                return Bridge.removedFieldIn(schema, patterns.iterator().next()) != null
                        ? Region.NONE
                        : root.head().region(patterns);
            }
            return patterns.stream().map(each -> region(List.of(each))).reduce(Region.NONE, Region::union);
        }
    }
}
