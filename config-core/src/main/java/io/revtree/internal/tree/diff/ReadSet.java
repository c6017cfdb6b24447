package io.revtree.internal.tree.diff;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.NotAContainerException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reads of one transaction, which tell at its commit whether others have outdated them. Not thread-safe.
 *
 * <p>A serializable transaction depends on all its reads, and on the values that its edits overwrite: if these are unchanged, the merge
 * gives the tree that the transaction would have made on the newest state. Any other transaction depends only on the fields that it has
 * {@linkplain #claim claimed}, and on the rest of their nodes if it has read them.
 */
public final class ReadSet {

    /** After so many reads, a transaction that is not serializable counts as having read everything. */
    private static final int READS_MAX = 10_000;

    private final boolean serializable;
    private final Set<TrackedRead> reads = new LinkedHashSet<>();
    private final Set<TrackedRead.Field> claims = new LinkedHashSet<>();

    /** Begins without reads. */
    public ReadSet(boolean serializable) {
        this.serializable = serializable;
    }

    /** Returns whether the transaction depends on all its reads. */
    public boolean isSerializable() {
        return serializable;
    }

    /** Notes a read, whether it finds something or not. A parallel stream may call this from several threads. */
    public synchronized void add(TrackedRead read) {
        reads.add(serializable || reads.size() < READS_MAX ? read : TrackedRead.Content.ALL);
    }

    /** Notes the part of the tree that decides the effect of an edit. */
    public void addForEdit(TrackedRead read) {
        if (serializable) {
            reads.add(read);
        }
    }

    /** Notes a field that others must not change, not even to the value that the transaction gives it. */
    public void claim(TrackedRead.Field field) {
        claims.add(field);
    }

    /**
     * Returns the places that the transaction depends on, and that have changed.
     *
     * @param began the tree that the transaction began with
     * @param now the tree that others have made of it
     */
    @SuppressWarnings(
            "MixedMutabilityReturnType") // callers only read it; a wrapper would cost an allocation per commit
    public Set<ConfigPath> outdated(Tree began, Tree now) {
        if (began.root() == now.root() || (!serializable && claims.isEmpty())) {
            return Set.of();
        }
        Set<ConfigPath> places = new LinkedHashSet<>();
        addDifferences(claims, began, now, places);
        if (places.isEmpty() && !reads.isEmpty()) {
            addDifferences(reads, began, serializable ? now : withClaimedNodes(began, now), places);
        }
        return places;
    }

    /** Returns the places that were read and that differ in two trees, whether the transaction depends on them or not. */
    public Set<ConfigPath> changed(Tree before, Tree after) {
        Set<ConfigPath> places = new LinkedHashSet<>();
        addDifferences(reads, before, after, places);
        return places;
    }

    /** Returns the older tree with the newer own fields of the claimed nodes, so that only the reads of these nodes differ. */
    private Tree withClaimedNodes(Tree began, Tree now) {
        if (began.context() != now.context()) {
            return now;
        }
        Tree mixed = began;
        for (TrackedRead.Field claim : claims) {
            ConfigPath path = ConfigPath.parse(claim.path());
            Node before = began.findOrDefault(path);
            Node after = now.findOrDefault(path);
            if (before != null && after != null && !before.ownEquals(after)) {
                mixed = mixed.update(path, after.message(), false);
            }
        }
        return mixed;
    }

    private static void addDifferences(
            Collection<? extends TrackedRead> all, Tree began, Tree now, Set<ConfigPath> places) {
        if (began == now) {
            return;
        }
        for (TrackedRead read : all) {
            ConfigPath place = difference(read, began, now);
            if (place != null) {
                places.add(place);
            }
        }
    }

    private static @Nullable ConfigPath difference(TrackedRead read, Tree began, Tree now) {
        try {
            return read.difference(began, now);
        } catch (InvalidPathException | NodeNotFoundException | NotAContainerException | TypeMismatchException e) {
            // The path does not fit the schema, and did not when it was read unless the schema has changed.
            return began.context() == now.context() ? null : ConfigPath.ROOT;
        }
    }
}
