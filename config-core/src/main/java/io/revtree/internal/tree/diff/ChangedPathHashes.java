package io.revtree.internal.tree.diff;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Summary of the differences between two trees, as 32-bit hashes of the places that changed; see docs/format.md, 5.2. If the trees
 * differ at a path, the summary has one of the hashes that {@link #affecting} returns for it. The converse does not hold: hashes
 * collide, and a large change is summed up at a place above it.
 *
 * <p>Places are made of field numbers and encoded keys, so they outlast renamed fields.
 */
public final class ChangedPathHashes {

    /** A container in which the hashes of a change pass this number counts as changed as a whole. */
    private static final int HASHES_MAX = 512;

    /** The constants of FNV-1a. The hash of no bytes is the place of the root. */
    private static final int ROOT = 0x811c9dc5;

    private static final int PRIME = 0x01000193;

    /** The own fields of a node changed. */
    private static final int OWN = 1;

    /** Something below a node or a container changed. */
    private static final int BELOW = 2;

    /** Anything at the place or below it may have changed. */
    private static final int WHOLE = 3;

    /** The summary that affects every path. */
    public static final int EVERYTHING = add(ROOT, WHOLE);

    /** The hash that marks a rollback commit in the index of history. It affects no path. */
    public static final int ROLLBACK = add(ROOT, WHOLE + 1);

    /** The hash by which a span of that index shows that its writer marks rollbacks. */
    public static final int MARKS_ROLLBACKS = add(ROOT, WHOLE + 2);

    private int[] hashes = new int[4];
    private int count;

    private ChangedPathHashes() {}

    /** Returns the summary of the differences between two hashed trees of one context. */
    public static int[] between(Tree before, Tree after) {
        ChangedPathHashes places = new ChangedPathHashes();
        places.nodes(ROOT, before.root(), after.root());
        return Arrays.copyOf(places.hashes, places.count);
    }

    /**
     * Returns the hashes of which a summary has at least one if something changed at a path.
     *
     * @param below whether changes below a node count, or only its own fields and its existence
     */
    public static int[] affecting(Tree tree, ConfigPath path, boolean below) {
        ResolvedPath route = ResolvedPath.of(tree.context().rootType(), path);
        ChangedPathHashes places = new ChangedPathHashes();
        int place = places.note(ROOT, WHOLE);
        for (int step = 0; step < route.length(); step++) {
            place = places.note(field(place, route.field(step).number()), WHOLE);
            Key key = route.key(step);
            place = key == null ? place : places.note(child(place, key), WHOLE);
        }
        ChildField container = route.container();
        place = container == null ? places.note(place, OWN) : places.note(field(place, container.number()), WHOLE);
        if (below) {
            places.note(place, BELOW);
        }
        return Arrays.copyOf(places.hashes, places.count);
    }

    private void nodes(int place, @Nullable Node before, @Nullable Node after) {
        if (before == null || after == null) {
            note(place, WHOLE);
            return;
        }
        int first = count;
        for (Child child : after.childArray()) {
            fields(field(place, child.number()), before.child(child.number()), child);
        }
        for (Child child : before.childArray()) {
            if (after.child(child.number()) == null) {
                note(field(place, child.number()), WHOLE);
            }
        }
        if (count > first) {
            note(place, BELOW);
        }
        if (!before.ownEquals(after)) {
            note(place, OWN);
        }
    }

    private void fields(int place, @Nullable Child before, Child after) {
        if (Child.isSame(before, after)) {
            return;
        }
        if (before instanceof Child.Single one && after instanceof Child.Single other) {
            nodes(place, one.node(), other.node());
        } else if (before instanceof Child.Many one && after instanceof Child.Many other) {
            containers(place, one.container(), other.container());
        } else {
            note(place, WHOLE);
        }
    }

    private void containers(int place, Container before, Container after) {
        int first = count;
        Iterator<Difference<Node>> differences = before.stored().diff(after.stored());
        while (differences.hasNext()) {
            Difference<Node> difference = differences.next();
            nodes(child(place, difference.key()), difference.left(), difference.right());
            if (count > HASHES_MAX) {
                count = first;
                note(place, WHOLE);
                return;
            }
        }
        note(place, BELOW);
    }

    /** Adds the hash of a kind of change at a place; returns the place. */
    private int note(int place, int kind) {
        if (count == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * count);
        }
        hashes[count++] = add(place, kind);
        return place;
    }

    private static int field(int owner, int number) {
        return add(add(add(add(owner, number >>> 24), number >>> 16), number >>> 8), number);
    }

    private static int child(int container, Key key) {
        int place = container;
        for (byte each : key.bytes()) {
            place = add(place, each);
        }
        return place;
    }

    private static int add(int hash, int lowByte) {
        return (hash ^ (lowByte & 0xff)) * PRIME;
    }
}
