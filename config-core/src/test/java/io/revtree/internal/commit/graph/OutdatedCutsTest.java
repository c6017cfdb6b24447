package io.revtree.internal.commit.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another process has pruned two commits between {@code oldest} and {@code head}, and this one has the newer of them in its cache. */
class OutdatedCutsTest {

    private final KvStore store = KvStores.open("memory:");
    private final Dag dag = new Dag(store);
    private final CommitObject oldest = childOf(dag.create());
    private final CommitObject uncached = childOf(oldest);
    private final CommitObject cached = childOf(uncached);
    private final CommitObject head = childOf(cached);

    private final Commits commits = new Commits(store, new ObjectReader(store, 1 << 20), new HistoryCutsSource() {
        private HistoryCuts known = HistoryCuts.NONE;

        @Override
        public HistoryCuts cuts() {
            return known;
        }

        @Override
        public HistoryCuts reload() {
            known = new HistoryCuts(
                    List.of(new HistoryCuts.Cut(head.id(), head.sequence(), oldest.id(), List.of(), false)));
            return known;
        }

        @Override
        public boolean isKept(Commits all, CommitObject commit) {
            return !List.of(cached, uncached).contains(commit);
        }
    });

    private CommitObject childOf(CommitObject parent) {
        dag.now++;
        return dag.commit(parent);
    }

    @BeforeEach
    void prune() {
        assertThat(commits.read(cached.id())).isEqualTo(cached);
        store.deleteBlobs(List.of(cached.id(), uncached.id()), store.moment());
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void theHeadDescendsFromTheOldestAlongFirstParents() {
        assertThat(commits.isFirstParentAncestor(oldest, head)).isTrue();
    }

    @Test
    void theHeadDescendsFromTheOldestOverAllParents() {
        assertThat(commits.anyDescendsFrom(List.of(head), oldest)).isTrue();
    }

    @Test
    void theOldestIsFoundByItsSequence() {
        assertThat(commits.ancestor(head, oldest.sequence())).isEqualTo(oldest);
    }

    @Test
    void aCommitBeforeTheOldestIsFoundByItsTime() {
        assertThat(commits.latestAt(head, oldest.time() - 1)).isEqualTo(commits.parent(oldest));
    }

    @Test
    void theOldestIsTheNewestKeptOneBeforeThePrunedCommits() {
        assertThat(commits.newestKept(head, commit -> commit.time() < cached.time()))
                .isEqualTo(oldest);
    }
}
