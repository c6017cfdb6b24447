package io.revtree.internal.workflow.deadline;

import io.revtree.ChangeKind;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.path.Tree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The tree that a branch would have if some of its commits had not been made, as its difference from a real tree of the branch. Commits
 * that do not touch the difference need not be shown to it. Not thread-safe.
 */
final class Replay {

    /** Looking more places up in a span of the index takes longer than comparing its commits. */
    private static final int PLACES_HASHED_MAX = 50_000;

    private final SecretMerge merger;
    private final Tree real;
    private final Tree imagined;

    /** The commits that count as not made, the newest first, without those that rolled them back. */
    private final List<OmittedCommit> omitted;

    /** The nodes in which the two trees differ, and the paths above them. A container without keys counts as one node. */
    private final Set<ConfigPath> places = new HashSet<>();

    private final Set<ConfigPath> above = new HashSet<>();

    /** The nodes that have such a container among the places. A conflict in it is one of that node. */
    private final Set<ConfigPath> withLists = new HashSet<>();

    private int @Nullable [] hashes;

    Replay(SecretMerge merger, Tree real, Tree imagined) {
        this(merger, real, imagined, List.of());
    }

    private Replay(SecretMerge merger, Tree real, Tree imagined, List<OmittedCommit> omitted) {
        this.merger = merger;
        this.omitted = omitted;
        this.real = real;
        this.imagined = imagined;
        // A node that has moved twice has passed a key at which the trees do not differ.
        omitted.stream().flatMap(OmittedCommit::ends).forEach(places::add);
        TreeDiff.between(real, imagined, (NodeChange change) -> {
            ConfigPath place = change.path();
            places.add(place);
            if (change.kind() == ChangeKind.LIST) {
                withLists.add(place.above());
            }
            while (!place.isRoot() && above.add(place.above())) {
                place = place.above();
            }
        });
    }

    private boolean isMetBy(ConfigPath path, boolean isWhole) {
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

    /** Returns the {@link ChangedPathHashes} of which a commit has one if it meets the difference. */
    IntStream hashes() {
        if (hashes == null) {
            hashes = places.size() > PLACES_HASHED_MAX
                    ? ChangedPathHashes.affecting(real, ConfigPath.ROOT, true)
                    : places.stream()
                            .flatMapToInt(
                                    place -> IntStream.of(ChangedPathHashes.affecting(real, place, !place.isRoot())))
                            .distinct()
                            .toArray();
        }
        return IntStream.of(hashes);
    }

    /** Returns whether a conflict can be one with the difference. */
    boolean isMetBy(Conflict conflict) {
        ConfigPath path = ConfigPath.parse(conflict.path());
        return withLists.contains(path) || isMetBy(path, conflict.field().isEmpty());
    }

    /** Returns the imagined tree for a later real one. No commit in between may have met the difference. */
    Tree at(Tree later) {
        return later.id().equals(real.id()) ? imagined : carried(real, imagined, later, conflict -> MergeChoice.OURS);
    }

    /** Returns this replay after a commit that counts as not made. */
    Replay skipping(Tree before, Tree after, CommitObject commit) {
        if (commit.rollsBack() > 0) {
            return new Replay(merger, after, at(before), afterRollback(commit.rollsBack()));
        }
        List<OmittedCommit> more = new ArrayList<>(omitted);
        more.add(0, new OmittedCommit(commit.sequence(), merger.settings().schema(), before, after));
        return new Replay(merger, after, at(before), more);
    }

    /** Returns the omitted commits with only those moves that the real tree still has after the rollback of one. */
    private List<OmittedCommit> afterRollback(long sequence) {
        List<OmittedCommit> all = new ArrayList<>();
        List<OmittedCommit> staying = new ArrayList<>();
        for (OmittedCommit each : omitted) {
            boolean isOpen = each.isOpen() && each.sequence() != sequence;
            boolean stays = isOpen || each.isBuiltOn(staying);
            if (stays) {
                staying.add(each);
            }
            all.add(isOpen ? each : each.closed(stays));
        }
        return all;
    }

    /** Returns this replay after a commit that was made. In a conflict, ours is the side of that commit. */
    Replay following(Tree before, Tree after, Function<Conflict, MergeChoice> decide) {
        Tree start = at(before);
        List<OmittedCommit> next = new ArrayList<>(omitted);
        for (OmittedCommit needed : neededBy(before, after)) {
            if (needed.paths().values().stream()
                    .allMatch(path ->
                            decide.apply(new Conflict(path.toString(), "", null, null, null)) == MergeChoice.OURS)) {
                next.set(next.indexOf(needed), needed.closed(false));
                start = carried(
                        needed.before(),
                        needed.alone(),
                        start,
                        conflict -> isRemovedByTheirs(conflict) ? MergeChoice.THEIRS : MergeChoice.OURS);
            }
        }
        return new Replay(merger, after, followed(before, start, after, decide), next);
    }

    /** Returns the omitted commits whose moves a commit builds on, and those that these build on; the oldest first. */
    private List<OmittedCommit> neededBy(Tree before, Tree after) {
        List<OmittedCommit> needed = new ArrayList<>();
        for (OmittedCommit each : omitted) {
            if (each.isBuiltOn(before, after) || each.isBuiltOn(needed)) {
                needed.add(0, each);
            }
        }
        return needed;
    }

    private static boolean isRemovedByTheirs(Conflict conflict) {
        return conflict.field().isEmpty() && conflict.theirs() == null;
    }

    /**
     * Returns an imagined tree with the change of a commit. If that commit edits a node whose addition counts as not made, the node
     * stays. It is put in as it was added, because the real one may have values of other commits that count as not made.
     */
    private Tree followed(Tree before, Tree start, Tree after, Function<Conflict, MergeChoice> decide) {
        List<ConfigPath> edited = new ArrayList<>();
        Tree next = carried(before, start, after, conflict -> {
            MergeChoice choice = decide.apply(conflict);
            if (choice == MergeChoice.OURS && isRemovedByTheirs(conflict)) {
                edited.add(ConfigPath.parse(conflict.path()));
            }
            return choice;
        });
        Tree completed = start;
        for (ConfigPath path : edited) {
            completed = withAdded(completed, path);
        }
        return completed == start ? next : followed(before, completed.hash(), after, conflict -> MergeChoice.OURS);
    }

    /** Returns a tree with a node as the newest omitted commit added it; the same tree if none did. */
    private Tree withAdded(Tree tree, ConfigPath path) {
        return omitted.stream()
                .filter(each -> !tree.isInList(path)
                        && each.after().exists(path)
                        && !each.before().exists(path))
                .findFirst()
                .map(addition -> tree.restore(path, addition.after()))
                .orElse(tree);
    }

    /** Returns a tree with the change from one tree to another. */
    Tree carried(Tree from, Tree to, Tree onto, Function<Conflict, MergeChoice> decide) {
        return merger.of(List.of(from), onto, to, decide).orThrow().hash();
    }
}
