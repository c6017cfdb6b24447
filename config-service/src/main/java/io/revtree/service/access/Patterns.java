package io.revtree.service.access;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.InvalidPathException;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The meaning of the patterns in one version of a policy. Their names are those that the served branch had when that version came,
 * or earlier; so a later renaming does not move a right. Thread-safe.
 */
public final class Patterns {

    private static final Logger LOG = LoggerFactory.getLogger(Patterns.class);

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

    /**
     * Checks one pattern.
     *
     * @throws ConfigException if it is malformed, or the schema cannot match it
     */
    public void check(String pattern) {
        if (!warnIfRemoved(pattern)) {
            Region unused = region(List.of(pattern));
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

    /** Returns the nodes that patterns match. An application can also name a field that the schema has got since. */
    Region region(Collection<String> patterns) {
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
