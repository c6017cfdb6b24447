package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Maintenance.CollectOptions;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeCopier;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.ForwardingStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Side branches and side tags are hidden from users, but collected, copied and verified with the tree. */
class SideRefsTest {

    private static final String RECORDS = "~records";
    private static final String INDEX = SideRefs.HISTORY;
    private static final String INDEX_REF = HeadRef.PREFIX + INDEX;
    private static final ConfigPath ADAPTERS = ConfigPath.parse("/adapters");
    private static final Retention NEWEST = Retention.lastCommits(1).grace(Duration.ZERO);

    private final KvStore store = Sample.store();
    private final KvStore other = Sample.store();
    private final ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Sample.note("0"));
    private int written;

    @AfterEach
    void close() {
        root.close();
        store.close();
        other.close();
    }

    private static Repository repository(KvStore in) {
        return new TreeOpener(in, TreeSettings.standard()).load(null);
    }

    private static SideBranch<Tree> side(KvStore in, String name) {
        return SideBranch.ofTree(repository(in), name, Voltha.getDefaultInstance());
    }

    /** Makes commits on a side branch, each of which adds a record with an object of its own. */
    private void write(String name, int commits) {
        SideBranch<Tree> side = side(store, name);
        for (int i = 0; i < commits; i++) {
            String id = name.substring(1) + written++;
            side.commit(tree -> tree.add(ADAPTERS, Sample.large(id, "1")));
        }
    }

    private static int records(KvStore in, String name) {
        return Objects.requireNonNull(side(in, name).read()).list(ADAPTERS, -1).size();
    }

    private CommitObject head(String name) {
        String ref = HeadRef.PREFIX + name;
        return repository(store)
                .commits()
                .read(HeadRef.parse(ref, Objects.requireNonNull(store.readRef(ref)))
                        .commit());
    }

    private Set<BlobId> objects() {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return new HashSet<>(ids.toList());
        }
    }

    private void lose(BlobId object) {
        store.deleteBlobs(List.of(object), store.moment());
    }

    private void edit(int commits) {
        for (int i = 0; i < commits; i++) {
            root.update("/", Sample.note("edit " + written++));
        }
    }

    @Test
    void listsAndCountsLeaveThemOut() {
        write(RECORDS, 2);
        write(INDEX, 2);
        new RefWriter(store).set("tags/~held", TagRef.valid(head("main").id()).value());

        assertThat(root.branches()).containsOnlyKeys("main");
        assertThat(root.tags()).isEmpty();
        assertThat(Maintenance.verify(root).whole().commits()).isEqualTo(1);
        assertThat(root.previewPrune(NEWEST).kept()).isEqualTo(1);
        assertThat(root.landed(head(RECORDS).transaction())).isFalse();
        assertThatThrownBy(() -> root.branch("nowhere")).hasMessageEndingWith("there are main");
        side(store, RECORDS).delete();
        assertThat(Maintenance.deletedBranches(root)).isEmpty();
    }

    @Test
    void neitherTheirNamesNorTheIdsOfTheirCommitsAreRevisions() {
        write(RECORDS, 2);
        new RefWriter(store).set("tags/~held", TagRef.valid(head("main").id()).value());
        String id = head(RECORDS).id().toString();

        for (String revision : List.of(RECORDS, "~held", RECORDS + "~1", id, id.substring(0, 12), id + "~1")) {
            assertThat(List.<ThrowingCallable>of(
                            () -> root.at(revision),
                            () -> root.diff("main", revision),
                            () -> root.tag("t", revision),
                            () -> root.branch("b", revision),
                            () -> root.branch(revision),
                            () -> root.merge(revision, "main"),
                            () -> root.merge("main", revision),
                            () -> root.cherryPick(revision),
                            () -> root.pin(revision, Duration.ofMinutes(1)),
                            () -> root.deleteBranch(revision),
                            () -> root.deleteTag(revision)))
                    .allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(RevisionNotFoundException.class));
        }
        assertThatThrownBy(() -> root.branch(RECORDS, "main")).isInstanceOf(InvalidNameException.class);
        assertThatThrownBy(() -> root.tag("~held")).isInstanceOf(InvalidNameException.class);
    }

    @Test
    void aPruneDoesNotCutThemAndACollectionKeepsThem() {
        write(RECORDS, 3);
        write(INDEX, 3);
        Set<BlobId> before = objects();

        Pruned pruned = root.prune(NEWEST);
        root.collectGarbage();

        assertThat(pruned.dropped()).isZero();
        assertThat(repository(store).cutsRef().cuts().isEmpty()).isTrue();
        assertThat(objects()).isEqualTo(before);
    }

    @Test
    void aSideTagKeepsAUsersCommitWholeThroughPrunes() {
        edit(3);
        BlobId held = head("main").id();
        root.prune(NEWEST);
        new RefWriter(store).set("tags/~held", TagRef.valid(held).value());
        edit(3);

        root.prune(NEWEST);
        root.collectGarbage();
        Maintenance.copy(store, other, progress -> {});

        assertThat(Maintenance.verify(root).faults()).isEmpty();
        assertThat(ConfigRoot.verify(other).faults()).isEmpty();
        assertThat(other.readRef("tags/~held")).isNotNull();
        assertThat(other.readBlobs(List.of(held))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {RECORDS, INDEX})
    void aCutThatAnOlderProgramLeftOnASideCommitOutlivesPrunes(String name) {
        write(name, 3);
        CommitObject cut = head(name);
        HistoryCutsRef cuts = repository(store).cutsRef();
        cuts.replace(
                cuts.value(),
                new HistoryCuts(List.of(new HistoryCuts.Cut(cut.id(), cut.sequence(), null, List.of(), false))));
        root.collectGarbage();
        assertThat(objects()).doesNotContain(cut.firstParent());

        write(name, 1);
        edit(2);
        root.prune(NEWEST);
        root.collectGarbage();
        Maintenance.copy(store, other, progress -> {});

        assertThat(List.of(Maintenance.verify(root), ConfigRoot.verify(other))).allSatisfy(found -> {
            assertThat(found.faults()).isEmpty();
            assertThat(found.harmless()).isEmpty();
        });
        assertThat(records(other, name)).isEqualTo(4);
    }

    @Test
    void aTreeWithOnlySideBranchesGetsItsFirstBranchAgain() {
        write(RECORDS, 1);
        new RefWriter(store).delete("heads/main");

        assertThat(ConfigRoot.verify(store).faults()).singleElement().asString().contains("there is no branch");
        try (ConfigRoot again = ConfigRoot.builder(store).follow(false).load()) {
            assertThat(again.branches()).containsOnlyKeys("main");
        }
    }

    @Test
    void theSchemaOfASideBranchIsNotTakenForThatOfTheTree() {
        write(RECORDS, 1);
        root.branch("\u00e4-sorts-behind-a-tilde", "main");

        TreeSettings.Builder settings = new TreeSettings.Builder();
        settings.branch = "absent";
        Repository opened = new TreeOpener(store, settings.build()).load(null);

        assertThat(opened.context().rootType().fullName()).endsWith("Note");
    }

    @Test
    void damageOfABranchThatIsNotDerivedIsAFaultAndIsRepairedFromACopy() {
        write(RECORDS, 2);
        Maintenance.copy(store, other, progress -> {});
        lose(head(RECORDS).root());

        assertThat(Maintenance.verify(root).isSound()).isFalse();
        assertThatThrownBy(root::collectGarbage).isInstanceOf(CorruptObjectException.class);
        assertThat(ConfigRoot.repair(store, other).isSound()).isTrue();
        assertThat(records(store, RECORDS)).isEqualTo(2);
    }

    /** Runs a test once for each object that only the index has, with that object lost, and once with a damaged ref. */
    private void withEachDamageOfTheIndex(Consumer<Set<BlobId>> test) {
        edit(2);
        Set<BlobId> users = objects();
        write(INDEX, 2);
        byte[] ref = Objects.requireNonNull(store.readRef(INDEX_REF));
        List<BlobId> own = new ArrayList<>(objects());
        own.removeAll(users);
        Map<BlobId, byte[]> saved = store.readBlobs(own);
        List<Runnable> damages = new ArrayList<>(List.of(() -> new RefWriter(store).set(INDEX_REF, new byte[] {-1})));
        own.forEach(object -> damages.add(() -> lose(object)));
        for (Runnable damage : damages) {
            store.writeBlobs(saved);
            new RefWriter(store).set(INDEX_REF, ref);
            damage.run();
            test.accept(users);
        }
    }

    @Test
    void aCollectionDeletesADamagedIndexAndGoesOn() {
        withEachDamageOfTheIndex(users -> {
            try (ConfigRoot cold = ConfigRoot.builder(store).follow(false).load()) {
                Maintenance.collectGarbage(cold, CollectOptions.standard().withDryRun(true));
                assertThat(store.readRef(INDEX_REF)).isNotNull();
                cold.collectGarbage();
            }
            assertThat(store.readRef(INDEX_REF)).isNull();
            assertThat(objects()).isEqualTo(users);
        });
    }

    @Test
    void aCopyLeavesADamagedIndexOut() {
        withEachDamageOfTheIndex(users -> {
            try (KvStore copy = Sample.store()) {
                Maintenance.copy(store, copy, progress -> {});
                assertThat(copy.readRef(INDEX_REF)).isNull();
                assertThat(ConfigRoot.verify(copy).faults()).isEmpty();
            }
        });
    }

    @Test
    void aDamagedIndexIsHarmlessAndARepairDeletesIt() {
        withEachDamageOfTheIndex(users -> {
            Verification found = Maintenance.verify(root);
            assertThat(found.isSound()).isTrue();
            assertThat(found.harmless()).singleElement().asString().contains(INDEX_REF);
            assertThat(store.readRef(INDEX_REF)).isNotNull();

            assertThat(ConfigRoot.repairIndexes(store, progress -> {}).harmless())
                    .isEqualTo(found.harmless());
            assertThat(store.readRef(INDEX_REF)).isNull();
        });
    }

    @Test
    void aDamagedIndexStopsNoWorkOfUsers() {
        withEachDamageOfTheIndex(users -> {
            try (ConfigRoot cold = ConfigRoot.builder(store).follow(false).load()) {
                cold.tag("t", cold.at("main~1").commit().id().toString());
                cold.deleteTag("t", Duration.ZERO);
                assertThat(cold.branches()).containsOnlyKeys("main");
                assertThat(cold.prune(Retention.lastCommits(100)).dropped()).isZero();
            }
        });
    }

    @Test
    void aRepairFromACopyDeletesOnlyADamagedIndexAndItsPreviewDoesNot() {
        write(INDEX, 2);
        Maintenance.copy(store, other, progress -> {});
        assertThat(ConfigRoot.repair(store, other).harmless()).isEmpty();
        lose(head(INDEX).root());

        assertThat(ConfigRoot.previewRepair(store, other).harmless()).hasSize(1);
        assertThat(store.readRef(INDEX_REF)).isNotNull();
        assertThat(ConfigRoot.repair(store, other).harmless()).hasSize(1);
        assertThat(store.readRef(INDEX_REF)).isNull();
    }

    @Test
    void aCollectionKeepsAnIndexThatBeginsAgainAndIsCollectedByAnotherMeanwhile() {
        write(INDEX, 2);
        FaultyStore slow = FaultyStore.over(store, 1);
        try (ConfigRoot collector = ConfigRoot.builder(slow).follow(false).load()) {
            slow.before(Call.READ_BLOBS, 1, () -> {
                write(INDEX, 8);
                root.collectGarbage();
            });
            collector.collectGarbage();
        }

        assertThat(records(store, INDEX)).isEqualTo(10);
        assertThat(Maintenance.verify(root).harmless()).isEmpty();
    }

    @Test
    void anIndexThatBeginsAgainBetweenAllListingsStopsNeitherCollectionNorCopy() {
        KvStore busy = new ForwardingStore(store) {
            @Override
            public Map<String, byte[]> listRefs(String prefix) {
                write(INDEX, prefix.isEmpty() ? 8 : 0);
                return super.listRefs(prefix);
            }
        };
        try (ConfigRoot collector = ConfigRoot.builder(busy).follow(false).load()) {
            collector.collectGarbage();
        }
        Maintenance.copy(busy, other, progress -> {});

        assertThat(records(store, INDEX)).isEqualTo(written);
        assertThat(records(other, INDEX)).isEqualTo(written);
    }

    @Test
    void aCopyDoesNotKeepTheSideRefsOfAnUnfinishedOne() {
        write(RECORDS, 1);
        Maintenance.copy(store, other, progress -> {});
        new RefWriter(other).delete("meta");
        new RefWriter(other).set(TreeCopier.REF, head("main").id().toBytes());

        try (KvStore first = Sample.store()) {
            VersionOne.create(first, Sample.note("1")).close();
            Maintenance.copy(first, other, progress -> {});
        }

        assertThat(ConfigRoot.formatVersion(other)).isEqualTo(1);
        assertThat(ConfigRoot.verify(other).faults()).isEmpty();
    }
}
