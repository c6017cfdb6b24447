package io.revtree.deadline;

import io.revtree.ChangeKind;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.secrets.SecretMerge;
import io.revtree.tree.NodeChange;
import io.revtree.tree.Tree;
import io.revtree.tree.TreeDiff;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The tree that a branch would have if some of its commits had not been made, as its difference from a real tree of the branch. Commits
 * that do not touch the difference need not be shown to it. Immutable.
 */
final class Replay {
    private final SecretMerge merger;
    private final Tree real;
    private final Tree imagined;

    /** The nodes in which the two trees differ, and the paths above them. A container without keys counts as one node. */
    private final Set<ConfigPath> places = new HashSet<>();

    private final Set<ConfigPath> above = new HashSet<>();

    Replay(SecretMerge merger, Tree real, Tree imagined) {
        this.merger = merger;
        this.real = real;
        this.imagined = imagined;
        TreeDiff.between(real, imagined, (NodeChange change) -> {
            ConfigPath place = Objects.requireNonNullElse(real.outermostList(change.path()), change.path());
            places.add(place);
            while (!place.isRoot() && above.add(place.above())) {
                place = place.above();
            }
        });
    }

    /** Returns whether a change of a node can meet the difference. */
    boolean isMetBy(ConfigPath path, boolean isWhole) {
        ConfigPath at = path;
        while (!places.contains(at) && at.segments().size() > 1) {
            at = at.above();
        }
        return places.contains(at) || (isWhole && above.contains(path));
    }

    /** Returns whether a change of a node can meet the difference. */
    boolean isMetBy(NodeChange change) {
        return isMetBy(change.path(), change.kind() != ChangeKind.UPDATE);
    }

    /** Returns the imagined tree for a later real one. No commit in between may have met the difference. */
    Tree at(Tree later) {
        return later.id().equals(real.id()) ? imagined : carried(real, imagined, later, conflict -> MergeChoice.OURS);
    }

    /** Returns this replay after a commit that counts as not made. */
    Replay skipping(Tree before, Tree after) {
        return new Replay(merger, after, at(before));
    }

    /** Returns this replay after a commit that was made. In a conflict, ours is the side of that commit. */
    Replay following(Tree before, Tree after, Function<Conflict, MergeChoice> decide) {
        return new Replay(merger, after, carried(before, at(before), after, decide));
    }

    /** Returns a tree with the change from one tree to another. */
    Tree carried(Tree from, Tree to, Tree onto, Function<Conflict, MergeChoice> decide) {
        return merger.of(List.of(from), onto, to, decide).orThrow().seal();
    }
}
