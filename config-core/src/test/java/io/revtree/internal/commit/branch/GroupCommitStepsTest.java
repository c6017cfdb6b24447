package io.revtree.internal.commit.branch;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitWithdrawnException;
import io.revtree.ConfigPath;
import io.revtree.ContentionException;
import io.revtree.TransactionId;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.branch.GroupCommit.Step;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Orders of events that threads rarely meet. One thread takes the steps of all commits. */
class GroupCommitStepsTest {

    private final KvStore store = KvStores.open("memory:");

    /** Consecutive heads of one branch. */
    private final List<BranchHead> heads = heads();

    private final GroupCommit group =
            new GroupCommit("main", store.limits(), TimeUnit.MINUTES.toNanos(1), heads.get(0));

    @AfterEach
    void close() {
        store.close();
    }

    private List<BranchHead> heads() {
        Repository repository = new TreeOpener(store, TreeSettings.standard())
                .create(
                        TreeSchema.compile(Voltha.getDefaultInstance(), Declarations.NONE),
                        Voltha.getDefaultInstance());
        Branch branch = new Branches(repository, CommitFollower.NONE).open("main");
        return IntStream.range(0, 4)
                .mapToObj(i -> Adapter.newBuilder().setId("a" + i).build())
                .map(adapter -> branch.commit(
                                info(),
                                head -> new BranchUpdate.Change(
                                        head.tree().add(ConfigPath.parse("/adapters"), adapter)))
                        .next())
                .toList();
    }

    private static CommitInfo info() {
        return new CommitInfo(TransactionId.random(), "anna", "");
    }

    private PendingCommit enter() {
        return group.enter(info(), head -> {
            throw new AssertionError("the test makes the drafts");
        });
    }

    private Draft step(int from) {
        return new Draft(heads.get(from), heads.get(from + 1), new ObjectBatch(), false, null);
    }

    /** Lets a commit make its draft, which must be based on a certain head. */
    private PendingCommit draft(PendingCommit pending, int base) {
        assertThat(pending.state).isEqualTo(PendingCommit.State.WAITING);
        assertThat(group.next(pending)).isEqualTo(Step.DRAFT);
        assertThat(pending.base).isSameAs(heads.get(base));
        group.drafted(pending, step(base));
        return pending;
    }

    private List<PendingCommit> publish(PendingCommit leader) {
        assertThat(group.next(leader)).isEqualTo(Step.PUBLISH);
        return group.batch();
    }

    private void land(List<PendingCommit> batch, int head) {
        group.reached(heads.get(head));
        group.landed(batch);
    }

    private void adopt(int head) {
        assertThat(group.adopt(heads.get(head), group.headVersion())).isSameAs(heads.get(head));
    }

    @Test
    void aDraftIsMadeAgainIfTheHeadMovesWhileItIsBuilt() {
        PendingCommit pending = enter();
        assertThat(group.next(pending)).isEqualTo(Step.DRAFT);
        adopt(1);

        group.drafted(pending, step(0));

        assertThat(publish(draft(pending, 1))).containsExactly(pending);
    }

    @Test
    void aCommitGivesUpAtItsFortiethLoss() {
        PendingCommit pending = enter();
        for (int losses = 0; losses < 40; losses++) {
            group.lost(publish(draft(pending, 0)), heads.get(0));
        }

        assertThat(pending.fault())
                .isInstanceOf(ContentionException.class)
                .hasMessageContainingAll("won 40 times in a row", "nothing was committed");
        assertThat(group.isIdle()).isTrue();
    }

    @Test
    void theCommitsOfASplitBatchArePublishedAlone() {
        PendingCommit first = draft(enter(), 0);
        PendingCommit second = draft(enter(), 1);
        assertThat(publish(first)).containsExactly(first, second);

        group.split(group.batch());

        draft(first, 0);
        draft(second, 1);
        assertThat(publish(first)).containsExactly(first);
        land(group.batch(), 1);
        assertThat(publish(second)).containsExactly(second);
    }

    @Test
    void aDraftOnAFailedBatchIsMadeAgainOnTheHead() {
        List<PendingCommit> batch = publish(draft(enter(), 0));
        PendingCommit above = draft(enter(), 1);

        group.failed(batch, pending -> new IllegalStateException());

        assertThat(publish(draft(above, 0))).containsExactly(above);
    }

    @Test
    void aDraftOnALandedBatchIsMadeAgainIfAnotherWriterHasCommittedSince() {
        List<PendingCommit> batch = publish(draft(enter(), 0));
        PendingCommit above = draft(enter(), 1);
        adopt(2);

        land(batch, 1);

        assertThat(batch.get(0).outcome().next()).isSameAs(heads.get(1));
        assertThat(publish(draft(above, 2))).containsExactly(above);
    }

    @Test
    void aBatchDoesNotTakeTheHeadBackBehindANewerOneThatWasRead() {
        List<PendingCommit> batch = publish(draft(enter(), 0));
        adopt(2);

        land(batch, 1);

        assertThat(group.head()).isSameAs(heads.get(2));
    }

    @Test
    void aDraftAfterAWithdrawnOneIsBasedOnTheBatchThatIsBeingPublished() {
        publish(draft(enter(), 0));
        PendingCommit withdrawn = draft(enter(), 1);
        Thread.currentThread().interrupt();
        assertThat(group.next(withdrawn)).isEqualTo(Step.RETURN);

        assertThat(draft(enter(), 1).state).isEqualTo(PendingCommit.State.READY);
    }

    @Test
    void aDeferredBatchIsMadeAgainWithTheDraftsAboveItAndHasLostNothing() {
        PendingCommit first = draft(enter(), 0);
        List<PendingCommit> batch = publish(first);
        PendingCommit above = draft(enter(), 1);

        group.deferred(batch);

        assertThat(first.losses).isZero();
        draft(first, 0);
        draft(above, 1);
        assertThat(publish(first)).containsExactly(first, above);
    }

    @Test
    void aDraftOutlastsAPauseOnlyIfTheHeadHasNotMoved() {
        PendingCommit pending = draft(enter(), 0);
        group.pause();
        group.resume();
        assertThat(pending.state).isEqualTo(PendingCommit.State.READY);

        group.pause();
        adopt(1);
        group.resume();

        assertThat(publish(draft(pending, 1))).containsExactly(pending);
    }

    @Test
    void anInterruptEndsACommitBeforeItsSecondDraft() {
        PendingCommit pending = draft(enter(), 0);
        group.lost(publish(pending), heads.get(1));

        Thread.currentThread().interrupt();

        assertThat(group.next(pending)).isEqualTo(Step.RETURN);
        assertThat(pending.fault()).isInstanceOf(CommitWithdrawnException.class);
    }

    @Test
    void theGroupIsIdleOnlyBeforeAndAfterACommit() {
        assertThat(group.isIdle()).isTrue();
        PendingCommit pending = enter();
        assertThat(group.next(pending)).isEqualTo(Step.DRAFT);
        assertThat(group.isIdle()).isFalse();
        group.drafted(pending, step(0));
        assertThat(group.isIdle()).isFalse();
        assertThat(group.waitingCount()).isOne();
        List<PendingCommit> batch = publish(pending);
        assertThat(group.isIdle()).isFalse();
        assertThat(group.isPublishing()).isTrue();
        land(batch, 1);
        assertThat(group.isIdle()).isTrue();
    }
}
