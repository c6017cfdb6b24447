package io.revtree.internal.upkeep.gc;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Retention;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.Dag;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;

/** Tests the selection of commits on random branches and merges, against a model that follows every parent. */
class RetentionWalkTest {

    @SuppressWarnings("NullAway.Init") // each attempt begins with its own
    private Dag dag;

    @Property(tries = 150, shrinking = ShrinkingMode.OFF)
    void keptCommitsHaveTheSameAncestorsAndMergeBasesAsBefore(@ForAll long seed) {
        Random random = new Random(seed);
        KvStore store = KvStores.open("memory:");
        dag = new Dag(store);
        dag.grow(random, 20 + random.nextInt(60));
        Map<String, CommitObject> heads = new LinkedHashMap<>();
        for (int i = 0; i <= random.nextInt(4); i++) {
            CommitObject head = any(random);
            heads.put("b" + i, head);
            store.compareAndSetRef("heads/b" + i, null, new HeadRef(head.id(), head.sequence(), 0, i, 0).value());
        }
        Set<CommitObject> tagged = new HashSet<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            CommitObject commit = any(random);
            if (dag.madeFrom(heads.values()).contains(commit)) {
                tagged.add(commit);
                store.compareAndSetRef("tags/t" + i, null, new TagRef(commit.id(), null, 0, i).value());
            }
        }
        Retention retention = any(random, 2);

        Commits whole = Dag.commits(store);
        HistoryCuts cuts = HistoryCuts.NONE;
        for (Retention each : List.of(retention, Retention.latestAndTagged())) {
            RetentionWalk walk = new RetentionWalk(whole, cuts, each.grace(Duration.ZERO))
                    .of(RefSnapshot.read(store), progress -> {});
            cuts = walk.cuts();
            check(seed, heads, tagged, whole.by(cuts), walk, each);
        }
        assertThat(new RetentionWalk(whole, cuts, Retention.latestAndTagged().grace(Duration.ZERO))
                        .of(RefSnapshot.read(store), progress -> {})
                        .cuts())
                .as("seed %d: a second prune changes nothing", seed)
                .isEqualTo(cuts);
        store.close();
    }

    @Test
    void aTagForLaterCommitsKeepsThoseOfItsOwnBranchOnly() {
        try (KvStore store = KvStores.open("memory:")) {
            dag = new Dag(store);
            CommitObject fork = dag.create();
            CommitObject held = dag.commits(fork, 5);
            setHead(store, "main", dag.commits(held, 3), 0);
            setHead(store, "other", dag.commits(fork, 20), 0);
            String tag = TagRef.PREFIX + "~deadline/1" + SideRefs.SINCE;
            store.compareAndSetRef(tag, null, new TagRef(held.id(), null, 0, 1).value());

            assertThat(keptByLatest(store))
                    .as("the tagged commit and three later ones, the other head, and the merge base")
                    .isEqualTo(6);
        }
    }

    @Test
    void theCommitOfAPendingBranchIsKeptUnlessItsHistoryIsGone() {
        try (KvStore store = KvStores.open("memory:")) {
            dag = new Dag(store);
            CommitObject head = dag.commits(dag.create(), 2);
            CommitObject between = dag.commits(head, 1);
            setHead(store, "main", head, 0);
            setHead(store, "pending", dag.commits(between, 2), Long.MAX_VALUE);
            assertThat(keptByLatest(store)).isEqualTo(2);

            store.deleteBlobs(List.of(between.id()), store.moment());
            assertThat(keptByLatest(store)).isEqualTo(1);
        }
    }

    private static void setHead(KvStore store, String branch, CommitObject head, long pendingUntil) {
        store.compareAndSetRef(
                HeadRef.PREFIX + branch, null, new HeadRef(head.id(), head.sequence(), 0, 1, pendingUntil).value());
    }

    private static long keptByLatest(KvStore store) {
        return new RetentionWalk(Dag.commits(store), HistoryCuts.NONE, Retention.latestAndTagged())
                .of(RefSnapshot.read(store), progress -> {})
                .kept();
    }

    /** Returns a random retention that unites up to {@code unions} others, some with a rule for one branch. */
    private Retention any(Random random, int unions) {
        if (unions > 0 && random.nextInt(3) == 0) {
            return any(random, unions - 1).or(any(random, unions - 1));
        }
        return switch (random.nextInt(4)) {
            case 0 -> Retention.latestAndTagged();
            case 1 -> Retention.lastCommits(1 + random.nextInt(5));
            case 2 -> Retention.latestAndTagged().on("b0", Retention.lastCommits(1 + random.nextInt(9)));
            default -> Retention.since(CommitObject.instant(any(random).time()));
        };
    }

    private CommitObject any(Random random) {
        return dag.made().get(random.nextInt(dag.made().size()));
    }

    private void check(
            long seed,
            Map<String, CommitObject> heads,
            Set<CommitObject> tagged,
            Commits history,
            RetentionWalk walk,
            Retention retention) {
        Set<CommitObject> roots = new HashSet<>(heads.values());
        roots.addAll(tagged);
        Set<CommitObject> kept = history.all(roots).collect(Collectors.toSet());
        assertThat(kept).as("seed %d", seed).hasSize((int) walk.kept()).containsAll(roots);

        for (CommitObject one : kept) {
            Set<CommitObject> before = dag.madeFrom(List.of(one));
            before.retainAll(kept);
            assertThat(history.all(List.of(one)).collect(Collectors.toSet()))
                    .as("seed %d: ancestors of %s", seed, one.id())
                    .isEqualTo(before);
        }
        Set<BlobId> keptIds = kept.stream().map(CommitObject::id).collect(Collectors.toSet());
        for (CommitObject one : kept) {
            if (Set.copyOf(one.parents()).size()
                    == one.parents().size()) { // only this model merges a commit with itself
                assertThat(walk.cuts().at(one.id()) != null)
                        .as("seed %d: %s is a cut exactly if it has lost a parent", seed, one.id())
                        .isEqualTo(!keptIds.containsAll(one.parents()));
            }
        }
        Set<CommitObject> due = new HashSet<>(roots);
        heads.forEach((branch, head) -> due.addAll(byRule(retention.rule(branch), head)));
        assertThat(kept)
                .as("seed %d: commits that the rules keep, and their merge bases", seed)
                .isEqualTo(withBases(due));
    }

    /** Returns these commits, with the merge bases of any two of them and of the added ones. */
    private Set<CommitObject> withBases(Set<CommitObject> commits) {
        Set<CommitObject> all = new HashSet<>();
        Deque<CommitObject> left = new ArrayDeque<>(commits);
        while (!left.isEmpty()) {
            CommitObject one = left.pop();
            if (all.add(one)) {
                all.forEach(other -> left.addAll(dag.bestCommonAncestors(one, other)));
            }
        }
        return all;
    }

    private Set<CommitObject> byRule(Retention.Rule rule, CommitObject head) {
        Set<CommitObject> due = new HashSet<>();
        CommitObject at = head;
        for (long i = rule.commits(); i > 0; i--) {
            due.add(at);
            if (at.parents().isEmpty()) {
                break;
            }
            at = byId(at.parents().get(0));
        }
        if (rule.since() != null) {
            long since = CommitObject.micros(rule.since());
            Set<CommitObject> young = dag.madeFrom(List.of(head));
            young.removeIf(commit -> commit.time() < since);
            due.addAll(young);
            for (CommitObject line = head;
                    line.time() > since && !line.parents().isEmpty(); ) {
                line = byId(line.parents().get(0));
                due.add(line);
            }
        }
        return due;
    }

    private CommitObject byId(BlobId id) {
        return dag.made().stream()
                .filter(commit -> commit.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}
