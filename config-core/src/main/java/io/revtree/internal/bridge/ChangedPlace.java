package io.revtree.internal.bridge;

import io.revtree.ConfigPath;
import io.revtree.Region;
import java.util.function.Predicate;

/**
 * A node, or a container without keys, whose own or inherited values change.
 *
 * @param isOwn false if only inherited values change
 * @param regions tests whether a region has the place
 * @param layerRegions tests whether a region has the layers of the place, before and after the change
 */
public record ChangedPlace(ConfigPath path, boolean isOwn, Predicate<Region> regions, Predicate<Region> layerRegions) {
    /** Returns whether a reader of a region can see the effective change of this place. */
    public boolean isReadableIn(Region region) {
        return isIn(region) && (region == Region.ALL || layerRegions.test(region));
    }

    public boolean isIn(Region region) {
        return region == Region.ALL || (region != Region.NONE && regions.test(region));
    }
}
