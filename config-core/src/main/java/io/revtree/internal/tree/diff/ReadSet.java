package io.revtree.internal.tree.diff;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.TypeMismatchException;
import io.revtree.internal.fault.NotAContainerException;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reads of one transaction, which tell at its commit whether others have outdated them. Not thread-safe.
 *
 */
public final class ReadSet {

    /** The part of the tree on which a transaction depends, besides what it {@linkplain #claim claims} and {@linkplain #require requires}. */
    public enum Isolation {
        /** The rest of a node with a claimed field, if it has read that node. */
        MERGING,
        /** All that it has read. */
        READS,
        /**
         * Also the values that its edits overwrite. If these are unchanged, the merge gives the tree that the transaction would have made on
         * the newest state.
         */
        SERIALIZABLE
    }

    /** After so many reads, a transaction that merges counts as having read everything. */
    private static final int READS_MAX = 10_000;

    private final Set<TrackedRead> reads = new LinkedHashSet<>();
    private final Set<TrackedRead.Field> claims = new LinkedHashSet<>();
    private final List<TrackedRead> required = new ArrayList<>(0);
    private Isolation isolation;

    /** Begins without reads. */
    public ReadSet(Isolation isolation) {
        this.isolation = isolation;
    }

    public Isolation isolation() {
        return isolation;
    }

    /** Makes the transaction serializable, for a part that asks for it. */
    public void serialize() {
        isolation = Isolation.SERIALIZABLE;
    }

    /** Notes a read, whether it finds something or not. A parallel stream may call this from several threads. */
    public synchronized void add(TrackedRead read) {
        reads.add(isolation != Isolation.MERGING || reads.size() < READS_MAX ? read : TrackedRead.Content.ALL);
    }

    /** Notes the part of the tree that decides the effect of an edit. */
    public void addForEdit(TrackedRead read) {
        if (isolation == Isolation.SERIALIZABLE) {
            reads.add(read);
        }
    }

    /** Notes a read that counts in every isolation. */
    public void require(TrackedRead read) {
        required.add(read);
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
        boolean merges = isolation == Isolation.MERGING;
        if (began.root() == now.root() || (merges && claims.isEmpty() && required.isEmpty())) {
            return Set.of();
        }
        Set<ConfigPath> places = new LinkedHashSet<>();
        addDifferences(required, began, now, places);
        addDifferences(claims, began, now, places);
        if (places.isEmpty() && !reads.isEmpty()) {
            addDifferences(reads, began, merges ? withClaimedNodes(began, now) : now, places);
        }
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
