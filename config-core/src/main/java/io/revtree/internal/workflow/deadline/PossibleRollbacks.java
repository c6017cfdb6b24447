package io.revtree.internal.workflow.deadline;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rollbacks that may follow a new commit. Nothing refuses a rollback, so a commit is refused instead if it lets one change a protected
 * heir in a new way. Each rollback then changes at most what it would have changed right after its own commit, which a guard has judged.
 *
 * <ol>
 *   <li>Find the waiting commits that can meet the new one in an heir.
 *   <li>For each subset of them, compute the tree after their rollbacks, with the new commit and without it. Single commits are not
 *       enough: two waiting values can hide a third one.
 *   <li>Compare the effect of each further rollback in the two cases.
 * </ol>
 *
 * @param head the head on which the new commit is made
 * @param schema the schema of the new commit
 */
record PossibleRollbacks(Repository repository, HistoryIndex history, Branch branch, BranchHead head, BlobId schema) {

    /** The most waiting commits that are judged together. Each one doubles the work. */
    private static final int MEETING_MAX = 6;

    /** A waiting commit, and the layers and protected heirs in which it has changed something that takes part in inheritance. */
    private record WaitingCommit(CommitObject commit, Set<LazyPath> sources) {}

    /**
     * Refuses a change after which a rollback would change a protected heir in a new way.
     *
     * @param waiting the commits of the head that can still be rolled back
     * @param readable the nodes that the refusal may name
     */
    void check(EffectiveChange change, List<CommitObject> waiting, NodeSet protect, NodeSet readable) {
        EffectiveTree layers = change.layersAfter();
        // A migration is refused while any commit waits.
        if (layers == null || waiting.isEmpty() || repository.schemas().bringsMigration(ownSchema(), schema)) {
            return;
        }
        TreeContext types = repository.storedContext(schema);
        Tree before = change.before().in(types, branch.head().tree());
        Tree after = change.after().in(types, branch.head().tree());
        List<CommitObject> meeting = meeting(layers, before, after, waiting, protect);
        if (meeting.isEmpty()) {
            return;
        } else if (meeting.size() > MEETING_MAX) {
            throw refusal(
                    "more than " + MEETING_MAX + " commits that change inherited values are not confirmed, among them "
                            + meeting.get(0).id()
                            + ", and after this change their rollbacks might change a protected node without a review",
                    "confirm some of them or roll them back first");
        }
        // The bits of an index tell which commits are rolled back.
        List<EffectiveChange> outcomes = IntStream.range(0, 1 << meeting.size())
                .mapToObj(bits -> withRollbacks(
                        IntStream.range(0, meeting.size())
                                .filter(i -> (bits & 1 << i) != 0)
                                .mapToObj(meeting::get)
                                .toList(),
                        before,
                        after))
                .toList();
        for (LazyPath heir : changedHeirs(outcomes, protect)) {
            CommitObject cause = withNewEffect(meeting, outcomes, heir);
            if (cause != null) {
                throw refusal(
                        "commit " + cause.id() + " is not confirmed, and after this change its rollback would change "
                                + (heir.isIn(readable) ? "the protected node " + heir : "a protected node")
                                + " without a review",
                        "confirm that commit or roll it back first");
            }
        }
    }

    private static DeadlineException refusal(String problem, String remedy) {
        return new DeadlineException(FaultKind.CONFLICT, problem + "; " + remedy);
    }

    private BlobId ownSchema() {
        return head.commit().schema();
    }

    /** Returns the waiting commits that can meet a change in a protected heir, the oldest first. */
    private List<CommitObject> meeting(
            EffectiveTree layers, Tree before, Tree after, List<CommitObject> waiting, NodeSet protect) {
        List<NodePair> changed = differing(before, after);
        Set<LazyPath> ours = sources(layers, changed, protect);
        List<WaitingCommit> all = new ArrayList<>();
        Map<BlobId, BranchHead> drafts = branch.unpublishedHeads();
        for (CommitObject commit : waiting) {
            CommitObject parent =
                    repository.commits().with(branch.unpublished()).parent(commit);
            Tree from = tree(Objects.requireNonNull(parent), drafts, after.context());
            Tree to = tree(commit, drafts, after.context());
            Set<LazyPath> theirs = sources(layers, differing(from, to), protect);
            all.add(new WaitingCommit(commit, theirs));
            // Any change at or below a node can keep it from being rolled back with the rest of its commit.
            if (changed.stream().map(NodePair::place).anyMatch(place -> changesOwn(from, to, place))) {
                ours.addAll(theirs);
            }
        }
        boolean reachesAll = !schema.equals(ownSchema()) || ours.stream().anyMatch(layers::canBeLayer);
        return all.stream()
                .filter(each -> !each.sources.isEmpty() && (reachesAll || !ours.isEmpty()))
                .filter(each -> reachesAll
                        || each.sources.stream().anyMatch(layers::canBeLayer)
                        || !Collections.disjoint(ours, each.sources))
                .map(WaitingCommit::commit)
                .sorted(Comparator.comparingLong(CommitObject::sequence))
                .toList();
    }

    private Tree tree(CommitObject commit, Map<BlobId, BranchHead> drafts, TreeContext types) {
        BranchHead draft = drafts.get(commit.id());
        return draft == null ? Tree.load(types, commit.root(), commit.schema()) : branch.treeOf(draft, types);
    }

    private static List<NodePair> differing(Tree before, Tree after) {
        List<NodePair> pairs = new ArrayList<>();
        new NodeWalk(after.context().rootType(), type -> true).between(before, after, pairs::add);
        return pairs;
    }

    private static boolean changesOwn(Tree before, Tree after, LazyPath place) {
        NodePair pair = new NodePair(place, place.in(before), place.in(after));
        return (pair.before() != null || pair.after() != null) && !pair.keepsOwn();
    }

    private static Set<LazyPath> sources(EffectiveTree layers, List<NodePair> changed, NodeSet protect) {
        Set<LazyPath> sources = new HashSet<>();
        for (NodePair pair : changed) {
            if (layers.changesInheritance(pair)
                    && (layers.canBeLayer(pair.place()) || pair.place().isIn(protect))) {
                sources.add(pair.place());
            }
        }
        return sources;
    }

    /** Returns the change of the new commit as it is once some commits, the oldest first, are rolled back. */
    private EffectiveChange withRollbacks(List<CommitObject> commits, Tree before, Tree after) {
        Tree from = before;
        Tree to = after;
        if (!commits.isEmpty()) {
            List<CommitObject> later = commits.subList(1, commits.size());
            RollbackCursor cursor = new RollbackCursor(repository, history, branch, commits.get(0), later);
            if (!(cursor.moveTo(head.commit(), schema) instanceof RollbackTree tree)) {
                return withRollbacks(later, before, after); // that rollback has landed
            }
            from = tree.rolledBack(before);
            to = tree.rolledBackAfter(before, after);
        }
        return repository
                .checks()
                .rules()
                .effective(
                        repository.schemas().pair(ownSchema(), schema),
                        from.hash(),
                        to.hash(),
                        branch.head().tree());
    }

    /** Returns the protected heirs that the new commit changes in any outcome. It makes no difference to the others. */
    private static Set<LazyPath> changedHeirs(List<EffectiveChange> outcomes, NodeSet protect) {
        Set<LazyPath> heirs = new TreeSet<>();
        outcomes.forEach(each -> each.forEachHeir(pair -> {
            if (!pair.keepsOwn() && pair.place().isIn(protect)) {
                heirs.add(pair.place());
            }
        }));
        return heirs;
    }

    /** Returns a commit whose rollback would change an heir as it would not without the new commit; null if there is none. */
    private static @Nullable CommitObject withNewEffect(
            List<CommitObject> commits, List<EffectiveChange> outcomes, LazyPath heir) {
        List<Map<String, String>> without =
                outcomes.stream().map(each -> leaves(each.heirBefore(heir))).toList();
        List<Map<String, String>> with =
                outcomes.stream().map(each -> leaves(each.heirAfter(heir))).toList();
        for (int bits = 0; bits < outcomes.size(); bits++) {
            for (int i = 0; i < commits.size(); i++) {
                int next = bits | 1 << i;
                if (!changes(without.get(bits), without.get(next))
                        .containsAll(changes(with.get(bits), with.get(next)))) {
                    return commits.get(i);
                }
            }
        }
        return null;
    }

    /** Returns the values of a node by their paths. The empty path stands for the node itself, so only an absent node has none. */
    private static Map<String, String> leaves(@Nullable EffectiveNode node) {
        Map<String, String> leaves = new HashMap<>();
        if (node != null) {
            leaves.put("", "present");
            node.value().forEachLeaf(leaf -> leaves.put(leaf.path().toString(), leaf.toString()));
        }
        return leaves;
    }

    /** Returns the paths that differ, with their later values. The removal of a node is one change, whatever values it had. */
    private static Set<Map.Entry<String, String>> changes(Map<String, String> before, Map<String, String> after) {
        Stream<String> paths =
                after.isEmpty() ? Stream.of("") : Stream.concat(before.keySet().stream(), after.keySet().stream());
        return paths.filter(path -> !Objects.equals(before.get(path), after.get(path)))
                .map(path -> Map.entry(path, after.getOrDefault(path, "unset")))
                .collect(Collectors.toSet());
    }
}
