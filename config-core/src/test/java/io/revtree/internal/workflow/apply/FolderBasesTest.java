package io.revtree.internal.workflow.apply;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeId;
import io.revtree.ChangeKind;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.ConfigBranch;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.UnexpectedChangeException;
import io.revtree.VersionOne;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.FolderReport;
import io.revtree.folder.FolderStatus;
import io.revtree.folder.PreparedApply;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The base of a folder on branches, through prunes and crashes, and after a commit was taken back. */
class FolderBasesTest extends Applying {

    private static final CommitOptions WAITING = CommitOptions.standard().confirmWithin(Duration.ofMinutes(10));

    @Test
    void filesThatAdoptAHotfixMoveTheBaseWithoutACommitAndThenWriteNothing() {
        hotfix(A, 2);
        edit(A, 2);
        assertThat(apply().kind()).isEqualTo(CommitOutcome.Kind.UNCHANGED);
        hotfix(B, 99);
        long writes = store.calls(Call.PUBLISH) + store.calls(Call.COMPARE_AND_SET_REF);
        apply();
        assertThat(store.calls(Call.PUBLISH) + store.calls(Call.COMPARE_AND_SET_REF))
                .isEqualTo(writes);

        pruneAll();
        edit(A, 1);
        assertThat(plan()).containsExactly("UPDATE " + A, "drift UPDATE " + B);
    }

    @Test
    void aLaterExportIsTheBaseButAnEarlierOneIsNot() {
        CommitId first = exported;
        edit(A, 2);
        apply();
        hotfix(A, 3);
        export(LISTENERS);
        hotfix(A, 4);
        assertThat(plan()).containsExactly("drift UPDATE " + A);
        assertThat(report().base()).isEqualTo(FolderReport.Base.EXPORTED);

        apply();
        exported = first;
        assertThat(report().base()).isEqualTo(FolderReport.Base.APPLIED);
    }

    @Test
    void anExportIsKeptUntilItIsAppliedAndAForgottenOneIsPruned() {
        root.folders().keepExport("config", requireNonNull(exported), List.of("/"));
        hotfix(A, 99);
        pruneAll();
        assertThat(plan()).containsExactly("drift UPDATE " + A);

        apply();
        FolderStatus status = root.folders().list().get(0);
        assertThat(status.exported()).isNull();
        assertThat(status.bases())
                .extracting(FolderStatus.Base::commit)
                .containsExactly(other.head().commit());

        root.folders().forget("config");
        pruneAll();
        assertThat(tags()).isEmpty();
        assertThat(root.folders().list()).isEmpty();
        assertThatThrownBy(this::plan).hasMessageContaining("--exact");
        assertThatThrownBy(() -> root.folders().forget("config")).isInstanceOf(ConfigException.class);
    }

    @Test
    void aBranchHasTheBaseOfItsAncestorsAlsoOfMergedOnes() {
        edit(A, 2);
        apply();
        ConfigBranch next = root.branch("next", "main");
        edit(A, 3);
        prepare(next).submit();
        hotfix(B, 99);
        pruneAll();
        assertThat(plan()).containsExactly("UPDATE " + A, "drift UPDATE " + B);
        assertThat(tags()).hasSize(2);

        root.merge("next");
        hotfix(A, 2);
        pruneAll();
        assertThat(plan()).containsExactly("drift UPDATE " + A, "drift UPDATE " + B);
        assertThat(tags()).hasSize(1);
    }

    @Test
    void anApplyWithoutACommitLeavesTheBaseOfOtherBranchesAtThatCommit() {
        apply();
        hotfix(A, 99);
        ConfigBranch next = root.branch("next", "main");
        edit(A, 99);
        prepare(next).submit();

        edit(A, 1);
        assertThat(plan()).containsExactly("drift UPDATE " + A);
        assertThat(plan(next, ApplyOptions.STANDARD)).containsExactly("UPDATE " + A);
        assertThat(plan(root.branch("later", "next"), ApplyOptions.STANDARD)).containsExactly("UPDATE " + A);
    }

    @Test
    void anEditOfAHookIsDriftAndIsNotUndone() {
        root.proxy(A).before(ChangeKind.UPDATE, change -> root.setField(B, "port", 7));
        edit(A, 2);
        apply();

        assertThat(port(B)).isEqualTo(7);
        assertThat(plan()).containsExactly("drift UPDATE " + B);
    }

    @Test
    void aTreeOfFormatVersionOnePlansButDoesNotApply() {
        try (KvStore old = KvStores.open("memory:");
                ConfigRoot first = VersionOne.create(old, Gateway.getDefaultInstance())) {
            assertThat(plan(first, PRUNE)).containsExactly("ADD " + A, "ADD " + B);
            assertThatThrownBy(prepare(first)::submit).hasMessageContaining("revtree upgrade");
            assertThat(first.folders()
                            .keepExport("config", first.head().commit().id(), List.of("/")))
                    .isFalse();
        }
    }

    @Test
    void aPlanCountsAsAppliedOnlyByALaterCommitThatWasNotTakenBack() {
        edit(A, 2);
        ChangeId change = requireNonNull(prepare(root).preview().changeId());
        CommitId made = waiting();
        hotfix(B, 99);

        assertThat(planned(change, 0).report().alreadyApplied()).isEqualTo(made);
        assertThat(planned(change, 0).report().drift()).map(each -> each.path()).containsExactly(B);
        assertThatThrownBy(() -> planned(change, 1)).isInstanceOf(UnexpectedChangeException.class);

        other.confirmations().rollback(made.toString());
        assertThat(planned(change, 0).report().alreadyApplied()).isNull();
        assertThat(port(A)).isEqualTo(2);
    }

    private PreparedApply planned(ChangeId change, long at) {
        PreparedApply apply = prepare(
                root.with(CommitOptions.standard().expect(change)),
                new ApplyOptions(false, false, false, at),
                MergeChoice.LEAVE);
        apply.submit();
        return apply;
    }

    /** Applies with a deadline that no process keeps. */
    private CommitId waiting() {
        try (ConfigRoot process = ConfigRoot.builder(store).follow(false).load(Gateway.getDefaultInstance())) {
            return prepare(process.with(WAITING), PRUNE, MergeChoice.LEAVE)
                    .submit()
                    .commit()
                    .id();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "apply", "adoption", "export"})
    void aFolderThatWasTakenBackComesAgain(String between) {
        other.add("/listeners", listener("d", 1));
        export(LISTENERS);
        edit(A, 2);
        edit(C, 1);
        files.remove("/listeners/d");
        CommitId made = waiting();
        if (between.equals("adoption")) {
            hotfix(B, 2);
        }
        if (between.equals("export")) {
            export(LISTENERS);
            root.folders().keepExport("config", requireNonNull(exported), patterns);
        } else if (!between.equals("nothing")) {
            edit(B, 2);
            apply();
        }

        other.confirmations().rollback(made.toString());
        pruneAll();

        assertThat(plan(root, PRUNE)).containsExactly("UPDATE " + A, "ADD " + C, "REMOVE /listeners/d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoAppliesThatAreTakenBackInAnyOrderComeAgain(boolean isOldestFirst) {
        edit(A, 2);
        CommitId first = waiting();
        edit(A, 3);
        CommitId second = waiting();

        other.confirmations().rollback((isOldestFirst ? first : second).toString());
        other.confirmations().rollback((isOldestFirst ? second : first).toString());

        assertThat(port(A)).isEqualTo(1);
        assertThat(plan()).containsExactly("UPDATE " + A);
    }

    @Test
    void aHotfixThatIsTakenBackLeavesTheBaseAlone() {
        edit(B, 2);
        waiting();
        hotfix(A, 99);
        other.with(WAITING).setField(A, "port", 1);

        other.confirmations().rollback(other.head().commit().id().toString());

        assertThat(plan()).containsExactly("drift UPDATE " + A);
    }

    @Test
    void aCrashAtAnyWriteOfAnApplyLosesNeitherBaseNorChange() {
        atEachWrite(
                () -> {
                    edit(A, 2);
                    apply();
                    hotfix(B, 99);
                    edit(A, 3);
                },
                dying -> prepare(dying).submit(),
                FolderBasesTest::die,
                () -> {
                    boolean hasLanded = port(A) == 3;
                    hotfix(A, 2); // with the old base, this would be undone
                    other.add("/spares", listener("x", 1));
                    List<String> expected = List.of((hasLanded ? "drift UPDATE " : "UPDATE ") + A, "drift UPDATE " + B);
                    // The first prune cannot list the folders, and so settles nothing, like that of an older program.
                    store.fail(Call.LIST_REFS, 1, Fault.UNAVAILABLE);
                    pruneAll();
                    assertThat(plan()).isEqualTo(expected);
                    pruneAll();
                    assertThat(plan()).isEqualTo(expected);
                    assertThat(tags()).hasSize(1);
                });
    }

    @Test
    void aCrashAtAnyWriteOfTakingBackLetsTheFolderComeAgain() {
        atEachWrite(
                () -> {
                    edit(A, 2);
                    waiting();
                },
                dying -> dying.confirmations()
                        .rollback(dying.head().commit().id().toString()),
                FolderBasesTest::die,
                () -> {
                    if (port(A) == 1) {
                        assertThat(plan()).containsExactly("UPDATE " + A);
                        apply();
                        other.confirmations().settle();
                        assertThat(port(A)).isEqualTo(2);
                        assertThat(report().isEdited()).isFalse();
                    }
                });
    }

    @Test
    void anotherApplyAndAPruneAtAnyWriteOfAnApplyLoseNothing() {
        atEachWrite(
                () -> {
                    apply();
                    hotfix(B, 99);
                    edit(A, 2);
                },
                racing -> prepare(racing).submit(),
                isDead -> {
                    edit(A, 3);
                    apply();
                    pruneAll();
                },
                () -> {
                    edit(A, port(A));
                    assertThat(plan()).containsExactly("drift UPDATE " + B);
                    assertThat(report().isEdited()).isFalse();
                });
    }

    @Test
    void aHotfixThatArrivesWhileTheCommitGoesOutIsNotLost() {
        edit(A, 2);
        store.before(Call.PUBLISH, 1, () -> hotfix(A, 99));

        assertThatThrownBy(this::apply).isInstanceOf(MergeConflictException.class);

        assertThat(plan()).containsExactly("conflict " + A + " port");
        assertThat(tags()).isEmpty();
    }

    @Test
    void threadsThatApplyAtOnceLeaveTheBaseOfTheLastCommit() {
        apply();
        hotfix(B, 99);
        List<PreparedApply> applies = IntStream.range(2, 8)
                .mapToObj(port -> {
                    edit(A, port);
                    return prepare(port % 2 == 0 ? root : other);
                })
                .toList();

        applies.stream()
                .map(apply -> CompletableFuture.runAsync(apply::submit, work -> new Thread(work).start()))
                .toList()
                .forEach(CompletableFuture::join);

        edit(A, port(A));
        assertThat(plan()).containsExactly("drift UPDATE " + B);
        assertThat(report().isEdited()).isFalse();
    }

    @Test
    void aCopyOfTheTreeHasTheBaseAndIsWhole() {
        hotfix(B, 99);
        edit(A, 2);
        apply();
        hotfix(A, 1);
        pruneAll();

        try (KvStore target = KvStores.open("memory:")) {
            Maintenance.copy(store, target, progress -> {});
            try (ConfigRoot copy = ConfigRoot.builder(target).follow(false).load()) {
                assertThat(plan(copy, PRUNE)).containsExactly("drift UPDATE " + A, "drift UPDATE " + B);
            }
            assertThat(ConfigRoot.verify(target).faults()).isEmpty();
        }
    }

    @Test
    void anApplyWithoutACommitThatComesJustBeforeAnotherIsItsBase() {
        apply();
        hotfix(B, 99);
        edit(B, 99);
        PreparedApply adoption = prepare(other);
        edit(B, 1);
        edit(A, 2);
        store.before(Call.PUBLISH, 1, adoption::submit);

        apply();

        assertThat(port(B)).isEqualTo(1);
        assertThat(plan()).isEmpty();
    }

    @Test
    void aNodeThatTreeAndFilesHaveBothLostLeavesTheBase() {
        apply();
        other.remove(B);
        files.remove(B);
        apply();

        other.add("/listeners", listener("b", 1));

        assertThat(plan(root, PRUNE)).containsExactly("drift ADD " + B);
    }

    private static void die(AtomicBoolean isDead) {
        isDead.set(true);
    }

    /** Runs some work of a third process on new trees, with an event before its first write, before its second, and so on. */
    private void atEachWrite(Runnable setUp, Consumer<ConfigRoot> work, Consumer<AtomicBoolean> event, Runnable check) {
        for (int nth = 1; ; nth++) {
            close();
            open();
            setUp.run();
            AtomicInteger left = new AtomicInteger(nth);
            AtomicBoolean isDead = new AtomicBoolean();
            KvStore watched = new BeforeWrites(store, () -> {
                if (left.decrementAndGet() == 0) {
                    event.accept(isDead);
                }
                if (isDead.get()) {
                    throw new IllegalStateException("the process is dead");
                }
            });
            try (ConfigRoot process = ConfigRoot.builder(watched).follow(false).load(Gateway.getDefaultInstance())) {
                work.accept(process);
            } catch (RuntimeException e) {
                if (!isDead.get()) {
                    throw e;
                }
            }
            try {
                check.run();
            } catch (AssertionError e) {
                throw new AssertionError("with the event before write " + nth, e);
            }
            if (left.get() > 0) {
                assertThat(nth).isGreaterThan(4);
                return;
            }
        }
    }

    /** A store that runs an action before each move of a ref. */
    private static final class BeforeWrites extends ForwardingStore {
        private final Runnable action;

        BeforeWrites(KvStore store, Runnable action) {
            super(store);
            this.action = action;
        }

        @Override
        public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
            action.run();
            return super.compareAndSetRef(name, expected, next);
        }

        @Override
        public boolean publish(
                Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
            action.run();
            return super.publish(blobs, ref, expected, next);
        }

        @Override
        public void close() {}
    }
}
