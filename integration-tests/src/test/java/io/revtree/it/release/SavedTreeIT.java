package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Maintenance;
import io.revtree.Migration;
import io.revtree.Retention;
import io.revtree.Verification;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.repository.TreeOpener;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.tree.path.Tree;
import io.revtree.it.release.program.Rack;
import io.revtree.it.release.program.Site;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the saved tree of each release with the classes of this build, on the engine that needs no server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DisplayName("Saved tree")
class SavedTreeIT {

    List<TreeBackup> engines() {
        return List.of(new RocksDbBackup());
    }

    List<Release> releases() {
        return Release.all();
    }

    Stream<Arguments> trees() {
        return treesOf(release -> true);
    }

    Stream<Arguments> treesOfVersion1() {
        return treesOf(release -> !release.isAtLeast("0.3"));
    }

    Stream<Arguments> treesWithTokens() {
        return treesOf(release -> release.isAtLeast("0.2"));
    }

    Stream<Arguments> treesWithRecords() {
        return treesOf(release -> release.isAtLeast("0.3"));
    }

    Stream<Arguments> treesWithRolloutsAndMigrations() {
        return treesOf(release -> release.isAtLeast("0.4"));
    }

    Stream<Arguments> treesWithInheritance() {
        return treesOf(release -> release.isAtLeast("0.5"));
    }

    private Stream<Arguments> treesOf(Predicate<Release> wanted) {
        return onEachEngine(releases().stream().filter(wanted), engines());
    }

    static Stream<Arguments> onEachEngine(Stream<Release> releases, List<TreeBackup> engines) {
        return releases.flatMap(release -> engines.stream()
                .filter(engine -> release.isAtLeast(engine.firstRelease()))
                .map(engine -> Arguments.of(release, engine)));
    }

    @ParameterizedTest(name = "{0}, {1}: every branch, tag and commit is there with its content")
    @MethodSource("trees")
    void aSavedTreeHasItsRecordedContent(Release release, TreeBackup engine) throws InvalidProtocolBufferException {
        try (KvStore store = engine.open(release);
                ConfigRoot root = ConfigRoot.builder(store).clock(Release.CLOCK).load()) {
            assertThat(TreeRecord.history(root)).isEqualTo(release.readLines("history.txt"));
            assertContents(release, root);
            assertThat(Maintenance.verify(root).faults()).isEmpty();
        }
    }

    @ParameterizedTest(
            name = "{0}, {1}: it can be edited, merged, pruned and collected, and loses nothing that is kept")
    @MethodSource("trees")
    void aSavedTreeCanBeEditedMergedPrunedCollectedAndVerified(Release release, TreeBackup engine)
            throws InvalidProtocolBufferException {
        Rack added = Rack.newBuilder().setId("of a later release").build();
        try (KvStore store = engine.open(release)) {
            try (ConfigRoot root =
                    ConfigRoot.builder(store).clock(Release.CLOCK).load(Site.getDefaultInstance())) {
                root.branch("later", "v1.0").add("/racks", added);
                root.remove("/racks/r1");
                root.merge("later", "main");
                root.prune(Retention.lastCommits(2));
                root.collectGarbage();
                assertThat(Maintenance.verify(root).faults()).isEmpty();
            }
            try (ConfigRoot root =
                    ConfigRoot.builder(store).clock(Release.CLOCK).load()) {
                assertThat(root.exists("/racks/r1")).isFalse();
                assertThat(root.exists("/racks/of a later release")).isTrue();
                assertContents(release, root);
            }
        }
    }

    @ParameterizedTest(name = "{0}, {1}: it can be upgraded, takes a side branch, and stays whole")
    @MethodSource("treesOfVersion1")
    void aSavedTreeCanBeUpgraded(Release release, TreeBackup engine) throws InvalidProtocolBufferException {
        try (KvStore store = engine.open(release)) {
            assertThat(ConfigRoot.upgrade(store)).isTrue();
            SideBranch<Tree> side = SideBranch.ofTree(
                    new TreeOpener(store, TreeSettings.standard()).load(null), "~records", Rack.getDefaultInstance());
            side.commit(tree -> tree.update(
                    ConfigPath.ROOT, Rack.newBuilder().setId("record").build(), false));

            assertThat(ConfigRoot.formatVersion(store)).isEqualTo(2);
            assertThat(store.listRefs("heads/~")).containsKey("heads/~records");
            try (ConfigRoot root =
                    ConfigRoot.builder(store).clock(Release.CLOCK).load()) {
                assertThat(TreeRecord.history(root)).isEqualTo(release.readLines("history.txt"));
                assertContents(release, root);
                assertThat(Maintenance.verify(root).faults()).isEmpty();
            }
        }
    }

    @ParameterizedTest(name = "{0}, {1}: its records are whole, and their work can be finished")
    @MethodSource("treesWithRecords")
    void savedWorkCanBeFinished(Release release, TreeBackup engine, @TempDir Path folder)
            throws IOException, InterruptedException {
        try (KvStore store = engine.open(release)) {
            assertThat(TreeRecord.refs(store)).isEqualTo(release.readLines("refs.txt"));
            assertIndexIsUsed(store);
            finishWork(release, store, folder);
        }
    }

    @ParameterizedTest(name = "{0}, {1}: a prune and a collection leave all that its records need")
    @MethodSource("treesWithRecords")
    @Tag("ci")
    void savedWorkCanBeFinishedAfterCleaning(Release release, TreeBackup engine, @TempDir Path folder)
            throws IOException, InterruptedException {
        try (KvStore store = engine.open(release)) {
            try (ConfigRoot root =
                    ConfigRoot.builder(store).clock(Release.CLOCK).load()) {
                assertThat(root.prune(Retention.latestAndTagged().grace(Duration.ZERO))
                                .dropped())
                        .isPositive();
                assertThat(root.collectGarbage().dead()).isPositive();
            }
            assertThat(store.listRefs("heads/")).containsKey("heads/~unknown");
            assertThat(store.listRefs("heads/.writers-")).isEmpty();
            finishWork(release, store, folder);
        }
    }

    @ParameterizedTest(name = "{0}, {1}: open roll-outs go on, and halts hold until they are ended")
    @MethodSource("treesWithRolloutsAndMigrations")
    void savedRolloutsAreCarriedOn(Release release, TreeBackup engine) {
        try (KvStore store = engine.open(release);
                ConfigRoot root = ConfigRoot.builder(store).clock(Release.CLOCK).load(Site.getDefaultInstance())) {
            SavedRollouts rollouts = new SavedRollouts(root);
            rollouts.finishTheOpenOnes();
            rollouts.correctTheHaltedOne("refused");
            rollouts.correctTheHaltedOne("unhealthy");
            rollouts.passTheStoppedOne();
            if (release.isAtLeast("0.5")) {
                rollouts.callTheAbsentOne();
                rollouts.moveByTheIdentity();
            }
            if (release.isAtLeast("0.6")) {
                rollouts.finishTheKinds();
                rollouts.passTheNoteOn();
            }
            assertThat(Maintenance.verify(root).faults()).isEmpty();
        }
    }

    @ParameterizedTest(name = "{0}, {1}: its migrations convert the edits of an older branch")
    @MethodSource("treesWithRolloutsAndMigrations")
    void savedMigrationsConvertOlderEdits(Release release, TreeBackup engine) {
        try (KvStore store = engine.open(release);
                ConfigRoot root = ConfigRoot.builder(store)
                        .clock(Release.CLOCK)
                        .branch("migrated")
                        .load()) {
            root.merge("unmigrated");

            assertThat(root.getField("/profiles/gold", "frame").value()).isEqualTo(9_200L);
            assertThat(root.getField("/devices/d1", "routes[name=east].metric").value())
                    .isEqualTo("7");
            assertThat(root.getField("/racks/r9", "feed").value()).isEqualTo("mains");
            assertThat(root.head().schema().root().findFieldByName("contact")).isNull();
        }
    }

    @ParameterizedTest(name = "{0}, {1}: its nodes inherit, and its named migrations do not run again")
    @MethodSource("treesWithInheritance")
    void savedLayersAndNamesOfMigrationsHold(Release release, TreeBackup engine) {
        try (KvStore store = engine.open(release);
                ConfigRoot root = ConfigRoot.builder(store).clock(Release.CLOCK).load()) {
            new SavedRollouts(root).callTheHeir();
            ConfigSnapshot effective = root.at("inheriting").effective();
            assertThat(effective.getField("/devices/d3", "ntp").value()).isEqualTo("base.example");
            assertThat(effective.getField("/devices/d1", "labels.country").value())
                    .isEqualTo("Portugal");

            ConfigBranch named = root.branch("named");
            Commit head = named.head().commit();
            for (String name : List.of("no-contact", "mains")) {
                named.migrate(Migration.to(named.head().schema())
                        .map("Rack.feed", "A", "mains")
                        .named(name));
            }
            assertThat(named.refresh().commit()).isEqualTo(head);
        }
    }

    @ParameterizedTest(name = "{0}, {1}: its server knows the tokens, its agents go on, and its files keep their forms")
    @MethodSource("treesWithTokens")
    void aServerCarriesOn(Release release, TreeBackup engine, @TempDir Path folder)
            throws IOException, InterruptedException {
        try (KvStore store = engine.open(release);
                ServedRelease server = new ServedRelease(release, store, Release.CLOCK, false, folder);
                Client client = server.client("http")) {
            SavedCallers callers = new SavedCallers(server, client);
            callers.logIn();
            if (release.isAtLeast("0.4")) {
                callers.logInWithChangedTokens();
                callers.answerTheAgents();
            }
            if (release.isAtLeast("0.5")) {
                callers.endTheDispute();
            }
            if (release.isAtLeast("0.6")) {
                callers.readTheFormsOfFiles();
            }
        }
    }

    /** An unreadable index changes no answer, so only the number of reads shows that the saved one is understood. */
    private static void assertIndexIsUsed(KvStore store) {
        AtomicInteger objects = new AtomicInteger();
        KvStore counting = new ForwardingStore(store) {
            @Override
            public Map<BlobId, byte[]> readBlobs(Collection<BlobId> ids) {
                objects.addAndGet(ids.size());
                return super.readBlobs(ids);
            }
        };
        try (ConfigRoot root = ConfigRoot.builder(counting).clock(Release.CLOCK).load()) {
            assertThat(root.branch("long").log("/vlans/1").map(Commit::sequence))
                    .containsExactly(101L);
        }
        assertThat(objects).as("objects read for a search in 256 commits").hasValueLessThan(256);
    }

    private static void finishWork(Release release, KvStore store, Path folder)
            throws IOException, InterruptedException {
        try (ConfigRoot root = release.builder(store, folder).load(Site.getDefaultInstance())) {
            assertThat(TreeRecord.records(root)).isEqualTo(release.readLines("records.txt"));
            SavedWork work = new SavedWork(root);
            work.assertRulesHold();
            assertThat(work.reconcile())
                    .as("calls for the targets that were due")
                    .containsExactlyInAnyOrder(
                            "/devices/d2: 2 -> 20", "/devices/d3: 3 -> 30", "/devices/d5: 5 password 5 -> absent");
            work.rollBackTheCommit();
            work.confirmTheMerge();
            work.applyTheFolders();
            assertThat(work.reconcile())
                    .as("calls for the rollback, and for the saved read of a profile")
                    .containsExactlyInAnyOrder("/devices/d2: 20 -> 2", "/devices/d1: 10 Kennwört -> 10 Kennwört");
            try (ServedRelease server = new ServedRelease(release, store, Release.CLOCK, true, folder)) {
                if (release.isAtLeast("0.6")) {
                    work.assertTheReviewsAreWhole(server);
                }
                work.landTheProposal(server);
                if (release.isAtLeast("0.5")) {
                    work.landTheSharedProposal(server);
                }
            }
            Verification verification = Maintenance.verify(root);
            assertThat(verification.faults()).isEmpty();
            assertThat(verification.harmless()).isEmpty();
        }
    }

    private static void assertContents(Release release, ConfigRoot root) throws InvalidProtocolBufferException {
        for (Map.Entry<String, byte[]> commit :
                Zip.read(release.read("contents.zip")).entrySet()) {
            Message content = root.at(commit.getKey()).getDeep("/");
            // Not printed if they differ, because some have hundreds of kilobytes.
            assertThat(content.equals(content.getParserForType().parseFrom(commit.getValue())))
                    .as("the content of commit %s", commit.getKey())
                    .isTrue();
        }
    }
}
