package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.sample.Everything;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.LogicalPort;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Conflicts that the caller decides, in merges, reverts and cherry-picks. */
class MergeChoiceTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());
    private final ConfigBranch topic = root.branch("topic", "main");

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    @Test
    void aConflictTakesTheChosenSide() {
        Sample.set(root, "1", "ours");
        Sample.set(topic, "1", "theirs");
        Sample.set(root, "2", "ours");
        Sample.set(topic, "2", "theirs");
        Commit merged = root.merge(
                "topic", conflict -> conflict.path().equals("/adapters/1") ? MergeChoice.OURS : MergeChoice.THEIRS);

        assertThat(merged.parents()).hasSize(2);
        assertThat(Sample.version(root, "1")).isEqualTo("ours");
        assertThat(Sample.version(root, "2")).isEqualTo("theirs");
    }

    @Test
    void theChoiceWithTheLongestPathDecides() {
        Sample.set(root, "1", "ours");
        Sample.set(topic, "1", "theirs");
        Sample.set(root, "2", "ours");
        Sample.set(topic, "2", "theirs");
        ConflictChoices choices = ConflictChoices.parse(List.of("ours", "theirs:/adapters/2"));
        root.merge("topic", choices.in(root.head()));

        assertThat(Sample.version(root, "1")).isEqualTo("ours");
        assertThat(Sample.version(root, "2")).isEqualTo("theirs");
    }

    @Test
    void aChoiceForAListOfChildrenDecidesItsConflict() {
        root.add("/notes", Sample.note("ours"));
        topic.add("/notes", Sample.note("theirs"));
        Sample.set(root, "1", "ours");
        Sample.set(topic, "1", "theirs");
        ConflictChoices choices = ConflictChoices.parse(List.of("ours", "theirs:/notes"));
        root.merge("topic", choices.in(root.head()));

        assertThat(root.list("/notes")).containsExactly(Sample.note("theirs"));
        assertThat(Sample.version(root, "1")).isEqualTo("ours");
    }

    @Test
    void conflictsThatAreLeftAreThrownAndNothingIsCommitted() {
        Sample.set(root, "1", "ours");
        Sample.set(topic, "1", "theirs");
        Sample.set(root, "2", "ours");
        Sample.set(topic, "2", "theirs");
        Commit head = root.head().commit();

        assertThatThrownBy(() -> root.branch("main")
                        .merge(
                                "topic",
                                conflict ->
                                        conflict.path().equals("/adapters/1") ? MergeChoice.LEAVE : MergeChoice.THEIRS))
                .isInstanceOfSatisfying(
                        MergeConflictException.class,
                        refusal -> assertThat(refusal.conflicts())
                                .extracting(Conflict::path)
                                .containsExactly("/adapters/1"));
        assertThat(root.refresh().commit()).isEqualTo(head);
    }

    @Test
    void aChoiceForARemovedNodeIsForEverythingBelowIt() {
        LogicalDevice device = LogicalDevice.newBuilder()
                .setId("ld")
                .addPorts(LogicalPort.newBuilder().setId("p"))
                .build();
        root.add("/logical_devices", device);
        ConfigBranch next = root.branch("next", "main");
        root.remove("/logical_devices/ld");
        next.add(
                "/logical_devices/ld/ports", LogicalPort.newBuilder().setId("q").build());
        next.update(
                "/logical_devices/ld/ports/p",
                LogicalPort.newBuilder().setId("p").setRootPort(true).build());

        List<String> asked = new ArrayList<>();
        assertThat(root.prepareMerge("next", conflict -> {
                            asked.add(conflict.path());
                            return MergeChoice.OURS;
                        })
                        .preview()
                        .changes())
                .isEmpty();
        assertThat(asked).containsExactly("/logical_devices/ld");
        root.merge("next", conflict -> MergeChoice.THEIRS);
        assertThat(root.keys("/logical_devices/ld/ports")).containsExactly("p", "q");
    }

    @Test
    void aOneofIsOneConflict() {
        root.put("/inventory/everything", Everything.getDefaultInstance());
        ConfigBranch next = root.branch("next", "main");
        root.update(
                "/inventory/everything", Everything.newBuilder().setName("n").build());
        next.update("/inventory/everything", Everything.newBuilder().setCode(7).build());

        List<Conflict> asked = new ArrayList<>();
        root.merge("next", conflict -> {
            asked.add(conflict);
            return MergeChoice.THEIRS;
        });
        assertThat(asked).hasSize(1);
        assertThat(root.get("/inventory/everything", Everything.class))
                .isEqualTo(Everything.newBuilder().setCode(7).build());
    }

    @Test
    void aListOfChildrenCanBeTakenFromTheOtherSide() {
        root.add("/notes", Sample.note("ours"));
        topic.add("/notes", Sample.note("theirs"));
        root.merge("topic", conflict -> MergeChoice.THEIRS);
        assertThat(root.list("/notes")).containsExactly(Sample.note("theirs"));
    }

    @Test
    void revertsAndCherryPicksAreDecidedToo() {
        Sample.set(root, "1", "2.0");
        Sample.set(root, "1", "3.0");
        assertThatThrownBy(() -> root.revert("main~1")).isInstanceOf(MergeConflictException.class);
        root.revert("main~1", conflict -> MergeChoice.THEIRS);
        assertThat(Sample.version(root, "1")).isEmpty();

        Sample.set(root, "1", "4.0");
        Sample.set(topic, "1", "5.0");
        assertThatThrownBy(() -> root.cherryPick("topic")).isInstanceOf(MergeConflictException.class);
        root.cherryPick("topic", conflict -> MergeChoice.THEIRS);
        assertThat(Sample.version(root, "1")).isEqualTo("5.0");
    }

    @Test
    void theFunctionIsCalledAgainForANewerHead() {
        Sample.set(root, "1", "ours");
        Sample.set(topic, "1", "theirs");
        Sample.set(topic, "2", "theirs");
        AtomicBoolean first = new AtomicBoolean(true);
        try (ConfigRoot other = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            root.merge("topic", conflict -> {
                if (first.getAndSet(false)) {
                    Sample.set(other, "2", "meanwhile");
                }
                return MergeChoice.THEIRS;
            });
        }
        assertThat(Sample.version(root, "1")).isEqualTo("theirs");
        assertThat(Sample.version(root, "2")).isEqualTo("theirs");
    }

    @Test
    void theFunctionCanReadTheBranchButNotEditIt() {
        Sample.set(root, "1", "ours");
        Sample.set(topic, "1", "theirs");
        Adapter third = root.get("/adapters/3", Adapter.class);
        assertThatThrownBy(() -> root.merge("topic", conflict -> {
                    root.remove("/adapters/3");
                    return MergeChoice.OURS;
                }))
                .isInstanceOf(RejectedChangeException.class)
                .hasMessageContaining("can only compute a value");
        root.merge("topic", conflict -> root.get("/adapters/3").equals(third) ? MergeChoice.THEIRS : MergeChoice.LEAVE);
        assertThat(Sample.version(root, "1")).isEqualTo("theirs");
    }

    @Test
    void aFunctionThatTakesTooLongEndsTheMerge() {
        try (ConfigRoot hasty =
                ConfigRoot.builder(store).hookTimeout(Duration.ofNanos(1)).load(Voltha.getDefaultInstance())) {
            Sample.set(hasty, "1", "ours");
            Sample.set(topic, "1", "theirs");
            assertThatThrownBy(() -> hasty.merge("topic", conflict -> MergeChoice.OURS))
                    .isInstanceOf(RejectedChangeException.class)
                    .hasMessageContaining("longer than the limit");
        }
    }
}
