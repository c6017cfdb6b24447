package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Work on one tag or branch costs the same however many others there are, and lists are read in batches. */
@Tag("ci")
class ManyRefsTest {

    private static final int TAGS = 300;
    private static final int BRANCHES = 100;

    /** Reads of objects that a few searches along skip pointers and one merge need. */
    private static final int FEW_READS = 40;

    private static final KvStore STORE = filled();

    private static KvStore filled() {
        KvStore store = Sample.store();
        try (ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Sample.base())) {
            for (int i = 0; i < TAGS; i++) {
                Sample.set(root, "1", "tagged " + i);
                root.tag("t" + i);
            }
            for (int i = 0; i < BRANCHES; i++) {
                Sample.set(root.branch("topic" + i, "main"), "2", "branch " + i);
            }
        }
        return store;
    }

    @AfterAll
    static void close() {
        STORE.close();
    }

    private record Cost(int blobReads, int refsListed) {}

    /** Returns what some work costs a process that has just opened the tree. */
    private static Cost cost(KvStore store, Consumer<ConfigRoot> work) {
        return cost(store, 1 << 24, work);
    }

    private static Cost cost(KvStore store, long cacheBytes, Consumer<ConfigRoot> work) {
        AtomicInteger blobReads = new AtomicInteger();
        AtomicInteger refsListed = new AtomicInteger();
        KvStore counting = new ForwardingStore(store) {
            @Override
            public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                blobReads.incrementAndGet();
                return super.readBlobs(ids);
            }

            @Override
            public Map<String, byte[]> listRefs(String prefix) {
                Map<String, byte[]> refs = super.listRefs(prefix);
                refsListed.addAndGet(refs.size());
                return refs;
            }
        };
        try (ConfigRoot root = ConfigRoot.builder(counting)
                .follow(false)
                .cacheBytes(cacheBytes)
                .load()) {
            blobReads.set(0);
            refsListed.set(0);
            work.accept(root);
            return new Cost(blobReads.get(), refsListed.get());
        }
    }

    private static void assertCheap(Consumer<ConfigRoot> work) {
        Cost cost = cost(STORE, work);
        assertThat(cost.refsListed()).isZero();
        assertThat(cost.blobReads()).isLessThan(FEW_READS);
    }

    @Test
    void aTagIsSetMovedAndDeletedWithoutListingRefs() {
        assertCheap(root -> {
            root.tag("new");
            root.tag("new", "t7");
            root.deleteTag("new");
        });
    }

    @Test
    void aBranchIsCreatedFromAnotherOneWithoutListingRefs() {
        assertCheap(root -> {
            root.branch("new", "topic7");
            root.deleteBranch("new", Duration.ZERO);
        });
    }

    @Test
    void aBranchIsMergedWithoutListingRefs() {
        assertCheap(root -> root.merge("topic8"));
    }

    @Test
    void aCommitThatWasFoundByANameIsPinnedByItsIdWithoutListingRefs() {
        assertCheap(root -> {
            Commit head = Objects.requireNonNull(root.findBranch("topic9"));
            root.pin(head.id().toString(), Duration.ofMinutes(1)).close();
        });
    }

    @Test
    void aCommitOfAnUnknownBranchIsPinnedWithFewReads() {
        String id;
        try (ConfigRoot root = ConfigRoot.builder(STORE).follow(false).load()) {
            id = root.at("topic99").commit().id().toString();
        }
        assertThat(cost(STORE, root -> root.pin(id, Duration.ofMinutes(1)).close())
                        .blobReads())
                .isLessThan(FEW_READS);
    }

    @Test
    void aRefThatWasDeletedSinceItWasReadProvesNothing() {
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Sample.base())) {
            Sample.set(root.branch("gone", "main"), "1", "lost");
            String id = root.at("gone").commit().id().toString();
            root.deleteBranch("gone", Duration.ZERO);

            assertThatThrownBy(() -> root.tag("gone", id)).isInstanceOf(PrunedRevisionException.class);
        }
    }

    @Test
    void oneTagOrBranchIsFoundWithoutListingRefs() {
        assertCheap(root -> {
            assertThat(root.findTag("t7")).isEqualTo(root.at("t7").commit());
            assertThat(root.findBranch("topic7")).isEqualTo(root.at("topic7").commit());
            assertThat(root.findTag("topic7")).isNull();
            assertThat(root.findBranch("t7")).isNull();
            assertThat(root.findBranch("main~1")).isNull();
            assertThat(root.findTag("")).isNull();
        });
    }

    @Test
    void theCommitsOfAllTagsAndBranchesAreReadTogether() {
        Cost cost = cost(STORE, root -> {
            assertThat(root.tags()).hasSize(TAGS);
            assertThat(root.branches()).hasSize(BRANCHES + 1);
        });
        assertThat(cost.blobReads()).isEqualTo(2);
    }

    @Test
    void aListHasTheFirstNamesWithAPrefix() {
        Cost cost = cost(STORE, root -> {
            assertThat(root.tags("t29", 3).keySet()).containsExactly("t29", "t290", "t291");
            assertThat(root.branches("topic9", 2).keySet()).containsExactly("topic9", "topic90");
            assertThat(root.tags("\0", 3)).isEmpty();
            assertThat(root.tags("t".repeat(5_000), 3)).isEmpty();
            assertThatThrownBy(() -> root.tags("", 0)).isInstanceOf(IllegalArgumentException.class);
        });
        assertThat(cost.refsListed()).isEqualTo(22);
    }

    @Test
    void thePollsOfManyWatchedBranchesShareAListing() throws InterruptedException {
        AtomicInteger headReads = new AtomicInteger();
        Semaphore listings = new Semaphore(0);
        Semaphore events = new Semaphore(0);
        KvStore withoutHints = new ForwardingStore(STORE) {
            @Override
            public byte @Nullable [] readRef(String name) {
                headReads.incrementAndGet();
                return super.readRef(name);
            }

            @Override
            public Map<String, byte[]> listRefs(String prefix) {
                listings.release();
                return super.listRefs(prefix);
            }

            @Override
            public io.revtree.store.RefSubscription watchRefs(String prefix, Consumer<String> hint) {
                return () -> {};
            }
        };
        try (ConfigRoot root = ConfigRoot.builder(withoutHints)
                        .follow(false)
                        .pollInterval(Duration.ofMillis(20))
                        .load();
                ConfigRoot other = ConfigRoot.builder(STORE).follow(false).load()) {
            for (int i = 0; i < BRANCHES; i++) {
                var _ = root.branch("topic" + i).watch("/adapters/3", event -> events.release());
            }
            listings.drainPermits();
            headReads.set(0);
            assertThat(listings.tryAcquire(20, 1, TimeUnit.MINUTES)).isTrue();
            assertThat(headReads.get()).isLessThan(3 * BRANCHES);

            Sample.set(other.branch("topic50"), "3", "unannounced");
            assertThat(events.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void theErrorForAnUnknownBranchNamesOnlySomeOthers() {
        try (ConfigRoot root = ConfigRoot.builder(STORE).follow(false).load()) {
            assertThatThrownBy(() -> root.branch("nope"))
                    .hasMessage("there is no branch 'nope'; there are main, topic0, topic1, topic10, topic11, topic12,"
                            + " topic13, topic14, topic15, topic16 and others");
        }
    }

    @Test
    void aPruneDoesNotCompareEachPairOfBranchesThatStartAtOneCommit() {
        try (KvStore store = Sample.store()) {
            try (ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Sample.base())) {
                for (int i = 0; i < BRANCHES; i++) {
                    ConfigBranch topic = root.branch("topic" + i, "main");
                    Sample.set(topic, "2", "first " + i);
                    Sample.set(topic, "2", "second " + i);
                }
                Sample.set(root, "1", "later");
            }
            assertThat(cost(store, 0, root -> root.previewPrune(Retention.latestAndTagged()))
                            .blobReads())
                    .isLessThan(5 * BRANCHES);
        }
    }

    @Test
    void theOldestTagOfAPrunedHistoryIsDeletedWithFewReads() {
        try (KvStore store = Sample.store()) {
            try (ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Sample.base())) {
                for (int i = 0; i < TAGS; i++) {
                    Sample.set(root, "1", "pruned " + i);
                    Sample.set(root, "1", "tagged " + i);
                    root.tag("t" + i);
                }
                root.prune(Retention.latestAndTagged());
            }
            assertThat(cost(store, root -> root.deleteTag("t0")).blobReads()).isLessThan(FEW_READS);
        }
    }
}
