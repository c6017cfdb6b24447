package io.revtree.internal.commit.branch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.sample.Adapter;
import io.revtree.sample.Note;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import io.revtree.store.tck.ForwardingStore;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reads of a side branch and commits to it, while others commit, delete it and collect garbage. */
class SideBranchTest {

    private static final String NAME = "~records";
    private static final String REF = HeadRef.PREFIX + NAME;
    private static final ConfigPath ADAPTERS = ConfigPath.parse("/adapters");

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot users = ConfigRoot.builder(store).follow(false).create(Note.getDefaultInstance());

    @AfterEach
    void close() {
        users.close();
        store.close();
    }

    /** Opens the side branch as another process would. */
    private static SideBranch<Tree> open(KvStore store) {
        return open(new TreeOpener(store, TreeSettings.standard()).load(null));
    }

    private static SideBranch<Tree> open(Repository repository) {
        return SideBranch.ofTree(repository, NAME, Voltha.getDefaultInstance());
    }

    private static UnaryOperator<Tree> add(String id) {
        return tree -> tree.add(
                ADAPTERS,
                Adapter.newBuilder().setId(id).setVendor("v".repeat(300)).build());
    }

    /** Returns a change before whose first run something else happens. */
    private static UnaryOperator<Tree> after(Runnable other, UnaryOperator<Tree> change) {
        AtomicBoolean first = new AtomicBoolean(true);
        return tree -> {
            if (first.getAndSet(false)) {
                other.run();
            }
            return change.apply(tree);
        };
    }

    private List<String> keys() {
        return Objects.requireNonNull(open(store).read()).keys(ADAPTERS).toList();
    }

    private HeadRef head() {
        return HeadRef.parse(REF, Objects.requireNonNull(store.readRef(REF)));
    }

    @Test
    void theFirstCommitCreatesTheBranchAndAReadDoesNot() {
        assertThat(open(store).read()).isNull();
        assertThat(store.readRef(REF)).isNull();

        assertThat(open(store).commit(add("a")).keys(ADAPTERS)).containsExactly("a");

        assertThat(keys()).containsExactly("a");
        assertThat(Maintenance.verify(users).faults()).isEmpty();
    }

    @Test
    void aColdReadTakesThreeCallsAndTheNextOneTakesOne() {
        open(store).commit(add("a"));
        FaultyStore counted = FaultyStore.over(store, 1);
        SideBranch<Tree> side = open(counted);
        long opening = counted.calls();

        assertThat(side.read()).isNotNull();
        assertThat(counted.calls() - opening).isEqualTo(3);
        assertThat(side.read()).isNotNull();
        assertThat(counted.calls() - opening).isEqualTo(4);
    }

    @Test
    void aQuestionIsAskedAgainIfItsStateIsCollectedMeanwhile() {
        open(store).commit(add("old"));
        UnaryOperator<Tree> overtaken = after(
                () -> {
                    open(store).delete();
                    open(store).commit(add("new"));
                    users.collectGarbage();
                },
                tree -> tree);

        Voltha read = open(store).read(tree ->
                (Voltha) overtaken.apply(Objects.requireNonNull(tree)).read(ConfigPath.ROOT, -1));

        assertThat(read.getAdaptersList()).extracting(Adapter::getId).containsExactly("new");
    }

    @Test
    void aChangeThatLosesARaceRunsAgain() {
        open(store).commit(after(() -> open(store).commit(add("other")), add("own")));

        assertThat(keys()).containsExactly("other", "own");
    }

    @Test
    void historyBeginsAgainWithANewBirthAndWithoutACut() {
        SideBranch<Tree> side = open(store);
        side.commit(add("first"));
        users.collectGarbage();
        HeadRef before = head();

        for (int i = 0; i < SideBranch.COMMITS_MAX; i++) {
            side.commit(add("a" + i));
        }

        assertThat(head().sequence()).isEqualTo(before.sequence());
        assertThat(head().birth()).isNotEqualTo(before.birth());
        assertThat(head().epoch()).isEqualTo(before.epoch());
        users.collectGarbage();
        assertThat(store.readBlobs(List.of(before.commit()))).isEmpty();
        assertThat(keys()).hasSize(SideBranch.COMMITS_MAX + 1);
        assertThat(Maintenance.verify(users).faults()).isEmpty();
    }

    @Test
    void aBranchThatIsDeletedDuringACommitIsCreatedAgain() {
        SideBranch<Tree> side = open(store);
        side.commit(add("old"));

        side.commit(after(
                () -> {
                    assertThat(open(store).delete()).isTrue();
                    users.collectGarbage();
                },
                add("own")));

        assertThat(keys()).containsExactly("own");
        assertThat(Maintenance.verify(users).faults()).isEmpty();
    }

    @Test
    void aCommitGoesOntoABranchThatWasCreatedAgainMeanwhile() {
        SideBranch<Tree> side = open(store);
        side.commit(add("old"));

        side.commit(after(
                () -> {
                    open(store).delete();
                    open(store).commit(add("new"));
                },
                add("own")));

        assertThat(keys()).containsExactly("new", "own");
    }

    @Test
    void anExceptionOfTheChangeReachesTheCaller() {
        assertThatThrownBy(() -> open(store).commit(tree -> {
                    throw new RevisionNotFoundException("mine");
                }))
                .hasMessage("mine");
    }

    @Test
    void aCollectionBetweenTheObjectsAndTheRefOfANewBranchDestroysNothing() {
        AtomicBoolean first = new AtomicBoolean(true);
        KvStore slow = new ForwardingStore(store) {
            @Override
            public boolean publish(
                    Map<BlobId, byte[]> blobs, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
                writeBlobs(blobs);
                if (first.getAndSet(false)) {
                    users.collectGarbage();
                }
                return compareAndSetRef(ref, expected, next);
            }
        };

        open(slow).commit(add("a"));

        assertThat(keys()).containsExactly("a");
        assertThat(Maintenance.verify(users).faults()).isEmpty();
    }

    @Test
    void lostAnswersLeaveEachChangeOnce() {
        FaultyStore faulty = FaultyStore.over(store, 7);
        SideBranch<Tree> side = open(faulty);
        faulty.chance(Call.PUBLISH, Fault.LOST_ANSWER, 0.5).fail(Call.PUBLISH, 1, Fault.LOST_ANSWER);

        for (int i = 0; i < 3 * SideBranch.COMMITS_MAX; i++) {
            side.commit(add("a" + i));
        }

        assertThat(keys()).hasSize(3 * SideBranch.COMMITS_MAX);
    }

    @Test
    void theChecksOfTheProgramDoNotApply() {
        TreeSettings.Builder refusing = new TreeSettings.Builder();
        refusing.checks.add((commit, rules, stored, out) -> {
            throw new IllegalStateException("refused");
        });

        open(new TreeOpener(store, refusing.build()).load(null)).commit(add("a"));

        assertThat(keys()).containsExactly("a");
    }

    @Test
    void versionOneRefusesItUntilAnotherProcessHasUpgradedTheTree() {
        byte[] meta = Objects.requireNonNull(store.readRef(StoreMeta.REF));
        byte[] first = StoreMeta.withFormatVersion(meta, 1);
        store.compareAndSetRef(StoreMeta.REF, meta, first);
        SideBranch<Tree> side = open(store);

        assertThatThrownBy(side::read).hasMessageContaining("revtree upgrade");
        assertThatThrownBy(() -> side.commit(add("a")))
                .isInstanceOf(UnreadableTreeException.class)
                .hasMessageContaining("revtree upgrade");
        assertThat(store.readRef(REF)).isNull();

        store.compareAndSetRef(StoreMeta.REF, first, meta);
        assertThat(side.commit(add("a")).count(ADAPTERS)).isEqualTo(1);
    }
}
