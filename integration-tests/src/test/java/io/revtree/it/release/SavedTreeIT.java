package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.commit.SideBranch;
import io.revtree.it.release.program.Rack;
import io.revtree.it.release.program.Site;
import io.revtree.repository.Settings;
import io.revtree.repository.TreeOpener;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the saved tree of each release and engine with the classes of this build. */
@ParameterizedClass(name = "release {0}, {1}")
@MethodSource("trees")
@DisplayName("Saved tree of")
class SavedTreeIT {

    @Parameter(0)
    @SuppressWarnings("NullAway.Init")
    Release release;

    @Parameter(1)
    @SuppressWarnings("NullAway.Init")
    TreeBackup engine;

    static Stream<Arguments> trees() {
        return Release.all().stream()
                .flatMap(release -> TreeBackup.all().stream().map(engine -> Arguments.of(release, engine)));
    }

    /** Opens a store with a copy of the tree. */
    private KvStore open() {
        String tree = "t" + UUID.randomUUID().toString().replace("-", "");
        String url = engine.url(tree);
        engine.load(release.read(engine.file()), tree);
        return KvStores.open(url);
    }

    @Test
    @DisplayName("every branch, tag and commit is there with its content")
    void aSavedTreeHasItsRecordedContent() throws InvalidProtocolBufferException {
        try (KvStore store = open();
                ConfigRoot root = ConfigRoot.load(store)) {
            assertThat(TreeRecord.history(root)).isEqualTo(release.readLines("history.txt"));
            assertContents(root);
            assertThat(root.verify().faults()).isEmpty();
        }
    }

    @Test
    @DisplayName("it can be edited, merged, pruned and collected, and loses nothing that is kept")
    void aSavedTreeCanBeEditedMergedPrunedCollectedAndVerified() throws InvalidProtocolBufferException {
        Rack added = Rack.newBuilder().setId("of a later release").build();
        try (KvStore store = open()) {
            try (ConfigRoot root = ConfigRoot.load(store, Site.getDefaultInstance())) {
                root.branch("later", "v1.0").add("/racks", added);
                root.remove("/racks/r1");
                root.merge("later", "main");
                root.prune(Retention.lastCommits(2));
                root.collectGarbage();
                assertThat(root.verify().faults()).isEmpty();
            }
            try (ConfigRoot root = ConfigRoot.load(store)) {
                assertThat(root.exists("/racks/r1")).isFalse();
                assertThat(root.exists("/racks/of a later release")).isTrue();
                assertContents(root);
            }
        }
    }

    @Test
    @DisplayName("it can be upgraded, takes a side branch, and stays whole")
    void aSavedTreeCanBeUpgraded() throws InvalidProtocolBufferException {
        try (KvStore store = open()) {
            assertThat(ConfigRoot.upgrade(store)).isTrue();
            SideBranch side = new SideBranch(
                    new TreeOpener(store, Settings.standard()).load(null), "~records", Rack.getDefaultInstance());
            side.commit(tree -> tree.update(
                    ConfigPath.ROOT, Rack.newBuilder().setId("record").build(), false));

            assertThat(ConfigRoot.formatVersion(store)).isEqualTo(2);
            assertThat(store.listRefs("heads/~")).containsKey("heads/~records");
            try (ConfigRoot root = ConfigRoot.load(store)) {
                assertThat(TreeRecord.history(root)).isEqualTo(release.readLines("history.txt"));
                assertContents(root);
                assertThat(root.verify().faults()).isEmpty();
            }
        }
    }

    private void assertContents(ConfigRoot root) throws InvalidProtocolBufferException {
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
