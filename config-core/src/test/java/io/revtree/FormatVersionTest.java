package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.sample.Note;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The format version of a tree: its upgrade, and its way through copies and repairs. */
class FormatVersionTest {

    private final FaultyStore store = FaultyStore.over(Sample.store(), 1);
    private final KvStore other = Sample.store();

    @AfterEach
    void close() {
        store.close();
        other.close();
    }

    private void create(int version) {
        ConfigRoot.create(store, Sample.base()).close();
        if (version == 1) {
            VersionOne.mark(store);
        }
    }

    private Repository repository() {
        return new TreeOpener(store, TreeSettings.standard()).load(null);
    }

    private void writeSideBranch() {
        SideBranch.ofTree(repository(), "~records", Note.getDefaultInstance())
                .commit(tree -> tree.update(ConfigPath.ROOT, Sample.note("record"), false));
    }

    private byte[] meta() {
        return Objects.requireNonNull(store.readRef(StoreMeta.REF));
    }

    private void setVersion(int version) {
        new RefWriter(store).set(StoreMeta.REF, StoreMeta.withFormatVersion(meta(), version));
    }

    private void upgradeAndWriteSideBranch() {
        ConfigRoot.upgrade(store);
        writeSideBranch();
    }

    @Test
    void aNewTreeHasVersionTwo() {
        ConfigRoot.create(store, Sample.base()).close();

        assertThat(ConfigRoot.formatVersion(store)).isEqualTo(2);
    }

    @Test
    void anOldTreeKeepsItsVersionWhateverIsDoneWithIt() {
        create(1);
        try (ConfigRoot root = ConfigRoot.open(store, Sample.base())) {
            Sample.set(root, "1", "later");
            root.prune(Retention.lastCommits(1));
            root.collectGarbage();
        }
        Maintenance.compress(store, true);

        assertThat(ConfigRoot.formatVersion(store)).isEqualTo(1);
    }

    @Test
    void anUpgradeChangesOnlyTheVersionAndOnlyOnce() {
        create(1);
        Maintenance.compress(store, true);
        byte[] before = meta();

        assertThat(ConfigRoot.upgrade(store)).isTrue();
        assertThat(ConfigRoot.upgrade(store)).isFalse();

        assertThat(meta()).isEqualTo(StoreMeta.withFormatVersion(before, 2));
    }

    @Test
    void anUpgradeBuildsTheIndexOfHistoryAlsoIfItIsRepeated() {
        ConfigRoot.builder(store).branch("trunk").create(Sample.base()).close();
        VersionOne.mark(store);
        try (ConfigRoot root = ConfigRoot.builder(store).branch("trunk").load(Sample.base())) {
            for (int i = 0; i < 300; i++) {
                Sample.set(root, "1", "v" + i);
            }
        }
        assertThat(store.listRefs("heads/~")).isEmpty();

        ConfigRoot.upgrade(store);
        assertThat(new RefWriter(store).delete("heads/~history")).isTrue();
        ConfigRoot.upgrade(store);

        assertThat(store.listRefs("heads/~")).containsOnlyKeys("heads/~history");
    }

    @Test
    void anUpgradeSurvivesALostAnswerAndKeepsAConcurrentChange() {
        create(1);
        store.before(Call.COMPARE_AND_SET_REF, 1, () -> Maintenance.compress(store, true))
                .fail(Call.COMPARE_AND_SET_REF, 3, Fault.LOST_ANSWER);

        assertThat(ConfigRoot.upgrade(store)).isTrue();

        assertThat(StoreMeta.parse(meta()).formatVersion()).isEqualTo(2);
        assertThat(StoreMeta.parse(meta()).compress()).isTrue();
    }

    @Test
    void anEmptyStoreHasNoVersionAndCannotBeUpgraded() {
        assertThatThrownBy(() -> ConfigRoot.formatVersion(store)).isInstanceOf(NoTreeException.class);
        assertThatThrownBy(() -> ConfigRoot.upgrade(store)).isInstanceOf(NoTreeException.class);
    }

    @Test
    void aRootThatWasOpenedBeforeTheUpgradeGoesOnAndKeepsSideBranches() {
        create(1);
        try (ConfigRoot root = ConfigRoot.load(store, Sample.base())) {
            upgradeAndWriteSideBranch();

            Sample.set(root, "1", "later");
            root.prune(Retention.lastCommits(1));
            root.collectGarbage();

            assertThat(root.branches()).containsOnlyKeys("main");
            assertThat(Maintenance.verify(root).faults()).isEmpty();
            assertThat(store.readRef("heads/~records")).isNotNull();
        }
    }

    @Test
    void versionOneWithSideBranchesIsRefusedUntilAnUpgradeMendsIt() {
        create(2);
        writeSideBranch();
        setVersion(1);

        assertThat(List.<ThrowingCallable>of(
                        () -> ConfigRoot.load(store),
                        () -> ConfigRoot.open(store, Sample.base()),
                        () -> Maintenance.copy(store, other, progress -> {})))
                .allSatisfy(call -> assertThatThrownBy(call)
                        .isInstanceOf(UnreadableTreeException.class)
                        .hasMessageContaining("revtree upgrade"));
        assertThat(ConfigRoot.verify(store).faults()).singleElement().asString().contains("revtree upgrade");

        assertThat(ConfigRoot.upgrade(store)).isTrue();
        ConfigRoot.load(store).close();
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void aTreeThatIsUpgradedWhileItIsOpenedIsNotRefused() {
        create(1);
        store.before(Call.LIST_REFS, 1, this::upgradeAndWriteSideBranch);

        assertThat(repository().formatVersion()).isEqualTo(2);
    }

    @Test
    void openingVersionOneTakesOneCallMore() {
        create(1);
        long before = store.calls();
        repository();
        long first = store.calls() - before;
        ConfigRoot.upgrade(store);

        before = store.calls();
        repository();

        assertThat(store.calls() - before).isEqualTo(first - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aCopyHasTheVersionOfItsSource(int version) {
        create(version);
        Maintenance.copy(store, other, progress -> {});

        assertThat(ConfigRoot.formatVersion(other)).isEqualTo(version);
    }

    @Test
    void aCopyThatGetsSideBranchesFromAConcurrentUpgradeHasVersionTwo() {
        create(1);
        store.before(Call.LIST_REFS, 2, this::upgradeAndWriteSideBranch);

        Maintenance.copy(store, other, progress -> {});

        assertThat(other.readRef("heads/~records")).isNotNull();
        assertThat(ConfigRoot.formatVersion(other)).isEqualTo(2);
    }

    @Test
    void aRepairFromACopyFromBeforeTheUpgradeDoesNotSetTheVersionBack() {
        create(1);
        Maintenance.copy(store, other, progress -> {});
        upgradeAndWriteSideBranch();
        assertThat(ConfigRoot.repair(store, other).repaired()).isZero();
        new RefWriter(store).set(StoreMeta.REF, new byte[] {-1});

        assertThat(ConfigRoot.repair(store, other).faults()).isEmpty();

        assertThat(ConfigRoot.formatVersion(store)).isEqualTo(2);
    }

    @Test
    void aTreeOfANewerVersionIsNeitherOpenedNorUpgradedNorRepaired() {
        create(2);
        Maintenance.copy(store, other, progress -> {});
        setVersion(3);
        byte[] newer = meta();

        assertThat(List.<ThrowingCallable>of(
                        () -> ConfigRoot.load(store),
                        () -> ConfigRoot.upgrade(store),
                        () -> ConfigRoot.repair(store, other)))
                .allSatisfy(call -> assertThatThrownBy(call)
                        .isInstanceOf(UnreadableTreeException.class)
                        .hasMessageContaining("use a newer version"));
        assertThat(meta()).isEqualTo(newer);
    }
}
