package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.workflow.lease.LeaseRef;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store loses its newest writes, or everything, while a root is open. */
class LostWritesTest {

    private static final String MAIN = "heads/main";

    private final KvStore store = Sample.store();
    private final KvStore backup = Sample.store();
    private final List<String> setbacks = new CopyOnWriteArrayList<>();
    private final ConfigRoot root = ConfigRoot.builder(store)
            .follow(false)
            .observer(new ConfigObserver() {
                @Override
                public void storeWentBack(String evidence) {
                    setbacks.add(evidence);
                }
            })
            .open(Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
        backup.close();
    }

    private CommitId loseACommit() {
        byte[] before = Objects.requireNonNull(store.readRef(MAIN));
        Sample.set(root, "0", "lost");
        new RefWriter(store).set(MAIN, before);
        return root.head().commit().id();
    }

    private List<BlobId> objects() {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return ids.toList();
        }
    }

    private void empty() {
        Maintenance.copy(store, backup, progress -> {});
        store.listRefs("").keySet().forEach(new RefWriter(store)::delete);
        store.deleteBlobs(objects(), store.moment());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aReaderReportsALostCommitOnce(int laterCommits) {
        CommitId lost = loseACommit();
        try (ConfigRoot other = ConfigRoot.builder(store).follow(false).open(Sample.base());
                CapturedLog log = new CapturedLog()) {
            IntStream.range(0, laterCommits).forEach(i -> Sample.set(other, "1", "v" + i));

            root.refresh();
            root.refresh();

            assertThat(setbacks).singleElement().asString().contains("'main'", lost.toString());
            assertThat(log.text()).contains("ERROR", "has lost", lost.toString());
        }
    }

    @Test
    void aWriterReportsALostCommit() {
        loseACommit();

        Sample.set(root, "1", "later");

        assertThat(setbacks).hasSize(1);
    }

    @Test
    void collectionsMergesAndBranchesThatAreCreatedAgainAreNoLoss() {
        ConfigBranch lab = root.branch("lab", "main");
        Sample.set(lab, "0", "1");
        Sample.set(lab, "0", "2");
        try (ConfigRoot other = ConfigRoot.builder(store).follow(false).load()) {
            other.collectGarbage();
            lab.refresh();
            other.merge("lab", "main");
            other.deleteBranch("lab");
            other.branch("lab", "main~1");
        }
        root.refresh();
        lab.refresh();

        assertThat(setbacks).isEmpty();
    }

    static Stream<Consumer<ConfigRoot>> uses() {
        return Stream.of(
                ConfigRoot::refresh,
                ConfigRoot::branches,
                ConfigRoot::collectGarbage,
                root -> root.prune(WaitingCommits.NEWEST),
                root -> root.branch("lab").refresh(),
                root -> root.tag("t", "main"),
                root -> Sample.set(root, "0", "1"),
                root -> Sample.set(root.with(WaitingCommits.ANNA), "0", "1"),
                root -> new LeaseRef(root.repository().store(), "job", Clock.systemUTC()).create(0));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("uses")
    void anEmptiedStoreIsUnavailableAndGetsNoRefUntilItIsRestored(Consumer<ConfigRoot> use) {
        root.branch("lab", "main");
        empty();

        assertThatThrownBy(() -> use.accept(root))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("the store holds no tree");
        assertThatThrownBy(() -> root.reconcilers().list()).isInstanceOf(StoreUnavailableException.class);
        assertThat(store.listRefs("")).isEmpty();

        Maintenance.copy(backup, store, progress -> {});
        use.accept(root);
        assertThat(Maintenance.verify(root).isSound()).isTrue();
    }

    @Test
    void anObjectThatWasLeftInAnEmptiedStoreDoesNotStandForThoseBelowIt() {
        Map<BlobId, byte[]> commit =
                store.readBlobs(List.of(root.head().commit().id().blob()));
        empty();
        store.writeBlobs(commit);

        Maintenance.copy(backup, store, progress -> {});

        assertThat(ConfigRoot.verify(store).faults()).isEmpty();
    }

    @Test
    void aNewTreeInAnEmptiedStoreIsNotTakenForTheOldOne() {
        empty();
        assertThatThrownBy(root::refresh).isInstanceOf(StoreUnavailableException.class);
        ConfigRoot.builder(store).follow(false).create(Sample.base()).close();

        assertThatThrownBy(() -> Sample.set(root, "0", "1")).hasMessageContaining("another tree");
    }
}
