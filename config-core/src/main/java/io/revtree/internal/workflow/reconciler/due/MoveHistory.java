package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The search for the moves of targets between an earlier commit and the head. {@link Moves} recognises a moved node only by its unchanged
 * content, so each commit is examined separately: commit 5 may move a node, and commit 6 edit it. A merge or a revert can combine a move with
 * edits; its targets are traced through the commits that it sums up. Missing history only makes moves look like removals and additions. Not
 * thread-safe.
 */
public final class MoveHistory {

    /** Source of the commits that merges with a deadline have merged. Such a merge has no second parent, so the deadline records that commit. */
    @FunctionalInterface
    public interface Merges {
        /** Returns the merged commits by the commits that have brought them. */
        Map<BlobId, BlobId> read();
    }

    /** The destination of a target that has moved or was replaced by a move, and that the head does not have. */
    public static final String GONE = "";

    /** The limit on the commits that are examined separately. Older ones count as one. */
    private static final int STEPS_MAX = 10_000;

    /** The limit on the commits through which the targets of one merge or revert are traced. */
    private static final int TRACED_MAX = 200;

    private static final int READ_AT_ONCE = 256;

    /** The targets that a step has changed, and the earlier path of each one that it has moved. */
    private record Edit(Set<String> targets, Map<String, String> sources) {}

    private final Repository repository;
    private final TargetPattern pattern;
    private final CommitState head;
    private final Merges merges;
    private final Map<BlobId, Edit> traced = new HashMap<>();

    private @Nullable Map<BlobId, BlobId> merged;
    private int tracesLeft;

    public MoveHistory(Repository repository, TargetPattern pattern, CommitState head, Merges merges) {
        this.repository = repository;
        this.pattern = pattern;
        this.head = head.own();
        this.merges = merges;
    }

    /**
     * Returns where the targets of an earlier commit are at the head: a path or {@link #GONE}, for those that moves have concerned. After a
     * move from {@code /a} to {@code /b} and one from {@code /b} to {@code /c}, it has {@code /a} at {@code /c}, and {@code /b} as gone.
     */
    public Map<String, String> since(CommitObject start) {
        // The path at the start, by the path that the node has after the commits so far.
        Map<String, String> origins = new HashMap<>();
        Map<String, String> destinations = new TreeMap<>();
        List<CommitObject> commits = commitsFrom(start);
        for (int i = 1; i < commits.size(); i++) {
            if (i % READ_AT_ONCE == 1 && commits.size() > 2) {
                readAhead(commits.subList(i, Math.min(commits.size(), i + READ_AT_ONCE)));
            }
            Map<String, String> sources = sources(commits.get(i - 1), commits.get(i));
            sources.forEach((to, from) -> List.of(from, to).forEach(path -> {
                if (destinations.putIfAbsent(path, GONE) == null) {
                    origins.put(path, path);
                }
            }));
            rename(origins, inverse(sources));
        }
        origins.forEach((path, origin) -> destinations.put(origin, head.has(path) ? path : GONE));
        destinations.entrySet().removeIf(move -> move.getKey().equals(move.getValue()));
        return destinations;
    }

    /** Returns a commit, the commits after it that can be read, and the head. */
    private List<CommitObject> commitsFrom(CommitObject start) {
        List<CommitObject> commits = new ArrayList<>(List.of(head.commit()));
        try {
            long count = Math.min(STEPS_MAX, head.commit().sequence() - start.sequence());
            if (count > 1 && repository.commits().isFirstParentAncestor(start, head.commit())) {
                var line = repository.commits().firstParents(head.commit(), start.sequence() + 1, count);
                for (line.next(); commits.size() < count && line.hasNext(); ) {
                    commits.add(line.next());
                }
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The older commits count as one.
        }
        commits.add(start);
        Collections.reverse(commits);
        return commits;
    }

    private void readAhead(List<CommitObject> commits) {
        var _ = repository.reader().together(commits, commit -> {
            CommitObject parent = repository.commits().parent(commit);
            return parent == null ? Set.of() : changed(new CommitStep(state(parent), state(commit)));
        });
    }

    /** Returns the earlier path of each target that has moved from one commit to another. */
    private Map<String, String> sources(CommitObject before, CommitObject after) {
        tracesLeft = TRACED_MAX;
        try {
            CommitStep step = new CommitStep(state(before), state(after));
            Edit change = change(step);
            addUndone(step, change);
            return change.sources;
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return Map.of();
        }
    }

    private Edit change(CommitStep step) {
        Edit change = new Edit(changed(step), new HashMap<>());
        if (removesAndAdds(step, change.targets)) {
            addRecognised(step, change);
        }
        if (change.targets.size() > 1) {
            addMerged(step, change);
        }
        return change;
    }

    private Set<String> changed(CommitStep step) {
        Set<String> targets = new LinkedHashSet<>();
        pattern.differing(step.before().tree(), step.after().tree(), targets::add);
        return targets;
    }

    private static boolean removesAndAdds(CommitStep step, Set<String> targets) {
        return targets.size() > 1
                && !targets.stream().allMatch(step.after()::has)
                && !targets.stream().allMatch(step.before()::has);
    }

    private void addRecognised(CommitStep step, Edit change) {
        Map<ConfigPath, ConfigPath> moves = Moves.between(
                repository.schemas().read(step.after().commit().schema()),
                step.before().tree(),
                step.after().tree());
        for (String from : change.targets) {
            String to = Moves.follow(moves, ConfigPath.parse(from)).toString();
            if (!to.equals(from) && change.targets.contains(to) && step.before().has(from)) {
                change.sources.put(to, from);
            }
        }
    }

    /** Adds the moves that a merged branch has made, or the commits that a step sums up. Later edits there have hidden them from {@link Moves}. */
    private void addMerged(CommitStep step, Edit change) {
        CommitObject after = step.after().commit();
        CommitObject tip = step.before().commit().id().equals(after.firstParent()) ? mergedBy(after) : after;
        if (tip != null) {
            Map<String, String> found = trace(
                    tip,
                    only(change.targets, path -> step.after().has(path) && !change.sources.containsKey(path)),
                    (path, digest) ->
                            step.removes(path) || step.before().digest(path).equals(digest));
            add(change, inverse(found));
        }
    }

    private @Nullable CommitObject mergedBy(CommitObject commit) {
        try {
            merged = merged == null ? merges.read() : merged;
            BlobId id = commit.parents().size() > 1 ? commit.parents().get(1) : merged.get(commit.id());
            return id == null ? null : repository.commits().find(id);
        } catch (CorruptObjectException e) {
            merged = Map.of();
            return null;
        }
    }

    /**
     * Adds the moves back to an earlier path and state. If a node was moved and edited, and one revert undoes both, the contents differ, and
     * only the history shows that the new node is the old one.
     */
    private void addUndone(CommitStep step, Edit change) {
        Set<String> moved = Set.copyOf(change.sources.values());
        if (removesAndAdds(step, only(change.targets, path -> !moved.contains(path)))) {
            Map<String, String> found = trace(
                    step.before().commit(),
                    only(change.targets, path -> step.before().has(path) && !moved.contains(path)),
                    (path, digest) -> step.after().digest(path).equals(digest));
            add(change, found);
        }
    }

    private static void add(Edit change, Map<String, String> sources) {
        Set<String> moved = Set.copyOf(change.sources.values());
        sources.forEach((to, from) -> {
            if (!to.equals(from) && change.targets.containsAll(List.of(from, to)) && !moved.contains(from)) {
                change.sources.putIfAbsent(to, from);
            }
        });
    }

    /**
     * Follows targets from a commit back through their moves, each until it has a wanted path and digest, or until the commit that added it.
     *
     * @return each path that was found, with the given path that led to it
     */
    private Map<String, String> trace(CommitObject tip, Set<String> targets, BiPredicate<String, ByteString> isWanted) {
        Map<String, String> open = new HashMap<>();
        targets.forEach(path -> open.put(path, path));
        Map<String, String> found = new HashMap<>();
        try {
            CommitObject commit = tip;
            while (!open.isEmpty() && tracesLeft-- > 0) {
                CommitObject parent = repository.commits().parent(commit);
                if (parent == null) {
                    break;
                }
                CommitState before = state(parent);
                Edit change = tracedChange(new CommitStep(before, state(commit)), open.keySet());
                rename(open, change.sources);
                for (String path : only(change.targets, open::containsKey)) {
                    if (!before.has(path)) {
                        open.remove(path);
                    } else if (isWanted.test(path, before.digest(path))) {
                        found.putIfAbsent(path, Objects.requireNonNull(open.remove(path)));
                    }
                }
                commit = parent;
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The other targets count as not moved.
        }
        return found;
    }

    private Edit tracedChange(CommitStep step, Set<String> targets) {
        Edit change = traced.get(step.after().commit().id());
        if (change == null) {
            change = change(step);
            traced.put(step.after().commit().id(), change);
        }
        if (!Collections.disjoint(targets, change.targets)) {
            addUndone(step, change);
        }
        return change;
    }

    private CommitState state(CommitObject commit) {
        return commit.id().equals(head.commit().id())
                ? head
                : head.ancestor(commit).own();
    }

    /** Renames keys of a map all at once. An entry under a new key is lost, unless it is renamed too. */
    private static void rename(Map<String, String> map, Map<String, String> newKeys) {
        Map<String, String> renamed = new HashMap<>();
        newKeys.forEach((key, next) -> renamed.compute(next, (same, none) -> map.remove(key)));
        newKeys.values().forEach(map::remove);
        map.putAll(renamed);
    }

    private static Map<String, String> inverse(Map<String, String> map) {
        Map<String, String> inverse = new HashMap<>();
        map.forEach((key, value) -> inverse.put(value, key));
        return inverse;
    }

    private static Set<String> only(Set<String> paths, Predicate<String> isWanted) {
        Set<String> some = new LinkedHashSet<>(paths);
        some.removeIf(isWanted.negate());
        return some;
    }
}
