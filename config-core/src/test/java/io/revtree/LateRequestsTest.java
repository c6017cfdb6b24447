package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests whose answers were lost, and which the store carries out after a later request has undone their effect. */
@Tag("ci")
class LateRequestsTest {

    /** Seeds with different delays, many of them until the end. */
    private static final int SEEDS = Rounds.of(100);

    @Test
    void aLateRequestDoesNotRestoreADeletedTag() {
        doAndUndo(root -> root.tag("tag"), root -> root.deleteTag("tag"));
    }

    @Test
    void aLateRequestDoesNotRestoreADeletedBranch() {
        doAndUndo(root -> root.branch("side", "main"), root -> root.deleteBranch("side"));
    }

    private static void doAndUndo(Consumer<ConfigRoot> deed, Consumer<ConfigRoot> undoing) {
        for (int seed = 0; seed < SEEDS; seed++) {
            try (FaultyStore store = FaultyStore.over(KvStores.open("memory:"), seed);
                    ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Sample.base())) {
                store.fail(Call.COMPARE_AND_SET_REF, 1, Fault.LANDS_LATE)
                        .fail(Call.COMPARE_AND_SET_REF, 3, Fault.LANDS_LATE);
                deed.accept(root);
                assertThat(root.tags().size() + root.branches().size()).isEqualTo(2);
                undoing.accept(root);
                store.landLate();
                assertThat(root.tags()).as("seed %s", seed).isEmpty();
                assertThat(root.branches()).as("seed %s", seed).containsOnlyKeys("main");
            }
        }
    }
}
