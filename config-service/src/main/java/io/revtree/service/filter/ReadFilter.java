package io.revtree.service.filter;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Region;
import io.revtree.Region.Extent;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.util.memory.PagedList;
import io.revtree.service.HeirChanges;
import io.revtree.service.access.Permit;
import io.revtree.service.summary.HeirGrouping;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The filter of everything that one caller reads. The service gets each state, difference and commit through it, and core then
 * answers from a tree that lacks the hidden nodes. {@link WriteResults} does the same for the answers to writes. Thread-safe.
 */
public final class ReadFilter {

    private final ConfigRoot root;
    private final Permit permit;
    private final Region readable;

    public ReadFilter(ConfigRoot root, Permit permit) {
        this.root = root;
        this.permit = permit;
        this.readable = permit.readable();
    }

    public Permit permit() {
        return permit;
    }

    /** Returns whether anything can be hidden. */
    public boolean hides() {
        return readable != Region.ALL;
    }

    public ConfigSnapshot state(ConfigSnapshot whole) {
        return whole.within(readable);
    }

    public ConfigDiff diff(ConfigDiff whole) {
        return hides() ? whole.within(readable) : whole;
    }

    /** Returns a commit with only what the caller may know of it. */
    public Commit commit(Commit whole) {
        try {
            return hides() ? state(root.at(whole.id().toString())).commit() : whole;
        } catch (RevisionNotFoundException e) { // it was pruned, so its change is unknown
            return whole.withPlaceOnly();
        }
    }

    /** Returns the readable changes of a list. */
    public List<ConfigChange> changes(ConfigSnapshot state, List<ConfigChange> all) {
        return hides() ? PagedList.filter(all, change -> mayRead(state, change.path())) : all;
    }

    /**
     * Returns the changes of the heirs that are readable with their layers, in a tree with inheritance; null if there is nothing to tell.
     *
     * @param isReview whether the caller is told if the change has hidden parts, any of which could be a layer
     */
    public @Nullable HeirChanges heirs(ConfigDiff whole, boolean isReview) {
        HeirGrouping groups = new HeirGrouping(change -> Bridge.leaves(
                root.schemaOf(Objects.requireNonNull(change.after()).getDescriptorForType()), change));
        Bridge.CORE.forEachHeir(whole, readable, change -> {
            if (change.kind() == ChangeKind.UPDATE) {
                groups.add(change, whole.changesWithin(change.path(), 1));
            }
        });
        // The news that a hidden heir changes would confirm a guess of its values, so the answer goes by the rights
        // and the schema.
        return groups.result(!permit.readsAll()
                && ((isReview && Bridge.CORE.firstChange(whole, Region.ALL, readable) != null)
                        || Bridge.CORE.mayHideHeirs(whole, readable)));
    }

    /** Returns whether the caller may read the own fields of a node, or all of a container. */
    public boolean mayRead(ConfigSnapshot state, String path) {
        return extent(state, path).hasPlace();
    }

    /** Returns the readable share of a place. One that only another branch's schema has is hidden unless all above it is readable. */
    public Extent extent(ConfigSnapshot state, String path) {
        try {
            return readable.extent(state, path);
        } catch (ConfigException e) {
            ConfigPath place = ConfigPath.parse(path);
            return !place.isRoot() && extent(state, place.above().toString()) == Extent.ALL ? Extent.ALL : Extent.NONE;
        }
    }

    /** Refuses a request that names a place at and below which nothing is readable, whether there is a node or not. */
    public void require(ConfigSnapshot state, String path) {
        if (hides() && readable.extent(state, path) == Extent.NONE) {
            throw permit.refusal("read " + path);
        }
    }

    /** Refuses a request that needs the own fields of a node, unless they are readable. */
    public void requireFields(ConfigSnapshot state, String path) {
        if (hides() && !readable.extent(state, path).hasPlace()) {
            throw permit.refusal("read " + path);
        }
    }

    /** Refuses a pattern as {@link #require} refuses the path before its first wildcard. */
    public void requirePattern(ConfigSnapshot state, String pattern) {
        if (hides()) {
            state.checkPattern(pattern);
            List<String> fixed = ConfigPath.parse(pattern).segments().stream()
                    .takeWhile(segment -> !segment.startsWith("*"))
                    .toList();
            require(state, "/" + String.join("/", fixed));
        }
    }
}
