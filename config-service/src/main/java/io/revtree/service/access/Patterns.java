package io.revtree.service.access;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.InvalidPathException;
import io.revtree.Region;
import java.util.Collection;
import java.util.List;

/**
 * The meaning of the patterns in one version of a policy. Their names are those that the served branch had when that version came,
 * or earlier; so a later renaming does not move a right. Thread-safe.
 */
public final class Patterns {

    private final ConfigRoot root;
    private final ConfigSnapshot bound;

    /** Binds patterns to the newest schema of a root's branch. */
    public Patterns(ConfigRoot root) {
        this.root = root;
        this.bound = root.refresh();
    }

    /**
     * Checks one pattern.
     *
     * @throws ConfigException if it is malformed, or the schema cannot match it
     */
    public void check(String pattern) {
        Region unused = region(List.of(pattern));
    }

    /**
     * Checks a pattern that gives a right.
     *
     * @throws ConfigException also if it matches only a part of a container without keys
     */
    public void checkGranted(String pattern) {
        if (region(List.of(pattern)).extent(bound, "/") == Region.Extent.NONE) {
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
                return root.head().region(patterns);
            }
            return patterns.stream().map(each -> region(List.of(each))).reduce(Region.NONE, Region::union);
        }
    }
}
