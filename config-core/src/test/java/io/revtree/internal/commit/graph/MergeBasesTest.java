package io.revtree.internal.commit.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Merge bases, and walks over all parents. */
class MergeBasesTest {

    private final FaultyStore store = FaultyStore.over(KvStores.open("memory:"), 1);
    private final Dag dag = new Dag(store);
    private HistoryCuts cuts = HistoryCuts.NONE;

    private List<CommitObject> bases(CommitObject one, CommitObject other) {
        List<CommitObject> bases = new MergeBases(cold()).of(one, other);
        assertThat(new MergeBases(cold()).of(other, one)).isEqualTo(bases);
        return bases;
    }

    private Commits cold() {
        return new Commits(store, new ObjectReader(store, 1 << 20), HistoryCutsSource.fixed(cuts));
    }

    private long readsOf(Runnable search) {
        long before = store.calls(Call.READ_BLOBS);
        search.run();
        return store.calls(Call.READ_BLOBS) - before;
    }

    @Test
    void theBaseOfTwoBranchesIsTheCommitWhereTheyForked() {
        CommitObject fork = dag.commits(dag.create(), 5);
        assertThat(bases(dag.commits(fork, 3), dag.commits(fork, 7))).containsExactly(fork);
    }

    @Test
    void theBaseOfACommitAndItsAncestorIsTheAncestor() {
        CommitObject older = dag.commits(dag.create(), 3);
        CommitObject newer = dag.commits(older, 4);
        assertThat(bases(newer, older)).containsExactly(older);
        assertThat(bases(older, older)).containsExactly(older);
        assertThat(bases(dag.merge(dag.commits(dag.create(), 9), newer), older)).containsExactly(older);
    }

    @Test
    void aMergedCommitIsTheBaseOfTheNextMerge() {
        CommitObject main = dag.commits(dag.create(), 2);
        CommitObject topic = dag.commits(main, 2);
        main = dag.merge(dag.commit(main), topic);
        assertThat(bases(dag.commits(main, 2), dag.commits(topic, 2))).containsExactly(topic);
    }

    @Test
    void branchesAfterCrissCrossMergesHaveTwoBases() {
        CommitObject fork = dag.create();
        CommitObject a = dag.commit(fork);
        CommitObject b = dag.commits(fork, 2);
        assertThat(bases(dag.commit(dag.merge(a, b)), dag.commit(dag.merge(b, a))))
                .containsExactlyInAnyOrder(a, b);
    }

    @Test
    void commitsWithoutACommonAncestorHaveNoBase() {
        assertThat(bases(dag.commits(dag.create(), 3), dag.commits(dag.create(), 3)))
                .isEmpty();
    }

    @Property(tries = 300, shrinking = ShrinkingMode.OFF)
    void inRandomHistoriesTheBasesEqualThoseComputedFromAncestorSets(@ForAll long seed) {
        Random random = new Random(seed);
        try (KvStore fresh = KvStores.open("memory:")) {
            Dag grown = new Dag(fresh);
            grown.grow(random, 40);
            Commits commits =
                    new Commits(fresh, new ObjectReader(fresh, 1 << 20), HistoryCutsSource.fixed(HistoryCuts.NONE));
            for (int i = 0; i < 40; i++) {
                CommitObject one = any(grown, random);
                CommitObject other = any(grown, random);
                assertThat(new MergeBases(commits).of(one, other))
                        .as("seed %s, %s and %s", seed, one.transaction(), other.transaction())
                        .containsExactlyElementsOf(grown.bestCommonAncestors(one, other));
                assertThat(commits.isFirstParentAncestor(one, other))
                        .as("seed %s, %s before %s", seed, one.transaction(), other.transaction())
                        .isEqualTo(grown.isFirstParentAncestor(one, other));
            }
        }
    }

    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void aWalkReturnsEachAncestorOnceAndBeforeItsParents(@ForAll long seed) {
        Random random = new Random(seed);
        try (KvStore fresh = KvStores.open("memory:")) {
            Dag grown = new Dag(fresh);
            grown.grow(random, 60);
            Commits commits =
                    new Commits(fresh, new ObjectReader(fresh, 1 << 20), HistoryCutsSource.fixed(HistoryCuts.NONE));
            List<CommitObject> from = List.of(any(grown, random), any(grown, random), any(grown, random));
            List<CommitObject> walked = commits.all(from).toList();
            assertThat(walked)
                    .as("seed %s", seed)
                    .doesNotHaveDuplicates()
                    .containsExactlyInAnyOrderElementsOf(grown.madeFrom(from));
            Set<BlobId> visited = new HashSet<>();
            for (CommitObject commit : walked) {
                assertThat(Collections.disjoint(visited, commit.parents()))
                        .as("seed %s", seed)
                        .isTrue();
                visited.add(commit.id());
            }
        }
    }

    private static CommitObject any(Dag grown, Random random) {
        List<CommitObject> made = grown.made();
        return made.get(made.size() - 1 - random.nextInt(Math.min(made.size(), 30)));
    }

    @Test
    void theCostDependsOnNewCommitsAndNotOnOlderHistory() {
        CommitObject fork = dag.commits(dag.create(), 5_000);
        dag.now++;
        CommitObject one = dag.commits(fork, 10);
        CommitObject other = dag.commits(fork, 20);
        assertThat(readsOf(
                        () -> assertThat(new MergeBases(cold()).of(one, other)).containsExactly(fork)))
                .isLessThan(40);
        assertThat(readsOf(
                        () -> assertThat(cold().isFirstParentAncestor(dag.made().get(3), one))
                                .isTrue()))
                .isLessThan(40);
        assertThat(readsOf(() ->
                        assertThat(cold().isFirstParentAncestor(other, one)).isFalse()))
                .isZero();
    }

    @Test
    void theCostDoesNotGrowWithTheAgeOfABranchThatIsMergedOften() {
        CommitObject main = dag.create();
        CommitObject topic = dag.commit(main);
        CommitObject merged = main;
        for (int i = 0; i < 500; i++) {
            dag.now += 10;
            main = dag.commits(main, 3);
            topic = dag.merge(dag.commits(topic, 3), main);
            merged = main;
        }
        CommitObject base = merged;
        CommitObject ours = dag.commits(main, 2);
        CommitObject theirs = dag.commits(topic, 2);
        assertThat(readsOf(() ->
                        assertThat(new MergeBases(cold()).of(ours, theirs)).containsExactly(base)))
                .isLessThan(20);
        assertThat(readsOf(() ->
                        assertThat(new MergeBases(cold()).of(theirs, ours)).containsExactly(base)))
                .isLessThan(20);
    }

    @Test
    @Tag("ci")
    void aLongHistoryWithMergesIsWalkedWithOneCallForAHundredCommits() {
        int count = 25_000;
        Random random = new Random(1);
        CommitObject main = dag.create();
        CommitObject lab = main;
        while (dag.made().size() < count) {
            dag.now++;
            lab = dag.commits(lab, random.nextInt(5));
            CommitObject topic = dag.commits(main, 1 + random.nextInt(4));
            dag.now++;
            main = dag.merge(dag.commits(main, random.nextInt(20)), topic);
            main = random.nextInt(200) == 0 ? dag.merge(main, lab) : main;
        }
        main = dag.merge(main, lab);
        long before = store.calls(Call.READ_BLOBS);

        List<CommitObject> walked = Dag.commits(store).all(List.of(main)).toList();

        assertThat(store.calls(Call.READ_BLOBS) - before).isLessThan(count / 100);
        assertThat(walked)
                .isEqualTo(dag.made().stream().sorted(Commits.NEWEST_FIRST).toList());
    }

    @Test
    void prunedHistoryEndsUnlessAnAncestorIsKept() {
        CommitObject creating = dag.create();
        CommitObject gone = dag.commits(creating, 2);
        CommitObject kept = dag.commits(gone, 1);
        CommitObject one = dag.commits(kept, 2);
        CommitObject above = dag.commits(gone, 1);
        CommitObject other = dag.commits(above, 8);
        assertThat(bases(one, other)).containsExactly(gone);
        store.deleteBlobs(List.of(gone.id()), store.moment());

        cut(
                new HistoryCuts.Cut(kept.id(), 3, creating.id(), List.of(), false),
                new HistoryCuts.Cut(above.id(), 3, null, List.of(creating.id()), false));
        assertThat(bases(one, other)).containsExactly(creating);

        cut(
                new HistoryCuts.Cut(kept.id(), 3, null, List.of(), false),
                new HistoryCuts.Cut(above.id(), 3, null, List.of(), false));
        assertThat(bases(one, other)).isEmpty();
        assertThat(cold().isFirstParentAncestor(kept, one)).isTrue();
        assertThat(bases(dag.merge(other, one), kept)).containsExactly(kept);
        assertThat(cold().all(List.of(one))).hasSize(3);
    }

    private void cut(HistoryCuts.Cut... cuts) {
        this.cuts = new HistoryCuts(List.of(cuts));
    }
}
