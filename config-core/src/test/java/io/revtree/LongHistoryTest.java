package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The number of store calls with which a process that has just started works on a long history. */
@Tag("ci")
class LongHistoryTest {

    private static final int COMMITS = LogPage.SEARCHED_MAX + 500;
    private static final KvStore STORE = Sample.store();

    @BeforeAll
    static void commit() {
        try (ConfigRoot root = ConfigRoot.builder(STORE)
                .author("anna")
                .create(Sample.base().toBuilder()
                        .setAdapters(0, Sample.large("0", ""))
                        .addNotes(Sample.note("one"))
                        .build())) {
            Sample.set(root, "1", "early");
            Sample.set(root.branch("lab", "main"), "2", "lab");
        }
        try (ConfigRoot root = ConfigRoot.builder(STORE).author("controller").load(Sample.base())) {
            for (int i = 2; i < COMMITS; i++) {
                Sample.set(root, "0", "v" + i);
            }
        }
    }

    @AfterAll
    static void close() {
        STORE.close();
    }

    private static long calls(Consumer<ConfigRoot> work) {
        FaultyStore counted = FaultyStore.over(STORE, 1);
        try (ConfigRoot root = ConfigRoot.builder(counted).follow(false).load(Sample.base())) {
            long before = counted.calls();
            work.accept(root);
            return counted.calls() - before;
        }
    }

    @Test
    void aPeriodInTheMiddleIsReadWithoutTheCommitsAroundIt() {
        Instant time;
        try (ConfigRoot root = ConfigRoot.load(STORE)) {
            time = root.at("main~10000").commit().time();
        }
        LogQuery period = LogQuery.ALL.withSince(time).withUntil(time);

        assertThat(calls(root -> assertThat(root.log(period)).isNotEmpty())).isLessThan(60);
        assertThat(calls(root ->
                        assertThat(root.log(period.withPath("/adapters/1"))).isEmpty()))
                .isLessThan(100);
    }

    @Test
    void aPageOfASearchEndsEarlyAndTheNextOneGoesOn() {
        try (ConfigRoot root = ConfigRoot.load(STORE)) {
            LogQuery anna = LogQuery.ALL.withAuthors("anna");
            for (LogQuery query : List.of(anna, anna.withPath("/adapters/1"))) {
                LogPage first = root.head().log(query, 10);
                assertThat(first.commits()).isEmpty();
                LogPage second =
                        root.at(Objects.requireNonNull(first.next()).id().toString()).log(query, 10);
                assertThat(second.commits()).extracting(Commit::sequence).containsExactly(1L, 0L);
                assertThat(second.next()).isNull();
            }
        }
    }

    @Test
    void searchesOverAllParentsReadInBatches() {
        assertThat(calls(
                        root -> assertThat(root.landed(new TransactionId(1, 2))).isFalse()))
                .isLessThan(COMMITS / 100);
        assertThat(calls(root ->
                        assertThat(root.mergeBase("main", "lab").sequence()).isOne()))
                .isLessThan(COMMITS / 100);
    }

    @Test
    void aMergeOfAnOldBranchSearchesItsBaseOnceAlthoughTheHeadMoves() {
        FaultyStore counted = FaultyStore.over(STORE, 1);
        try (ConfigRoot other = ConfigRoot.builder(STORE).load(Sample.base());
                ConfigRoot root = ConfigRoot.builder(counted)
                        .follow(false)
                        .cacheBytes(1 << 20)
                        .load(Sample.base())) {
            ConfigBranch busy = other.branch("busy", "main");
            Sample.set(busy, "2", "conflicting");
            AtomicInteger tries = new AtomicInteger();

            root.branch("busy").merge("lab", conflict -> {
                if (tries.incrementAndGet() < 4) {
                    Sample.set(busy, "2", "conflicting " + tries);
                }
                return MergeChoice.THEIRS;
            });

            assertThat(tries).hasValue(4);
            assertThat(Sample.version(root.at("busy"), "2")).isEqualTo("lab");
            assertThat(counted.calls()).isLessThan(COMMITS / 60);
        }
    }

    @Test
    void theHistoryOfAPatternAndTheRestoreOfAnElementCompareTreesInBatches() {
        assertThat(calls(root -> assertThat(root.history("/adapters/1")).hasSize(2)))
                .isLessThan(COMMITS / 20);
        assertThat(calls(root -> root.restore("/notes/0", "lab~1"))).isLessThan(COMMITS / 20);
    }

    @Test
    void pruneCollectionAndVerificationReadInBatches() {
        assertThat(calls(root -> root.previewPrune(Retention.lastCommits(10)))).isLessThan(COMMITS / 100);
        assertThat(calls(ConfigRoot::collectGarbage)).isLessThan(COMMITS / 20);
        assertThat(calls(root -> assertThat(Maintenance.verify(root).faults()).isEmpty()))
                .isLessThan(COMMITS / 8);
    }

    @Test
    void aCopyReadsAndWritesInBatches() {
        FaultyStore source = FaultyStore.over(STORE, 1);
        try (FaultyStore target = FaultyStore.over(Sample.store(), 1)) {
            Maintenance.copy(source, target, progress -> {});

            assertThat(source.calls() + target.calls()).isLessThan(COMMITS / 4);
            try (ConfigRoot copy = ConfigRoot.load(target)) {
                assertThat(copy.log().count()).isEqualTo(COMMITS);
            }
        }
    }
}
