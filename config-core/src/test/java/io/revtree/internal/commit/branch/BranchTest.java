package io.revtree.internal.commit.branch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.TransactionId;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.util.thread.Retries;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Commits to one branch while other writers, interrupts and faults get in the way. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BranchTest {

    private final FaultyStore store = FaultyStore.over(KvStores.open("memory:"), 1);
    private final Repository repository = new TreeOpener(store, TreeSettings.standard())
            .create(TreeSchema.compile(Voltha.getDefaultInstance(), Declarations.NONE), Voltha.getDefaultInstance());
    private final Branches branches = new Branches(repository, CommitFollower.NONE);
    private final Branch main = branches.open("main");

    @AfterEach
    void close() {
        store.close();
    }

    private static Repository open(KvStore store, TreeSettings settings) {
        return new TreeOpener(store, settings).load(TreeSchema.compile(Voltha.getDefaultInstance(), Declarations.NONE));
    }

    private static BranchUpdate add(BranchHead head, String id) {
        return new BranchUpdate.Change(head.tree()
                .add(
                        ConfigPath.parse("/adapters"),
                        Adapter.newBuilder().setId(id).build()));
    }

    private static CommitInfo info() {
        return new CommitInfo(TransactionId.random(), "a", "");
    }

    private static CommitObject commit(Branch branch, String id) {
        return branch.commit(info(), head -> add(head, id)).next().commit();
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUnchecked(Throwable fault) throws T {
        throw (T) fault;
    }

    /** Store that fails in an interrupted thread, as some clients of stores do. */
    private static final class InterruptibleStore extends ForwardingStore {

        InterruptibleStore(KvStore store) {
            super(store);
        }

        @Override
        public byte @Nullable [] readRef(String name) {
            if (Thread.currentThread().isInterrupted()) {
                throw new StoreUnavailableException("interrupted");
            }
            return super.readRef(name);
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            boolean landed = super.publish(blobs, ref, expected, next);
            if (Thread.currentThread().isInterrupted()) {
                throw new UnknownOutcomeException("interrupted");
            }
            return landed;
        }
    }

    @Test
    void aRefreshThatSeesAPublishBeforeItsLeaderLoadsNothing() {
        List<BranchHead> seen = new ArrayList<>();
        Branch[] branch = new Branch[1];
        KvStore slowToAnswer = new ForwardingStore(store) {
            @Override
            public boolean publish(
                    Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
                boolean landed = super.publish(blobs, ref, expected, next);
                seen.add(branch[0].refresh());
                return landed;
            }
        };
        branch[0] = new Branches(open(slowToAnswer, TreeSettings.standard()), CommitFollower.NONE).open("main");
        Draft draft = branch[0].commit(info(), head -> add(head, "a"));
        assertThat(seen).containsExactly(draft.next());
    }

    @Test
    void aRefreshReadsTheRefOnceEvenWhileThisProcessCommits() {
        long reads = store.calls(Call.READ_REF);
        for (int i = 1; i <= 50; i++) {
            String id = "a" + i;
            store.before(Call.READ_REF, i, () -> commit(main, id));
        }
        BranchHead newest = main.refresh();
        assertThat(store.calls(Call.READ_REF) - reads).isEqualTo(1);
        assertThat(newest.commit().sequence()).isEqualTo(1);
        assertThat(main.head()).isSameAs(newest);
    }

    @Test
    void aRefreshThatReadAnOlderHeadDoesNotReplaceANewerOne() {
        Branch other = new Branches(open(store, TreeSettings.standard()), CommitFollower.NONE).open("main");
        commit(other, "theirs");
        store.before(Call.READ_BLOBS, 1, () -> {
            commit(other, "more");
            commit(main, "mine");
        });
        assertThat(main.refresh().commit().sequence()).isEqualTo(3);
        assertThat(main.head().commit().sequence()).isEqualTo(3);
    }

    @Test
    void anInterruptedLeaderStillFindsOutWhetherItsCommitLanded() {
        store.before(Call.PUBLISH, 1, () -> Thread.currentThread().interrupt());
        Branch branch = new Branches(open(new InterruptibleStore(store), TreeSettings.standard()), CommitFollower.NONE)
                .open("main");
        CommitObject landed = commit(branch, "x");
        assertThat(Thread.interrupted()).as("the interrupt stays set").isTrue();
        assertThat(branch.refresh().commit().id()).isEqualTo(landed.id());
        assertThat(landed.sequence()).isEqualTo(1);
    }

    @Test
    void anUndeclaredCheckedExceptionFailsOnlyTheCommitThatThrewIt() {
        assertThatThrownBy(() -> main.commit(info(), head -> {
                    BranchTest.<RuntimeException>throwUnchecked(new IOException("from elsewhere"));
                    return add(head, "x");
                }))
                .hasRootCauseMessage("from elsewhere");
        assertThat(commit(main, "y").sequence()).isEqualTo(1);
    }

    @Test
    void anUnexpectedThrowableOfAStoreNamesTheTransactionInDoubtAndLeavesTheBranchUsable() {
        CommitInfo info = info();
        for (Throwable fault : List.of(new IOException("broken"), new StackOverflowError("broken"))) {
            store.before(Call.PUBLISH, 1, () -> BranchTest.<RuntimeException>throwUnchecked(fault));
            assertThatThrownBy(() -> main.commit(info, head -> add(head, "x")))
                    .isInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining(info.transaction().toString())
                    .hasCause(fault);
        }
        assertThat(commit(main, "y").sequence()).isEqualTo(1);
    }

    @Test
    void aCommitThatAlwaysLosesTheHeadEndsAtItsTimeout() {
        TreeSettings shortTimeout = withCommitTimeout(Duration.ofMillis(50));
        Branch branch = new Branches(open(store, shortTimeout), CommitFollower.NONE).open("main");
        AtomicInteger others = new AtomicInteger();
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        assertThatThrownBy(() -> branch.commit(info(), head -> {
                    if (System.nanoTime() - until < 0) {
                        commit(main, "others" + others.incrementAndGet());
                        branch.refresh();
                    }
                    return add(head, "x");
                }))
                .isInstanceOf(CommitWithdrawnException.class)
                .hasMessageContaining("50 ms")
                .hasMessageContaining("nothing was committed");
        assertThat(branch.refresh().commit().sequence()).isEqualTo(others.get());
        assertThat(commit(branch, "y").sequence()).isEqualTo(others.get() + 1);
    }

    @Test
    void aCommitIsTheKnownHeadWhenItsLandingIsReported() {
        List<BranchHead> reported = new ArrayList<>();
        main.commit(info(), new CommitAttempt() {
            @Override
            public BranchUpdate onto(BranchHead head) {
                return add(head, "x");
            }

            @Override
            public void landed(BranchHead before, BranchHead after) {
                reported.add(after);
                reported.add(main.head());
            }
        });
        assertThat(reported).hasSize(2).containsOnly(main.head());
    }

    @Test
    void aBranchThatCouldNotBeDeletedKeepsItsOneInstance() {
        Branch topic = branches.create("topic", main.head().commit());
        store.fail(Call.READ_REF, 1, Fault.UNAVAILABLE);
        assertThatThrownBy(() -> branches.delete("topic", Duration.ofHours(1)))
                .isInstanceOf(StoreUnavailableException.class);
        assertThat(branches.open("topic")).isSameAs(topic);
    }

    /** Store whose publishes take longer to fail than a commit may wait. */
    private static final class SlowFailingStore extends ForwardingStore {

        private final AtomicInteger publishes = new AtomicInteger();

        SlowFailingStore(KvStore store) {
            super(store);
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            publishes.incrementAndGet();
            Retries.rest(TimeUnit.MILLISECONDS.toNanos(60));
            throw new StoreUnavailableException("no answer");
        }
    }

    @Test
    void aLeaderStopsRetryingAtTheCommitTimeout() {
        SlowFailingStore slow = new SlowFailingStore(store);
        Repository impatient = open(slow, withCommitTimeout(Duration.ofMillis(50)));
        Branch branch = new Branches(impatient, CommitFollower.NONE).open("main");
        assertThatThrownBy(() -> branch.commit(info(), head -> add(head, "a")))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("no answer");
        assertThat(slow.publishes).hasValue(1);
    }

    private static TreeSettings withCommitTimeout(Duration timeout) {
        TreeSettings.Builder settings = new TreeSettings.Builder();
        settings.commitTimeout = timeout;
        return settings.build();
    }

    private static CommitAttempt announced(String id, Consumer<Draft> announcer) {
        return new CommitAttempt() {
            @Override
            public BranchUpdate onto(BranchHead head) {
                return add(head, id);
            }

            @Override
            public Consumer<Draft> announcer() {
                return announcer;
            }
        };
    }

    @Test
    void aCommitWhoseAnnouncementIsInDoubtIsNotSent() {
        assertThatThrownBy(() -> main.commit(info(), announced("x", draft -> {
                    throw new UnknownOutcomeException("no answer");
                })))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("nothing was committed");

        assertThat(main.refresh().commit().sequence()).isZero();
        assertThat(commit(main, "y").sequence()).isOne();
    }

    @Test
    void aCommitWhoseBaseIsPrunedBeforeItsAnnouncementIsDraftedAgain() {
        Branch other = new Branches(open(store, TreeSettings.standard()), CommitFollower.NONE).open("main");
        List<Long> bases = new ArrayList<>();

        Draft landed = main.commit(info(), announced("x", draft -> {
            bases.add(draft.base().commit().sequence());
            if (bases.size() == 1) {
                commit(other, "y");
                throw new PrunedRevisionException("the base was pruned");
            }
        }));

        assertThat(bases).containsExactly(0L, 1L);
        assertThat(main.refresh().commit()).isEqualTo(landed.next().commit());
    }

    @Test
    void aFastForwardWhoseRequestWasLostIsNotTakenForLandedWhenAnotherWriterHasCommitted() {
        Branch other = new Branches(open(store, TreeSettings.standard()), CommitFollower.NONE).open("main");
        CommitObject topic = commit(branches.create("topic", main.head().commit()), "topic");
        BranchMerge merge = new BranchMerge(repository, main, topic, CommitKeys.NONE, ThreeWayMerge.UNDECIDED);

        Draft landed = main.commit(info(), head -> {
            if (head.commit().sequence() == 0) {
                commit(other, "y");
                store.fail(Call.PUBLISH, 1, Fault.LOST_REQUEST);
            }
            return merge.onto(head);
        });

        assertThat(landed.next().commit().parents()).hasSize(2).contains(topic.id());
        assertThat(main.refresh().commit()).isEqualTo(landed.next().commit());
    }
}
