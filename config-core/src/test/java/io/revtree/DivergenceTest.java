package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.sample.Adapter;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The numbers of commits by which one revision is ahead of another and behind it. */
class DivergenceTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());
    private int commits;

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private void commit(ConfigBranch branch) {
        branch.add("/adapters", Adapter.newBuilder().setId("added-" + commits++).build());
    }

    private Set<CommitId> ancestors(String branch) {
        List<CommitId> open = new ArrayList<>(List.of(root.at(branch).commit().id()));
        Set<CommitId> all = new HashSet<>();
        while (!open.isEmpty()) {
            CommitId id = open.remove(open.size() - 1);
            if (all.add(id)) {
                open.addAll(root.at(id.toString()).commit().parents());
            }
        }
        return all;
    }

    private static int onlyIn(Set<CommitId> these, Set<CommitId> others) {
        return (int) these.stream().filter(id -> !others.contains(id)).count();
    }

    @Test
    void theCountsAreTheDifferencesOfTheSetsOfAncestors() {
        long seed = 29;
        Random random = new Random(seed);
        List<ConfigBranch> branches = List.of(root, root.branch("a", "main"), root.branch("b", "main"));
        for (int step = 0; step < 60; step++) {
            ConfigBranch branch = branches.get(random.nextInt(3));
            if (random.nextInt(3) == 0) {
                var _ = branch.merge(branches.get(random.nextInt(3)).name());
            } else {
                commit(branch);
            }
            Set<CommitId> ours = ancestors("a");
            Set<CommitId> theirs = ancestors("main");

            assertThat(root.divergence("a", "main"))
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(new Divergence(onlyIn(ours, theirs), onlyIn(theirs, ours), true, true));
        }
    }

    @Test
    void aLongHistoryEndsTheCountAndOnlyAKnownAncestorIsMerged() {
        var _ = root.branch("idle", "main");
        commit(root.branch("open", "main"));
        for (int i = 0; i < Divergence.COUNTED_MAX + 5; i++) {
            commit(root);
        }

        assertThat(root.divergence("idle", "main"))
                .isEqualTo(new Divergence(0, Divergence.COUNTED_MAX, true, false))
                .matches(Divergence::isMerged);
        assertThat(root.divergence("open", "main"))
                .isEqualTo(new Divergence(0, Divergence.COUNTED_MAX, false, false))
                .matches(divergence -> !divergence.isMerged());
    }
}
