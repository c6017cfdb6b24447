package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A choice that cannot take effect is refused, since the side that it was meant to save would be lost. */
class ConflictChoicesTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());
    private final ConfigBranch topic = root.branch("topic", "main");

    @BeforeEach
    void diverge() {
        Sample.set(root, "1", "ours");
        Sample.set(topic, "1", "theirs");
        Sample.set(topic, "2", "theirs");
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private Commit merge(String... choices) {
        return root.merge(
                "topic", ConflictChoices.parse(List.of(choices)).in(root.head(), () -> root.previewMerge("topic")));
    }

    @Test
    void aPathWithoutAConflictIsRefused() {
        for (String path : List.of("/adapters/01", "/adapters/2", "/notes")) {
            assertThatThrownBy(() -> merge("ours", "theirs:" + path))
                    .isInstanceOf(InvalidPathException.class)
                    .hasMessageContainingAll("theirs:" + path, "decides nothing", "/adapters/1");
        }
        assertThat(root.head().commit().parents()).hasSize(1);
    }

    @Test
    void aPathIsRefusedIfThereAreNoConflictsButASideAloneIsNot() {
        Sample.set(root, "1", "theirs");

        assertThatThrownBy(() -> merge("ours:/adapters/2")).hasMessageContaining("there are no conflicts");
        assertThat(merge("ours").parents()).hasSize(2);
    }

    @Test
    void aMergeCanBeRepeatedWithItsChoices() {
        Commit merged = merge("ours:/adapters", "theirs:/adapters/1");

        assertThat(Sample.version(root, "1")).isEqualTo("theirs");
        assertThat(merge("ours:/adapters", "theirs:/adapters/1")).isEqualTo(merged);
    }

    @Test
    void bothSidesForOnePlaceAreRefused() {
        assertThatThrownBy(() -> merge("ours", "theirs")).hasMessageContaining("both sides");
        assertThatThrownBy(() -> merge("ours:/adapters/1", "theirs:/adapters/%31"))
                .hasMessageContaining("both sides");
        assertThat(merge("ours", "ours").parents()).hasSize(2);
    }
}
