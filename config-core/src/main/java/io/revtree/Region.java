package io.revtree;

import io.revtree.internal.bridge.CommitGuard;
import io.revtree.internal.history.log.VisibleCommits;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.SetState;
import java.util.List;

/**
 * A set of nodes, given by patterns, in all states of a tree. It is what a server's rights are made of: a {@linkplain
 * ConfigSnapshot#within snapshot} and a {@linkplain ConfigDiff#within diff} can be limited to one, and a {@link CommitGuard} asks
 * whether a change leaves one. {@link ConfigSnapshot#region} makes it.
 *
 * <p>A region follows fields by their numbers, so it stays the same when they are renamed. A container without keys is in it as a
 * whole or not at all. Its answers never depend on the content of a state, only on the schema. Thread-safe.
 */
public final class Region {

    /** The region of all nodes. */
    public static final Region ALL = new Region(NodeSet.ALL);

    /** The empty region. */
    public static final Region NONE = new Region(NodeSet.NONE);

    /** The share that a region has of a node or a container, from the least to the most. */
    public enum Extent {
        /** Nothing at the place or below it. */
        NONE,
        /** Some nodes below the place, but not its own fields. */
        BELOW,
        /** The own fields of the node, but not all nodes below it. */
        NODE,
        /** The place with everything below it. */
        ALL;

        /**
         * Returns whether the region has the own fields of the node, or everything in the container.
         *
         * @return true for {@link #NODE} and {@link #ALL}
         */
        public boolean hasPlace() {
            return this == NODE || this == ALL;
        }
    }

    private final VisibleCommits commits;

    Region(NodeSet set) {
        this.commits = new VisibleCommits(set);
    }

    /**
     * Returns the nodes of this region and of another one.
     *
     * @param other the other region
     * @return the union
     */
    public Region union(Region other) {
        if (this == ALL || other == NONE) {
            return this;
        }
        return other == ALL || this == NONE ? other : new Region(NodeSet.union(List.of(set(), other.set())));
    }

    /**
     * Returns the share that this region has of a place.
     *
     * @param state the state whose schema spells the path
     * @param path a node or a container, which need not exist
     * @return the share
     * @throws ConfigException if the schema has no such place
     */
    public Extent extent(ConfigSnapshot state, String path) {
        if (this == ALL) {
            return Extent.ALL;
        }
        SetState at = root(state).at(ConfigPath.parse(path));
        if (at.isAll()) {
            return Extent.ALL;
        }
        return at.has() ? Extent.NODE : at.isNone() ? Extent.NONE : Extent.BELOW;
    }

    /**
     * Returns whether a change at a path can change a node that a pattern matches. For a container without keys, that is so if a
     * pattern matches anything inside.
     *
     * @param state the state whose schema spells the path
     * @param path the path of a {@link ConfigChange}
     * @return whether the change concerns this region
     * @throws ConfigException if the schema has no such place
     */
    public boolean isChangedAt(ConfigSnapshot state, String path) {
        ConfigPath place = ConfigPath.parse(path);
        ConfigPath list = state.whole().outermostList(place);
        return root(state).at(list == null ? place : list).isChanged();
    }

    /**
     * Returns whether this region has every node that another one can have.
     *
     * @param state the state whose schema tells which nodes there can be
     * @param other the other region
     * @return whether the other region is a subset
     */
    public boolean includes(ConfigSnapshot state, Region other) {
        return root(state).includes(other.root(state));
    }

    /** Returns {@link #ALL} if this has all nodes of a schema, so that nothing needs to be filtered. */
    Region simplified(ConfigSnapshot state) {
        return extent(state, "/") == Extent.ALL ? ALL : this;
    }

    private SetState root(ConfigSnapshot state) {
        return state.whole().rootIn(set());
    }

    NodeSet set() {
        return commits.visible();
    }

    VisibleCommits commits() {
        return commits;
    }
}
