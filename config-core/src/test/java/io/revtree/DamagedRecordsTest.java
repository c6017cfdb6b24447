package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.path.Tree;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damage to Revtree's own records is repaired without another store, and does not keep the configuration from being copied. */
class DamagedRecordsTest {

    private static final ConfigPath ADAPTERS = ConfigPath.parse("/adapters");

    private final KvStore store = Sample.store();
    private final KvStore copy = Sample.store();

    @BeforeEach
    void create() {
        ConfigRoot.builder(store)
                .follow(false)
                .create(Sample.note("configuration"))
                .close();
    }

    @AfterEach
    void close() {
        store.close();
        copy.close();
    }

    private Repository repository() {
        return new TreeOpener(store, TreeSettings.standard()).load(null);
    }

    private SideBranch<Tree> side(String name) {
        return SideBranch.ofTree(repository(), name, Voltha.getDefaultInstance());
    }

    private CommitObject record(String name) {
        side(name).commit(tree -> tree.add(ADAPTERS, Sample.large("record", "1")));
        String ref = HeadRef.PREFIX + name;
        return repository()
                .commits()
                .read(HeadRef.parse(ref, Objects.requireNonNull(store.readRef(ref)))
                        .commit());
    }

    private void garble(BlobId id) {
        store.deleteBlobs(List.of(id), store.moment());
        store.writeBlobs(Map.of(id, new byte[] {1, 2, 3}));
    }

    private void collect() {
        try (ConfigRoot root = ConfigRoot.builder(store).follow(false).load()) {
            root.collectGarbage();
        }
    }

    private Verification repair() {
        return ConfigRoot.repairRecords(store, progress -> {});
    }

    @ParameterizedTest
    @CsvSource({
        "~proposals, commit, proposed again",
        "~proposals, ref, proposed again",
        "~reconciler/push, root, all targets",
        "~folder/config, schema, its base",
        "~unknown, record, newer release"
    })
    void damagedRecordsAreLeftOutOfACopyAndDeletedByARepair(String name, String part, String loss) {
        CommitObject head = record(name);
        repository().refs().hold(name + "/held", repository().find("main"));
        switch (part) {
            case "commit" -> garble(head.id());
            case "root" -> garble(head.root());
            case "schema" -> garble(head.schema());
            case "record" ->
                store.readBlobs(List.of(head.root()))
                        .forEach((id, root) ->
                                garble(ObjectReader.pointsAt(id, root).get(0)));
            default -> new RefWriter(store).set(HeadRef.PREFIX + name, new byte[] {-1});
        }

        assertThatThrownBy(this::collect).hasMessageContainingAll(name, "verify --repair");
        assertThatThrownBy(() -> Maintenance.copy(store, copy, progress -> {}))
                .hasMessageContainingAll("can be used", name, "verify --repair");
        assertThat(ConfigRoot.verify(copy).faults()).isEmpty();
        List<String> announced = ConfigRoot.repairIndexes(store, progress -> {}).recordRepairs();
        assertThat(announced).singleElement().asString().contains(name, loss);

        assertThat(repair().recordRepairs()).isEqualTo(announced);

        assertThat(store.listRefs("").keySet()).noneMatch(SideRefs::isSide);
        record(name);
        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
        collect();
    }

    @Test
    void aDamagedOlderStateCostsNoRecord() {
        record("~sound");
        garble(record("~proposals").parents().get(0));

        Verification repaired = repair();

        assertThat(repaired.faults()).isEmpty();
        assertThat(repaired.recordRepairs()).singleElement().asString().contains("no record is lost");
        collect();
        assertThat(Objects.requireNonNull(side("~proposals").read()).list(ADAPTERS, -1))
                .hasSize(1);
    }

    @Test
    void recordsThatReplaceTheDamagedOnesDuringTheRepairStay() {
        garble(record("~proposals").id());
        FaultyStore racing = FaultyStore.over(store, 1).before(Call.COMPARE_AND_SET_REF, 1, () -> {
            side("~proposals").delete();
            record("~proposals");
        });

        assertThat(ConfigRoot.repairRecords(racing, progress -> {}).recordRepairs())
                .isEmpty();
        assertThat(side("~proposals").read()).isNotNull();
    }

    @Test
    void anUndecodableSideTagIsDeletedButNotThatOfAUser() {
        new RefWriter(store).set("tags/~folder/config/export", new byte[] {-1});
        assertThatThrownBy(this::collect).hasMessageContaining("verify --repair");
        new RefWriter(store).set("tags/v1", new byte[] {-1});

        assertThat(repair().faults()).hasSize(1);
        assertThat(store.listRefs("tags/")).containsOnlyKeys("tags/v1");
    }
}
