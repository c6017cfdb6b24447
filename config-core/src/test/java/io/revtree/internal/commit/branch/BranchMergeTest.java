package io.revtree.internal.commit.branch;

import static io.revtree.internal.util.thread.Latches.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.PrunedRevisionException;
import io.revtree.TransactionId;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.ExpiringRef;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.fault.NoCommonAncestorException;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Merges of situations that the public API cannot produce, or not reliably. */
class BranchMergeTest {

    private final FaultyStore store = FaultyStore.over(KvStores.open("memory:"), 1);
    private final Repository repository = new TreeOpener(store, TreeSettings.standard())
            .create(
                    TreeSchema.compile(Voltha.getDefaultInstance(), Declarations.NONE),
                    Voltha.newBuilder().setVersion("1").build());
    private final Branches branches = new Branches(repository, CommitFollower.NONE);
    private final Branch main = branches.open("main");

    @AfterEach
    void close() {
        store.close();
    }

    private static CommitInfo info(String message) {
        return new CommitInfo(TransactionId.random(), "a", message);
    }

    private static CommitAttempt add(String id, CountDownLatch started) {
        return head -> {
            started.countDown();
            return new BranchUpdate.Change(head.tree()
                    .add(
                            ConfigPath.parse("/adapters"),
                            Adapter.newBuilder().setId(id).build()));
        };
    }

    private static CommitObject add(Branch branch, String id) {
        return branch.commit(info("add " + id), add(id, new CountDownLatch(1)))
                .next()
                .commit();
    }

    @Test
    void branchesWithoutACommonAncestorCannotBeMerged() {
        CommitObject head = main.head().commit();
        ObjectBatch batch = new ObjectBatch();
        CommitObject stranger = CommitObject.write(
                head.root(), head.schema(), List.of(), 0, head.time() + 9, info("another tree"), null, batch);
        store.writeBlobs(batch.blobs());
        store.compareAndSetRef("heads/other", null, HeadRef.born(stranger).value());
        Branch other = branches.open("other");
        add(other, "x");
        CommitObject before = add(main, "y");

        try (ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            assertThatThrownBy(() -> root.merge("other", "main"))
                    .isInstanceOf(NoCommonAncestorException.class)
                    .hasMessageContaining("no commit in common")
                    .hasMessageContaining("restore");
            assertThat(root.refresh().commit()).isEqualTo(before.commit());
            assertThat(root.cherryPick("other").parents()).hasSize(1);
            assertThat(root.keys("/adapters")).containsExactly("x", "y");
        }
    }

    @Test
    void aMergeBuildsOnUnpublishedDraftsOfOtherThreads() throws Exception {
        Branch topic = branches.create("topic", main.head().commit());
        CommitObject from = add(topic, "topic");
        CountDownLatch publishing = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        store.before(Call.PUBLISH, 1, () -> {
            publishing.countDown();
            await(release);
        });
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            Future<CommitObject> first = threads.submit(() -> add(main, "first"));
            await(publishing);
            CountDownLatch secondStarted = new CountDownLatch(1);
            Future<CommitObject> second =
                    threads.submit(() -> main.commit(info("add second"), add("second", secondStarted))
                            .next()
                            .commit());
            await(secondStarted);
            CountDownLatch merged = new CountDownLatch(1);
            PinnedMerge merge =
                    new PinnedMerge(repository, main, from, CommitKeys.NONE, ThreeWayMerge.UNDECIDED).prepare();
            Future<CommitObject> third = threads.submit(() -> main.commit(info("merge"), head -> {
                        BranchUpdate next = merge.onto(head);
                        merged.countDown();
                        return next;
                    })
                    .next()
                    .commit());
            await(merged);
            release.countDown();

            assertThat(second.get().parents()).containsExactly(first.get().id());
            assertThat(third.get().parents()).containsExactly(second.get().id(), from.id());
            assertThat(main.head().commit()).isEqualTo(third.get());
            assertThat(repository.tree(third.get()).count(ConfigPath.parse("/adapters")))
                    .isEqualTo(3);
            assertThat(main.unpublished()).isEmpty();
        } finally {
            release.countDown();
            threads.shutdownNow();
        }
    }

    @Test
    void theMergeBaseIsSearchedAgainIfTheBranchHasGainedAnAncestorOfTheMergedCommit() {
        Branch topic = branches.create("topic", main.head().commit());
        add(topic, "topic");
        CommitObject shared = add(branches.create("side", add(main, "own")), "shared");
        CommitObject from =
                topic.commit(info("merge"), merge(topic, shared)).next().commit();
        BranchMerge merge = merge(main, from);
        BranchUpdate _ = merge.onto(main.head());

        assertThat(main.commit(info("merge"), merge(main, shared)).forward()).isTrue();
        ConfigPath path = ConfigPath.parse("/adapters/shared");
        main.commit(info("remove"), head -> new BranchUpdate.Change(head.tree().remove(path)));

        assertThat(main.commit(info("merge"), merge).next().tree().count(ConfigPath.parse("/adapters")))
                .as("own and topic")
                .isEqualTo(2);
    }

    @Test
    void aMergeReleasesItsPin() {
        CommitObject from = add(branches.create("topic", main.head().commit()), "topic");
        try (PinnedMerge merge = new PinnedMerge(repository, main, from, CommitKeys.NONE, ThreeWayMerge.UNDECIDED)) {
            main.commit(info("merge"), merge);
            assertThat(store.listRefs(ExpiringRef.PREFIX)).hasSize(1);
        }
        assertThat(store.listRefs(ExpiringRef.PREFIX)).isEmpty();
    }

    @Test
    void aMergeWhosePinHasExpiredRefusesACommitThatIsNoLongerKept() {
        CommitObject from = add(branches.create("topic", main.head().commit()), "topic");
        CommitObject before = add(main, "own");
        try (PinnedMerge merge = new PinnedMerge(repository, main, from, CommitKeys.NONE, ThreeWayMerge.UNDECIDED);
                ConfigRoot later = ConfigRoot.builder(store)
                        .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)))
                        .load()) {
            merge.prepare();
            later.deleteBranch("topic", Duration.ZERO);
            later.collectGarbage();

            assertThatThrownBy(() -> main.commit(info("merge"), merge)).isInstanceOf(PrunedRevisionException.class);
            assertThat(later.refresh().commit()).isEqualTo(before.commit());
        }
    }

    @Test
    void aPreparedMergeIsMadeAgainIfTheHeadHasMoved() {
        CommitObject from = add(branches.create("topic", main.head().commit()), "topic");
        add(main, "own");
        try (PinnedMerge merge = new PinnedMerge(repository, main, from, CommitKeys.NONE, ThreeWayMerge.UNDECIDED)) {
            merge.prepare();
            add(main, "later");

            assertThat(main.commit(info("merge"), merge).next().tree().keys(ConfigPath.parse("/adapters")))
                    .containsExactly("later", "own", "topic");
        }
    }

    private BranchMerge merge(Branch into, CommitObject from) {
        return new BranchMerge(repository, into, from, CommitKeys.NONE, ThreeWayMerge.UNDECIDED);
    }
}
