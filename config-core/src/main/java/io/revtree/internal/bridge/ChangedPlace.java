package io.revtree.internal.bridge;

import java.util.function.Predicate;
import io.revtree.ConfigPath;
import io.revtree.Region;
/**
 * A node, or a container without keys, whose own or inherited values change.
 *
 * @param isOwn false if only inherited values change
 * @param regions tests whether a region has the place
 */
public record ChangedPlace(ConfigPath path, boolean isOwn, Predicate<Region> regions) {
public boolean isIn(Region region) { return region == Region.ALL || (region != Region.NONE && regions.test(region)); }
}
