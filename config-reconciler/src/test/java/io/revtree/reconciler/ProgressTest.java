package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.campus.Campus;
import io.revtree.campus.Switch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.ledger.Ledgers;
import io.revtree.internal.workflow.reconciler.ledger.VisibleReconcilers;
import io.revtree.internal.workflow.reconciler.report.Progress;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The targets that decide about a commit. No instance runs: each test records the calls itself, in the order that it needs. */
class ProgressTest extends Campuses {

    private static final String OFFICE = "/profiles/office";
    private static final Progress NONE_DUE = new Progress(false, false, null, null);
    private static final Progress WAITING = new Progress(true, false, null, null);
    private static final Progress APPLIED = new Progress(true, true, null, null);

    private final ConfigRoot root = create(3);
    private final Ledgers ledgers = ((VisibleReconcilers) root.reconcilers()).ledgers();
    private final Ledger ledger =
            ledgers.register("push", SWITCHES, "main", Switch.class, InstanceOptions.STORED, null);

    @BeforeEach
    void applyAll() {
        apply("s0", OFFICE);
        apply("s1", OFFICE);
        apply("s2");
    }

    @Test
    void aCommitIsAppliedOnceAllTargetsThatItChangedAddedOrRemovedAre() {
        root.transactVoid(edits -> {
            edits.put(path("s0"), device("s0", 2));
            edits.put(path("s3"), device("s3", 2));
            edits.remove(path("s1"));
        });
        CommitObject commit = head();

        for (String name : List.of("s0", "s1", "s3")) {
            assertThat(progress(commit)).isEqualTo(WAITING);
            apply(name);
        }
        assertThat(progress(commit)).isEqualTo(APPLIED);
    }

    @Test
    void aChangeOfAProfileWaitsForItsReaders() {
        CommitObject commit = mtu(9000);

        apply("s0", OFFICE);
        assertThat(progress(commit)).isEqualTo(WAITING);
        apply("s1", OFFICE);
        assertThat(progress(commit)).isEqualTo(APPLIED);
    }

    @Test
    void aCommitThatMakesNoTargetDueIsNeverApplied() {
        root.setField("/sites/a", "note", "moved");

        assertThat(progress(head())).isEqualTo(NONE_DUE);
    }

    @Test
    void otherFailingTargetsNeitherDelayNorDoomACommit() {
        vlan("s1", 2);
        CommitObject commit = vlan("s0", 2);
        refuse(begin("s1"));
        assertThat(progress(commit)).isEqualTo(WAITING);

        apply("s0");

        assertThat(progress(commit)).isEqualTo(APPLIED);
    }

    @Test
    void aLaterStateCountsForACommitThatWasSkipped() {
        CommitObject skipped = vlan("s0", 2);
        vlan("s0", 3);
        apply("s0");
        CommitObject newest = vlan("s0", 4);

        assertThat(progress(skipped)).isEqualTo(APPLIED);
        assertThat(progress(newest)).isEqualTo(WAITING);
    }

    @Test
    void theOutcomeOfACallForAnEarlierCommitDoesNotCount() {
        vlan("s0", 2);
        vlan("s1", 2);
        Assignment good = begin("s0");
        Assignment bad = begin("s1");
        CommitObject first = vlan("s0", 3);
        CommitObject second = vlan("s1", 3);

        edit(edit -> edit.calls().succeeded(good));
        refuse(bad);

        assertThat(progress(first)).isEqualTo(WAITING);
        assertThat(progress(second)).isEqualTo(WAITING);
    }

    @Test
    void aPermanentFailureStaysVisibleAfterLaterCommits() {
        CommitObject commit = vlan("s0", 2);
        refuse(begin("s0"));
        CommitObject later = vlan("s0", 3);

        assertThat(progress(commit)).isEqualTo(new Progress(true, false, path("s0"), "refused"));
        assertThat(progress(later)).isEqualTo(WAITING);
    }

    @Test
    void aTargetThatHasAppliedACommitDoesNotDoomItByRefusingALaterOne() {
        CommitObject commit = mtu(9000);
        apply("s0", OFFICE);
        vlan("s0", 2);
        refuse(begin("s0", OFFICE));

        assertThat(progress(commit)).isEqualTo(WAITING);
    }

    @Test
    void driftDoesNotDoomACommit() {
        CommitObject commit = vlan("s0", 2);
        apply("s0");

        edit(edit -> edit.drift()
                .observed(edit.drift().observations("", 1, path -> false).get(0), "has the VLAN 7", false));

        assertThat(status(root).drifted()).isEqualTo(1);
        assertThat(progress(commit)).isEqualTo(APPLIED);
    }

    @Test
    void aCallThatFailsBeforeItsReadStillHoldsTheChangesOfThatNode() {
        CommitObject commit = mtu(9000);
        apply("s0", OFFICE);
        Assignment unreachable = begin("s1");
        edit(edit -> edit.calls().failed(unreachable, "no route", HANG, true));
        assertThat(progress(commit)).isEqualTo(WAITING);

        CommitObject later = mtu(9001);
        apply("s0", OFFICE);
        assertThat(progress(later)).isEqualTo(WAITING);

        apply("s1", OFFICE);
        assertThat(progress(commit)).isEqualTo(APPLIED);
    }

    @Test
    void aFailingRemovalHoldsNoChangeOfTheNodesThatItsTargetUsedToRead() {
        vlan("s1", 2);
        refuse(begin("s1"));
        root.remove(path("s1"));
        refuse(begin("s1"));

        CommitObject commit = mtu(9000);
        apply("s0", OFFICE);
        assertThat(progress(commit)).isEqualTo(APPLIED);

        vlan("s1", 2);
        refuse(begin("s1"));
        CommitObject later = mtu(9001);
        apply("s0", OFFICE);
        assertThat(progress(later)).as("after the return of its node").isEqualTo(WAITING);
    }

    @Test
    void aTargetThatBeginsToReadAfterACommitDoesNotDoomIt() {
        vlan("s2", 2);
        CommitObject commit = mtu(9000);

        refuse(begin("s2", OFFICE));

        assertThat(progress(commit)).isEqualTo(WAITING);
    }

    @Test
    void anotherProcessAgreesButACopyKnowsNothingAboutDevices() {
        root.remove(path("s0"));
        CommitObject commit = head();
        apply("s0");
        KvStore copy = newStore();
        Maintenance.copy(store, copy, progress -> {});

        assertThat(ledgersOf(store).progress("push", commit)).isEqualTo(APPLIED);
        assertThat(ledgersOf(copy).progress("push", commit)).isEqualTo(WAITING);
    }

    @Test
    void aForgottenReconcilerLeavesTheCommitToItsDeadline() {
        CommitObject commit = vlan("s0", 2);

        root.reconcilers().forget("push");

        assertThat(progress(commit)).isEqualTo(NONE_DUE);
    }

    @Test
    void onlyAReconcilerOfTheBranchCanConfirm() {
        ledgers.checkWorksOn("push", "main");

        assertThatThrownBy(() -> ledgers.checkWorksOn("push", "lab"))
                .isInstanceOf(ReconcilerException.class)
                .hasMessageContaining("follows the branch main");
        assertThatThrownBy(() -> ledgers.checkWorksOn("pull", "main"))
                .isInstanceOf(ReconcilerException.class)
                .hasMessageContaining("there are push");
    }

    private Ledgers ledgersOf(KvStore other) {
        return ((VisibleReconcilers) closing(ConfigRoot.load(other, Campus.getDefaultInstance()))
                        .reconcilers())
                .ledgers();
    }

    private Progress progress(CommitObject commit) {
        Progress named = ledgers.progress("push", commit);
        return new Progress(named.madeAnyDue(), named.isApplied(), named.failedTarget(), named.error());
    }

    private CommitObject vlan(String name, int vlan) {
        setVlan(root, name, vlan);
        return head();
    }

    private CommitObject mtu(int mtu) {
        root.put(OFFICE, profile("office", mtu));
        return head();
    }

    private CommitObject head() {
        BlobId id = root.head().commit().id().blob();
        return new ObjectReader(store, 0).load(id, CommitObject.DECODER).value();
    }

    private Assignment begin(String name, String... reads) {
        List<Assignment> begun = new ArrayList<>();
        edit(edit -> begun.addAll(edit.calls().begin(List.of(path(name)), HANG)));
        Assignment call = begun.get(0);
        var _ = call.readWanted(null);
        for (String read : reads) {
            call.record(Read.content(read, 0));
        }
        return call;
    }

    private void apply(String name, String... reads) {
        Assignment call = begin(name, reads);
        edit(edit -> edit.calls().succeeded(call));
    }

    private void refuse(Assignment call) {
        edit(edit -> edit.calls().failed(call, "refused", null, true));
    }

    private void edit(Consumer<LedgerEdit> edits) {
        var _ = ledger.edit(false, edits);
    }
}
