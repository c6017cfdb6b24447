package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Device;
import io.revtree.sample.Port;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Previews of merges, reverts and cherry-picks: what they would change, without a trace in the store. */
class PreviewTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());
    private final ConfigBranch topic = root.branch("topic", "main");

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static List<String> paths(ConfigPreview preview) {
        return preview.changes().stream()
                .map(change -> change.kind() + " " + change.path())
                .toList();
    }

    private Map<String, List<Byte>> refs() {
        Map<String, List<Byte>> refs = new TreeMap<>();
        store.listRefs("").forEach((name, value) -> {
            Byte[] bytes = new Byte[value.length];
            for (int i = 0; i < value.length; i++) {
                bytes[i] = value[i];
            }
            refs.put(name, List.of(bytes));
        });
        return refs;
    }

    @Test
    void aPreviewHasTheChangesThatTheCommitThenMakes() {
        Sample.set(topic, "1", "2.0");
        topic.remove("/adapters/4");
        Sample.set(root, "2", "2.0");

        ConfigPreview merge = root.previewMerge("topic");
        assertThat(paths(merge)).containsExactly("UPDATE /adapters/1", "REMOVE /adapters/4");
        assertThat(merge.conflicts()).isEmpty();
        assertThat(root.branch("main").previewMerge("topic")).isEqualTo(merge);
        assertThat(paths(root.prepareCherryPick("topic", conflict -> MergeChoice.LEAVE)
                        .preview()))
                .containsExactly("REMOVE /adapters/4");
        assertThat(paths(root.prepareRevert("main", conflict -> MergeChoice.LEAVE)
                        .preview()))
                .containsExactly("UPDATE /adapters/2");

        root.merge("topic");
        assertThat(root.diff("main~1", "main").changes()).isEqualTo(merge.changes());
        assertThat(root.previewMerge("topic").changes()).isEmpty();
    }

    @Test
    void aFastForwardIsPreviewedToo() {
        Sample.set(topic, "1", "2.0");
        assertThat(paths(root.previewMerge("topic"))).containsExactly("UPDATE /adapters/1");
    }

    @Test
    void aPreviewWritesNothing() {
        Sample.set(topic, "1", "2.0");
        Sample.set(root, "2", "2.0");
        Map<String, List<Byte>> before = refs();
        root.previewMerge("topic");
        root.prepareCherryPick("topic", conflict -> MergeChoice.LEAVE).preview();
        root.prepareRevert("main", conflict -> MergeChoice.LEAVE).preview();
        assertThat(refs()).isEqualTo(before);
    }

    @Test
    void conflictsAreListedBesideTheChangesThatMerge() {
        Sample.set(topic, "1", "theirs");
        Sample.set(topic, "2", "theirs");
        Sample.set(root, "1", "ours");

        ConfigPreview preview = root.previewMerge("topic");
        assertThat(paths(preview)).containsExactly("UPDATE /adapters/2");
        assertThat(preview.conflicts()).extracting(Conflict::path).containsExactly("/adapters/1");

        ConfigPreview decided =
                root.prepareMerge("topic", conflict -> MergeChoice.THEIRS).preview();
        assertThat(paths(decided)).containsExactly("UPDATE /adapters/1", "UPDATE /adapters/2");
        assertThat(decided.conflicts()).isEmpty();
    }

    @Test
    void beforeHooksSeeThePreviewAndCanRefuseOrChangeIt() {
        Sample.set(topic, "1", "2.0");
        Sample.set(root, "2", "2.0");
        try (ConfigProxy proxy = root.proxy("/adapters/1");
                Registration hook = proxy.before(
                        ChangeKind.UPDATE, change -> root.add("/notes", Sample.note(Sample.version(change))))) {
            assertThat(hook).isNotNull();
            assertThat(paths(root.previewMerge("topic"))).containsExactly("UPDATE /adapters/1", "LIST /notes");
        }
        assertThat(root.list("/notes")).isEmpty();
        try (ConfigProxy proxy = root.proxy("/adapters/1");
                Registration hook = proxy.before(ChangeKind.UPDATE, change -> {
                    throw new IllegalStateException("frozen");
                })) {
            assertThat(hook).isNotNull();
            assertThatThrownBy(() -> root.previewMerge("topic"))
                    .isInstanceOf(RejectedChangeException.class)
                    .hasMessageContaining("frozen");
        }
    }

    @Test
    void aPreviewSeesTheCommitsOfOtherRoots() {
        Sample.set(topic, "1", "theirs");
        try (ConfigRoot other = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            Sample.set(other, "1", "ours");
        }
        assertThat(root.previewMerge("topic").conflicts()).hasSize(1);
    }

    @Test
    void conflictsComeInTheOrderOfTheTree() {
        Device device = Device.newBuilder()
                .setId("x")
                .addPorts(Port.newBuilder().setPortNo(9))
                .addPorts(Port.newBuilder().setPortNo(10))
                .build();
        root.add("/devices", device);
        ConfigBranch next = root.branch("next", "main");
        for (int port : new int[] {10, 9}) {
            String path = "/devices/x/ports/" + port;
            root.update(path, Port.newBuilder().setPortNo(port).setLabel("a").build());
            next.update(path, Port.newBuilder().setPortNo(port).setLabel("b").build());
        }
        Sample.set(root, "3", "a");
        Sample.set(next, "3", "b");
        String[] expected = {"/adapters/3", "/devices/x/ports/9", "/devices/x/ports/10"};

        assertThat(root.previewMerge("next").conflicts())
                .extracting(Conflict::path)
                .containsExactly(expected);
        assertThatThrownBy(() -> root.merge("next"))
                .isInstanceOfSatisfying(
                        MergeConflictException.class,
                        refusal -> assertThat(refusal.conflicts())
                                .extracting(Conflict::path)
                                .containsExactly(expected));
        try (ConfigTransaction tx = root.begin()) {
            tx.require("/devices/x/ports/10").require("/devices/x/ports/9");
            root.update(expected[1], Port.newBuilder().setPortNo(9).build());
            root.update(expected[2], Port.newBuilder().setPortNo(10).build());
            assertThat(tx.preview().conflicts()).extracting(Conflict::path).containsExactly(expected[1], expected[2]);
        }
    }
}
