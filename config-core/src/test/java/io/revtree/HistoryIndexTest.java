package io.revtree;

import static io.revtree.IndexedStores.INDEX;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Maintenance.CollectOptions;
import io.revtree.internal.history.index.SpanSizes;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index of history is kept up by writers, and saves readers the walk. */
class HistoryIndexTest {

    private static final SpanSizes SMALL = new SpanSizes(8, 4);

    /** More objects than a search of the index reads, and fewer than a walk through the histories of these tests. */
    private static final int OBJECTS_OF_A_SEARCH_MAX = 80;

    private static final String UNCHANGED = "/adapters/4";

    private final KvStore store = Sample.store();
    private int version;

    @AfterEach
    void close() {
        store.close();
    }

    private static ConfigRoot.Builder builder(KvStore handle, SpanSizes sizes) {
        return ConfigRoot.builder(handle, Schema.of(Voltha.getDefaultInstance()))
                .follow(false)
                .spanSizes(sizes);
    }

    private void commit(ConfigBranch branch, int count) {
        for (int i = 0; i < count; i++) {
            Sample.set(branch, String.valueOf(version % 4), "v" + version++);
        }
    }

    private void write(ConfigRoot.Builder builder, int count) {
        try (ConfigRoot root = builder.open(Sample.base())) {
            commit(root, count);
        }
    }

    /** Returns how many objects a new process reads for the log of a node that only the first commit changed. */
    private long objectsForLog(String revision) {
        try (ConfigRoot cold = builder(store, SMALL).load()) {
            assertThat(cold.at(revision).log(UNCHANGED)).hasSize(1);
            return cold.statistics().cacheMisses();
        }
    }

    private long calls(KvStore handle, Consumer<ConfigRoot> question) {
        FaultyStore counting = FaultyStore.over(handle, 1);
        try (ConfigRoot cold = builder(counting, SpanSizes.STANDARD).load()) {
            question.accept(cold);
            return counting.calls();
        }
    }

    @Test
    @Tag("ci")
    void aNewProcessAnswersInFewCallsAndWithoutTheIndexInBatches() {
        int commits = 4096 + 2 * 256 + 255;
        write(builder(store, SpanSizes.STANDARD), commits);
        Consumer<ConfigRoot> log = root -> assertThat(root.log(UNCHANGED)).hasSize(1);
        Consumer<ConfigRoot> blame =
                root -> assertThat(root.blame(UNCHANGED).values()).allMatch(commit -> commit.sequence() == 0);

        assertThat(calls(store, log)).isLessThanOrEqualTo(45);
        assertThat(calls(store, blame)).isLessThanOrEqualTo(45);
        assertThat(calls(IndexedStores.withoutIndex(store), log)).isBetween(46L, commits / 20L);
        assertThat(calls(IndexedStores.withoutIndex(store), blame)).isBetween(46L, commits / 20L);
    }

    /** Returns how many objects a new process reads for some work. */
    private long objectsFor(SpanSizes sizes, Consumer<ConfigRoot> work) {
        try (ConfigRoot cold = builder(store, sizes).load()) {
            work.accept(cold);
            return cold.statistics().cacheMisses();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSearchForAMergeBasePassesOverLaterCommitsAndTheirMerges(boolean isMergedMeanwhile) {
        try (ConfigRoot root = builder(store, SMALL).create(Sample.base())) {
            commit(root, 3);
            Commit fork = root.head().commit();
            ConfigBranch old = root.branch("old", "main");
            Sample.set(old, "4", "early");
            Commit early = old.head().commit();
            for (int i = 0; i < 50; i++) {
                root.branch("topic" + i, "main").add("/adapters", Sample.adapter("topic" + i));
                commit(root, 10);
                if (isMergedMeanwhile && i == 20) {
                    root.merge("old", "topic" + i);
                }
                root.merge("topic" + i, "main");
            }
            Sample.set(old, "4", "late");

            assertThat(objectsFor(
                            SMALL,
                            cold -> assertThat(cold.mergeBase("old", "main"))
                                    .isEqualTo(isMergedMeanwhile ? early : fork)))
                    .isLessThan(100);
        }
    }

    @Test
    void aRollbackReadsNeitherTheCommitsToOtherNodesNorTheirTrees() {
        SpanSizes sizes = new SpanSizes(32, 4);
        try (ConfigRoot root = builder(store, sizes).create(Sample.base())) {
            String before = Sample.version(root, "4");
            Sample.set(root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))), "4", "waits");
            commit(root, 640);

            assertThat(objectsFor(sizes, cold -> cold.confirmations().rollback(null)))
                    .isLessThan(150);
            root.refresh();
            assertThat(Sample.version(root, "4")).isEqualTo(before);
        }
    }

    @Test
    void aRollbackDoesNotTrustASpanWhosePlacesAnEarlierReleaseHasReplaced() {
        try (ConfigRoot root = builder(store, SMALL).create(Sample.base())) {
            String before = Sample.version(root, "4");
            ConfigBranch waiting = root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)));
            Sample.set(waiting, "4", "first");
            String first = root.head().commit().id().toString();
            Sample.set(waiting, "4", "second");
            commit(root, 10);
            root.confirmations().rollback(first);
            commit(root, 10);
            IndexedStores.blurPlaces(store);

            root.confirmations().rollback(null);

            assertThat(Sample.version(root, "4")).isEqualTo(before);
        }
    }

    @Test
    void aWriterDoesNotIndexCollectedHistoryThatItsCacheStillHas() {
        FaultyStore counting = FaultyStore.over(store, 1);
        try (ConfigRoot root = builder(counting, SMALL).create(Sample.base())) {
            commit(root, 400);
            assertThat(root.log()).hasSize(401);
            root.prune(Retention.lastCommits(1).grace(Duration.ZERO));
            root.collectGarbage();
            long reads = counting.calls(Call.READ_BLOBS);

            commit(root, 80);

            assertThat(counting.calls(Call.READ_BLOBS) - reads).isLessThan(60);
        }
    }

    @Test
    void spansWithoutTimesServeALogAndACollectionRenewsThem() {
        try (ConfigRoot root = builder(store, SMALL).create(Sample.base())) {
            Commit fork = root.head().commit();
            Sample.set(root.branch("old", "main"), "4", "old");
            commit(root, 200);
            IndexedStores.dropTimes(store);
            Consumer<ConfigRoot> mergeBase =
                    cold -> assertThat(cold.mergeBase("old", "main")).isEqualTo(fork);

            assertThat(objectsForLog("main")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
            assertThat(objectsFor(SMALL, mergeBase)).isGreaterThan(200);
            root.collectGarbage();
            assertThat(objectsFor(SMALL, mergeBase)).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
        }
    }

    @Test
    @Tag("ci")
    void processesThatMakeOneCommitEachKeepTheIndexUp() {
        for (int i = 0; i < 100; i++) {
            write(builder(store, SMALL), 1);
        }

        assertThat(objectsForLog("main")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
    }

    @Test
    void aSteadyWriterReadsNoObjectForTheIndexAndWritesItOnceForEachSpan() {
        FaultyStore counting = FaultyStore.over(store, 1);
        try (ConfigRoot root = builder(counting, SpanSizes.STANDARD).create(Sample.base())) {
            commit(root, 256);
            long publishes = counting.calls(Call.PUBLISH);
            long reads = counting.calls(Call.READ_BLOBS);

            commit(root, 512);

            assertThat(counting.calls(Call.PUBLISH) - publishes).isEqualTo(512 + 2);
            // Each commit to the index reads the one before it, and its root.
            assertThat(counting.calls(Call.READ_BLOBS) - reads).isLessThanOrEqualTo(2 * 2);
        }
    }

    @Test
    void questionsAboutOwnFieldsSkipTheCommitsThatChangedChildren() {
        write(builder(store, SMALL), 200);

        try (ConfigRoot cold = builder(store, SMALL).load()) {
            assertThat(cold.at("main").logOfOwnFields("/"))
                    .extracting(Commit::sequence)
                    .containsExactly(0L);
            assertThat(cold.blame("/")).containsOnlyKeys("instance_id");
            assertThat(cold.statistics().cacheMisses()).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
        }
    }

    @Test
    void aBranchSharesTheSpansOfItsOrigin() {
        try (ConfigRoot root = builder(store, SMALL).create(Sample.base())) {
            commit(root, 203);
            commit(root.branch("side", "main~30"), 50);
        }

        assertThat(objectsForLog("side")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
        assertThat(objectsForLog("main~77")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
    }

    @Test
    void writersBuildADeletedIndexAgainLittleByLittle() {
        write(builder(store, SMALL), 200);
        IndexedStores.deleteIndex(store);

        write(builder(store, SMALL), 8);
        assertThat(objectsForLog("main")).isGreaterThan(200);

        write(builder(store, SMALL), 72);
        assertThat(objectsForLog("main")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
    }

    @Test
    void aCollectionCompletesTheIndex() {
        write(builder(store, SMALL), 200);
        IndexedStores.deleteIndex(store);

        try (ConfigRoot root = builder(store, SMALL).load()) {
            Maintenance.collectGarbage(root, CollectOptions.standard().withDryRun(true));
            assertThat(store.readRef(INDEX)).isNull();
            root.collectGarbage();
        }

        assertThat(objectsForLog("main")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
    }

    @Test
    void aCollectionRemovesTheSpansOfPrunedHistory() {
        try (ConfigRoot root = builder(store, SMALL).create(Sample.base())) {
            commit(root, 400);
            int before = IndexedStores.indexObjects(store).size();

            root.prune(Retention.lastCommits(100).grace(Duration.ZERO));
            root.collectGarbage();

            assertThat(IndexedStores.indexObjects(store)).hasSizeLessThan(before / 3);
        }
        assertThat(objectsForLog("main")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
    }

    @Test
    void aWriterReplacesADamagedIndex() {
        write(builder(store, SMALL), 100);
        store.deleteBlobs(IndexedStores.indexObjects(store).subList(1, 2), store.moment());
        assertThat(objectsForLog("main")).isGreaterThan(100);

        write(builder(store, SMALL), 60);

        assertThat(objectsForLog("main")).isLessThan(OBJECTS_OF_A_SEARCH_MAX);
    }

    @Test
    void aFailureOfTheIndexFailsNoCommitAndIsMadeUpFor() {
        AtomicBoolean failing = new AtomicBoolean(true);
        KvStore unreliable = new ForwardingStore(store) {
            @Override
            public byte @Nullable [] readRef(String name) {
                if (name.equals(INDEX) && failing.get()) {
                    throw new StoreUnavailableException("the server is down");
                }
                return super.readRef(name);
            }
        };
        try (ConfigRoot root = builder(unreliable, SMALL).create(Sample.base())) {
            commit(root, 24);
            assertThat(root.log()).hasSize(25);
            failing.set(false);
            commit(root, 8);
        }

        assertThat(objectsForLog("main")).isLessThan(24);
    }

    @Test
    void aCommitWithThousandsOfChangesIsFoundForEachOfThem() {
        try (ConfigRoot root = builder(store, SMALL).create(Sample.base())) {
            ConfigTransaction transaction = root.begin();
            for (int i = 0; i < 2000; i++) {
                transaction.add("/adapters", Sample.adapter("bulk" + i));
            }
            Commit bulk = transaction.commit();
            commit(root, 40);

            assertThat(root.log("/adapters/bulk0")).containsExactly(bulk);
            assertThat(root.log("/adapters/bulk999")).containsExactly(bulk);
            assertThat(root.log(UNCHANGED)).hasSize(1);
        }
    }

    @Test
    void aTreeOfVersionOneGetsNoIndex() {
        VersionOne.create(store, Sample.base()).close();
        write(builder(store, SMALL), 40);

        assertThat(store.readRef(INDEX)).isNull();
        assertThat(objectsForLog("main")).isGreaterThan(40);
    }
}
