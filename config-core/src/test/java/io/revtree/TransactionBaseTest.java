package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.LogicalPort;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Transactions on what a client has read before: on an earlier commit, or on content that it knows by its hash. */
class TransactionBaseTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    @Test
    void editsOnAnEarlierCommitAreMergedWithEverythingSince() {
        String read = root.head().commit().id().toString();
        Sample.set(root, "1", "others");
        try (ConfigTransaction tx = root.begin(read)) {
            assertThat(Sample.version(tx, "1")).isEmpty();
            Sample.set(tx, "2", "mine");
            tx.commit();
        }
        assertThat(Sample.version(root, "1")).isEqualTo("others");
        assertThat(Sample.version(root, "2")).isEqualTo("mine");
        try (ConfigTransaction tx = root.begin(read)) {
            Sample.set(tx, "1", "mine");
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
    }

    @Test
    void aTransactionCanBeginOnAMergedCommitButNotOnAForeignOne() {
        ConfigBranch topic = root.branch("topic", "main");
        Sample.set(topic, "1", "topic");
        assertThatThrownBy(() -> root.begin("topic"))
                .isInstanceOf(RevisionNotFoundException.class)
                .hasMessageContaining("does not descend from topic");
        Sample.set(root, "2", "main");
        root.merge("topic");
        try (ConfigTransaction tx = root.begin("topic")) {
            Sample.set(tx, "3", "mine");
            tx.commit();
        }
        assertThat(Sample.version(root, "2")).isEqualTo("main");
    }

    @Test
    void aRebaseShowsTheConflictsAndLetsTheCallerDecideThem() {
        String read = root.head().commit().id().toString();
        Sample.set(root, "1", "others");
        Sample.set(root, "2", "others");
        Sample.set(root, "3", "others");
        try (ConfigTransaction tx = root.begin(read)) {
            Sample.set(tx, "1", "mine");
            Sample.set(tx, "2", "mine");
            Sample.set(tx, "4", "mine");
            List<Conflict> left = tx.rebase(
                    "main", conflict -> conflict.path().equals("/adapters/1") ? MergeChoice.THEIRS : MergeChoice.LEAVE);

            assertThat(left).extracting(Conflict::path).containsExactly("/adapters/2");
            assertThat(List.of("1", "2", "3", "4"))
                    .extracting(id -> Sample.version(tx, id))
                    .containsExactly("mine", "others", "others", "mine");
            assertThat(tx.commit().parents()).hasSize(1);
        }
        assertThat(Sample.version(root, "1")).isEqualTo("mine");
        assertThat(Sample.version(root, "2")).isEqualTo("others");
    }

    @Test
    @SuppressWarnings("NullAway") // programs without this checker may return null
    void aRebaseGoesOnlyForwardAndKeepsWhatWasRequired() {
        Sample.set(root, "1", "first");
        ConfigBranch topic = root.branch("topic", "main");
        Sample.set(topic, "2", "topic");
        try (ConfigTransaction tx = root.begin().require("/adapters/3")) {
            Sample.set(tx, "4", "mine");
            for (String revision : List.of("main~1", "topic")) {
                assertThatThrownBy(() -> tx.rebase(revision, conflict -> MergeChoice.OURS))
                        .isInstanceOf(RevisionNotFoundException.class)
                        .hasMessageContaining(revision);
            }
            Sample.set(root, "4", "others");
            assertThatThrownBy(() -> tx.rebase("main", conflict -> null))
                    .isInstanceOf(NullPointerException.class)
                    .hasMessageContaining("/adapters/4");
            assertThat(Sample.version(tx, "4")).as("as before").isEqualTo("mine");
            Sample.set(root, "3", "others");
            assertThatThrownBy(() -> tx.rebase("main", conflict -> MergeChoice.OURS))
                    .isInstanceOf(MergeConflictException.class);
            assertThat(Sample.version(tx, "3")).as("as before").isEmpty();
        }
    }

    @Test
    void equalContentHasAnEqualHashAtAnyPathAndDepth() {
        LogicalDevice device = LogicalDevice.newBuilder()
                .setId("ld")
                .addPorts(LogicalPort.newBuilder().setId("p"))
                .build();
        root.add("/logical_devices", device);
        ConfigSnapshot before = root.head();
        assertThat(before.revision("/", -1)).isEqualTo(before.revision());
        assertThat(before.revision("/logical_devices/ld", 1)).isEqualTo(before.revision("/logical_devices/ld", -1));
        assertThat(before.revision("/logical_devices/ld", 0)).isNotEqualTo(before.revision("/logical_devices/ld", 1));
        assertThat(before.revision("/adapters/1", 0)).isEqualTo(before.revision("/adapters/1", -1));
        root.add("/logical_devices", device.toBuilder().setId("other").build());
        assertThat(root.head().revision("/logical_devices/other/ports", -1))
                .isEqualTo(before.revision("/logical_devices/ld/ports", -1));
        root.remove("/logical_devices/other");

        root.add(
                "/logical_devices/ld/ports", LogicalPort.newBuilder().setId("q").build());
        ConfigSnapshot after = root.head();
        assertThat(after.revision("/logical_devices/ld", 0)).isEqualTo(before.revision("/logical_devices/ld", 0));
        assertThat(after.revision("/logical_devices/ld", -1)).isNotEqualTo(before.revision("/logical_devices/ld", -1));
        assertThat(after.revision("/logical_devices", 0)).isEqualTo(before.revision("/logical_devices", 0));
        assertThat(after.revision("/logical_devices", 1)).isNotEqualTo(before.revision("/logical_devices", 1));
        try (ConfigTransaction tx = root.begin()) {
            tx.remove("/logical_devices/ld/ports/q");
            assertThat(tx.revision("/logical_devices/ld", -1)).isEqualTo(before.revision("/logical_devices/ld", -1));
        }
    }

    @Test
    void requiredContentMustBeThereUntilTheCommit() {
        RevisionId known = root.head().revision("/adapters/1", 0);
        try (ConfigTransaction tx = root.begin().require("/adapters/1", 0, known)) {
            Sample.set(tx, "1", "mine");
            Sample.set(root, "2", "elsewhere");
            tx.commit();
        }
        // The content is another one already, though nobody changes it during the transaction.
        try (ConfigTransaction tx = root.begin().require("/adapters/1", 0, known)) {
            tx.remove("/adapters/1");
            assertThat(tx.preview().conflicts()).extracting(Conflict::path).containsExactly("/adapters/1");
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
        RevisionId now = root.head().revision("/adapters/1", 0);
        try (ConfigTransaction tx = root.begin().require("/adapters/1", 0, now);
                ConfigRoot other = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            Sample.set(tx, "3", "mine");
            other.edit(
                    "/adapters/1",
                    Adapter.class,
                    adapter -> adapter.toBuilder().setVendor("other").build());
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
        try (ConfigTransaction tx = root.begin().require("/adapters/none", 0, now)) {
            Sample.set(tx, "3", "mine");
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
    }

    @Test
    void contentThatTheNewestStateDoesNotHaveIsAConflictAtOnce() {
        RevisionId outdated = root.head().revision("/adapters/1", 0);
        Sample.set(root, "1", "others");
        AtomicInteger tries = new AtomicInteger();
        assertThatThrownBy(() -> root.transactVoid(tx -> {
                    tries.incrementAndGet();
                    tx.require("/adapters/1", 0, outdated);
                    Sample.set(tx, "1", "mine");
                }))
                .isInstanceOf(MergeConflictException.class);
        assertThat(tries).hasValue(1);
    }

    @Test
    void aTransactionThatRequiresWhatItReadRunsAgainAfterEachChangeByOthers() {
        AtomicInteger tries = new AtomicInteger();
        root.transactVoid(tx -> {
            tx.require("/adapters/1", 0, tx.revision("/adapters/1", 0));
            Sample.set(tx, "2", "as 1 is " + Sample.version(tx, "1"));
            if (tries.incrementAndGet() <= 3) {
                Sample.elsewhere(() -> Sample.set(root, "1", "others " + tries));
            }
        });
        assertThat(Sample.version(root, "2")).isEqualTo("as 1 is others 3");
    }
}
