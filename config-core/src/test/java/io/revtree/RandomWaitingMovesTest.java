package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.history.index.SpanSizes;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random moves and edits that are taken back in any order. The vendor of an adapter tells which one it is. */
@Tag("ci")
class RandomWaitingMovesTest {
    private static final List<String> VENDORS = List.of("a", "b", "c");
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e");

    @Test
    void noNodeIsDoubledOrLost() {
        long first = Long.getLong("revtree.seed", 1);
        LongStream.range(first, first + Rounds.of(240)).forEach(seed -> {
            Voltha.Builder start = Voltha.newBuilder();
            VENDORS.forEach(name -> start.addAdaptersBuilder().setId(name).setVendor(name));
            try (KvStore store = KvStores.open("memory:");
                    ConfigRoot root = ConfigRoot.builder(store)
                            .spanSizes(new SpanSizes(2, 2))
                            .create(start.build())) {
                run(root, seed);
            }
        });
    }

    private static void run(ConfigRoot root, long seed) {
        Random random = new Random(seed);
        List<Commit> waiting = new ArrayList<>();
        List<String> steps = new ArrayList<>();
        while (steps.size() < 12 || !waiting.isEmpty()) {
            if (!waiting.isEmpty() && (steps.size() >= 12 || random.nextInt(4) == 0)) {
                Commit commit = waiting.remove(random.nextInt(waiting.size()));
                steps.add("rollback of " + commit.sequence());
                root.confirmations().rollback(commit.id().toString());
            } else if (random.nextInt(3) == 0) {
                root.transactVoid(change(root, random, "", steps));
            } else {
                root.with(WaitingCommits.ANNA).transactVoid(change(root, random, " waits", steps));
                waiting.add(root.head().commit());
            }
            assertThat(root.list("/adapters", Adapter.class))
                    .extracting(Adapter::getVendor)
                    .as("seed %d: %s", seed, steps)
                    .containsExactlyInAnyOrderElementsOf(VENDORS);
        }
    }

    /** Returns an edit, or a move as a merge or a folder brings it, which no waiting commit refuses. */
    private static Consumer<ConfigTransaction> change(ConfigRoot root, Random random, String mark, List<String> steps) {
        Adapter node = root.list("/adapters", Adapter.class).get(random.nextInt(VENDORS.size()));
        String key = KEYS.get(random.nextInt(KEYS.size()));
        long sequence = root.head().commit().sequence() + 1;
        if (root.exists("/adapters/" + key)) {
            steps.add(sequence + mark + ": set " + node.getId());
            return edit -> Sample.set(edit, node.getId(), "v" + sequence);
        }
        steps.add(sequence + mark + ": mv " + node.getId() + " " + key);
        return edit -> {
            edit.remove("/adapters/" + node.getId());
            edit.add("/adapters", node.toBuilder().setId(key).build());
        };
    }
}
