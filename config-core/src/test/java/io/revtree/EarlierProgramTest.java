package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.path.Tree;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The library of release 0.2 works on the same store as this one, on trees of both format versions. */
@Tag("ci")
class EarlierProgramTest {

    private static final ConfigPath ADAPTERS = ConfigPath.parse("/adapters");

    /** One for all tests, since loading its classes takes longer than most of them. */
    private static final EarlierLibrary earlier = new EarlierLibrary("0.2");

    private final KvStore store = Sample.store();
    private final KvStore other = Sample.store();
    private int records;

    @AfterAll
    static void closeLibrary() throws IOException {
        earlier.close();
    }

    @AfterEach
    void close() {
        store.close();
        other.close();
    }

    private ConfigRoot create(int version) {
        return ConfigRoot.builder(store).formatVersion(version).create(Sample.base());
    }

    private SideBranch<Tree> side(String name) {
        return SideBranch.ofTree(
                new TreeOpener(store, TreeSettings.standard()).load(null), name, Voltha.getDefaultInstance());
    }

    private void write(String name, int commits) {
        SideBranch<Tree> side = side(name);
        for (int i = 0; i < commits; i++) {
            String id = "record" + records++;
            side.commit(tree -> tree.add(ADAPTERS, Sample.large(id, "1")));
        }
    }

    private Object loadEarlier() {
        return earlier.callStatic("ConfigRoot", "load", store);
    }

    private static void assertSound(KvStore checked) {
        Verification found = ConfigRoot.verify(checked);
        assertThat(found.faults()).isEmpty();
        assertThat(found.harmless()).isEmpty();
    }

    @Test
    void itHasNoClassOfThisBuild() throws ClassNotFoundException {
        assertThat(earlier.loadClass(KvStore.class.getName())).isNotEqualTo(KvStore.class);
        for (Class<?> later : List.of(SideBranch.class, Sample.class)) {
            assertThatThrownBy(() -> earlier.loadClass(later.getName())).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void itsPruneAndCollectionKeepAWaitingCommitAndItsParent() {
        create(1).close();
        Object older = loadEarlier();
        ConfigRoot.upgrade(store);
        try (ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            Sample.set(root, "0", "before");
            Sample.set(root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))), "0", "waits");
            Sample.set(root, "1", "pruned");
            Sample.set(root, "1", "newest");
        }

        earlier.pruneAndCollect(older, Duration.ZERO);

        try (ConfigRoot keeper = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            keeper.confirmations().rollback(null);
            assertThat(Sample.version(keeper, "0")).isEqualTo("before");
            assertThat(Sample.version(keeper, "1")).isEqualTo("newest");
        }
        assertSound(store);
    }

    @Test
    void itIsRefusedByATreeOfVersionTwo() {
        create(2).close();

        assertThatThrownBy(this::loadEarlier).hasMessageContainingAll("format 2", "use a newer version");
    }

    @Test
    void itVerifiesCollectsAndCopiesWhileWritersOfThisReleaseTakeTurns() {
        create(1).close();
        Object root = loadEarlier();
        try (ContendedBranch writers = new ContendedBranch(store)) {
            for (int i = 0; i < 5; i++) {
                writers.awaitQueue();
                assertThat(earlier.call(earlier.callStatic("ConfigRoot", "verify", store), "isSound"))
                        .isEqualTo(true);
                assertThat(((Map<?, ?>) earlier.call(root, "branches")).keySet().toArray())
                        .containsExactly("main");
                writers.awaitQueue();
                earlier.pruneAndCollect(root, Duration.ofHours(1));
            }
            writers.awaitQueue();
            earlier.callStatic("ConfigRoot", "copy", store, other);
        }
        assertThat(other.listRefs("heads/")).containsOnlyKeys("heads/main");
        assertSound(store);
        assertSound(other);
    }

    @Test
    void itDoesEverythingWithATreeOfVersionOneThatThisReleaseUses() {
        try (ConfigRoot root = create(1)) {
            for (int i = 0; i < 1_000; i++) {
                Sample.set(root, "1", "v" + i);
            }
            Sample.set(root.branch("work", "main~3"), "2", "work");
            root.tag("t", "main~5");
            assertThat(root.head().blame("/adapters/1")).isNotEmpty();
            root.prune(Retention.lastCommits(10));
            root.collectGarbage();

            Object old = loadEarlier();
            earlier.call(old, "remove", "/adapters/0");
            earlier.call(old, "merge", "work", "main");
            earlier.pruneAndCollect(old, Duration.ZERO);
            assertThat(earlier.call(earlier.call(old, "verify"), "faults")).isEqualTo(List.of());
            earlier.callStatic("ConfigRoot", "copy", store, other);
            earlier.call(old, "close");
        }

        try (ConfigRoot copy = ConfigRoot.load(other, Sample.base())) {
            assertThat(Sample.version(copy, "2")).isEqualTo("work");
            assertThat(copy.exists("/adapters/0")).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void itGoesOnAfterAnUpgradeAndDestroysNothing(int graceMinutes) {
        create(1).close();
        Object old = loadEarlier();
        ConfigRoot.upgrade(store);
        List<String> names = List.of("~records", SideRefs.HISTORY);

        try (ConfigRoot root = ConfigRoot.load(store, Sample.base())) {
            for (int round = 0; round < 5; round++) {
                names.forEach(name -> write(name, 3));
                earlier.call(old, "remove", "/adapters/" + round);
                earlier.pruneAndCollect(old, Duration.ofMinutes(graceMinutes));
                assertSound(store);

                root.add("/adapters", Sample.adapter("later" + round));
                root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
                root.collectGarbage();
                assertSound(store);
                earlier.call(old, "collectGarbage");
            }
            earlier.call(old, "close");

            assertThat(root.branches()).containsOnlyKeys("main");
            assertThat(root.count("/adapters")).isEqualTo(5);
        }
        assertThat(names)
                .allSatisfy(name -> assertThat(
                                Objects.requireNonNull(side(name).read()).list(ADAPTERS, -1))
                        .hasSize(15));
        ConfigRoot.copy(store, other);
        assertSound(other);
    }

    @ParameterizedTest
    @CsvSource({"deep_merge, false", "deep_merge, true", "secrets, false", "secrets, true"})
    void itCommitsNothingOnABranchWithARequiredFeatureAndDestroysNothing(String feature, boolean hasOwnSchema) {
        create(1).close();
        Object old = hasOwnSchema ? loadEarlierWithOwnSchema() : loadEarlier();
        ConfigRoot.upgrade(store);
        Schema.Builder builder = Schema.builder(Sample.base());
        Schema newer = (feature.equals("secrets") ? builder.secret("sample.Note.text") : builder.deepMerge()).build();

        try (ConfigRoot root = ConfigRoot.builder(store, newer).load()) {
            root.branch("plain", "main");
            root.upgradeSchema(feature);
            Sample.set(root, "1", feature);
            Commit head = root.head().commit();

            assertThatThrownBy(() -> earlier.call(old, "remove", "/adapters/0")).hasMessageContaining("bytes too many");
            Object plain = earlier.call(old, "branch", "plain");
            earlier.call(plain, "remove", "/adapters/2");
            assertThatThrownBy(() -> earlier.call(plain, "merge", "main")).hasMessageContaining("bytes too many");
            earlier.pruneAndCollect(old, Duration.ZERO);
            earlier.call(old, "close");

            root.refresh();
            assertThat(root.head().commit().id()).isEqualTo(head.id());
        }
        assertSound(store);
        try (ConfigRoot root = ConfigRoot.load(store)) {
            assertThat(root.head().schema().tree().required()).containsExactly(feature);
        }
    }

    private Object loadEarlierWithOwnSchema() {
        Object stored = earlier.call(earlier.call(loadEarlier(), "head"), "schema");
        Object own = earlier.callStatic("Schema", "of", earlier.call(stored, "root"));
        return earlier.call(earlier.callStatic("ConfigRoot", "builder", store, own), "load");
    }

    @Test
    void itsRepairSetsTheVersionBackAndAnUpgradeMendsThat() {
        create(1).close();
        ConfigRoot.copy(store, other);
        ConfigRoot.upgrade(store);
        write("~records", 1);

        earlier.callStatic("ConfigRoot", "repair", store, other);

        assertThat(ConfigRoot.formatVersion(store)).isEqualTo(1);
        assertThatThrownBy(() -> ConfigRoot.load(store)).hasMessageContaining("revtree upgrade");
        ConfigRoot.upgrade(store);
        assertThat(side("~records").read()).isNotNull();
        assertSound(store);
    }
}
