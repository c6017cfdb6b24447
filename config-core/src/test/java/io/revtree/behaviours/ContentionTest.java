package io.revtree.behaviours;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.Rounds;
import io.revtree.histories.ChildJvm;
import io.revtree.sample.Adapter;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many threads of two processes whose transactions all depend on the same data. None is refused, and no update is lost. */
class ContentionTest extends TreeTestBase {

    private static final String COUNTER = "/logical_devices/counter";
    private static final int THREADS_OF_A_PROCESS = 16;
    private static final int INCREMENTS = 25;

    @Test
    void aCounterHasEveryIncrement() throws Exception {
        ConfigRoot root = create(Voltha.newBuilder()
                .addLogicalDevices(LogicalDevice.newBuilder().setId("counter"))
                .build());
        if (place().isShared()) {
            try (ChildJvm other = ChildJvm.start(ContentionTest.class, folder, List.of(), place().url())) {
                assertThat(other.next()).isEqualTo("open");
                count(root);
                assertThat(other.end()).isZero();
            }
        } else {
            try (KvStore again = openAgain();
                    ConfigRoot other = ConfigRoot.load(again, Voltha.getDefaultInstance())) {
                inThreads(2, process -> count(process == 0 ? root : other));
            }
        }
        assertThat(root.refresh().get(COUNTER, LogicalDevice.class).getDatapathId())
                .isEqualTo(800);
    }

    /** Runs the second process of the counter on the store with a URL. */
    public static void main(String[] arguments) {
        try (KvStore store = KvStores.open(arguments[0]);
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            System.out.println("open");
            count(root);
        }
    }

    private static void count(ConfigRoot root) {
        inThreads(THREADS_OF_A_PROCESS, thread -> {
            for (int i = 0; i < INCREMENTS; i++) {
                root.transactVoid(tx -> {
                    LogicalDevice counter = tx.get(COUNTER, LogicalDevice.class);
                    tx.update(
                            COUNTER,
                            counter.toBuilder()
                                    .setDatapathId(counter.getDatapathId() + 1)
                                    .build());
                });
            }
        });
    }

    @Test
    void serializableThreadsTakeDifferentVlans() {
        ConfigRoot root = create(Voltha.getDefaultInstance());
        int rounds = Rounds.of(16);
        Set<Integer> taken = ConcurrentHashMap.newKeySet();
        try (KvStore again = openAgain();
                ConfigRoot other = ConfigRoot.load(again, Voltha.getDefaultInstance())) {
            inThreads(16, thread -> {
                for (int round = 0; round < rounds; round++) {
                    taken.add(takeLowestFreeVlan(thread % 2 == 0 ? root : other, thread + "-" + round));
                }
            });
        }
        List<Integer> lowest = IntStream.rangeClosed(1, 16 * rounds).boxed().toList();
        assertThat(taken).containsExactlyInAnyOrderElementsOf(lowest);
        assertThat(root.refresh().stream("/adapters", Adapter.class).map(ContentionTest::vlan))
                .containsExactlyInAnyOrderElementsOf(lowest);
    }

    private static int takeLowestFreeVlan(ConfigRoot root, String user) {
        return root.with(CommitOptions.standard().serializable()).transact(tx -> {
            Set<Integer> used = tx.stream("/adapters", Adapter.class)
                    .map(ContentionTest::vlan)
                    .collect(Collectors.toSet());
            int vlan = 1;
            while (used.contains(vlan)) {
                vlan++;
            }
            tx.add("/adapters", adapter(user, String.valueOf(vlan)));
            return vlan;
        });
    }

    private static int vlan(Adapter user) {
        return Integer.parseInt(user.getVersion());
    }

    private static void inThreads(int count, IntConsumer work) {
        List<CompletableFuture<Void>> all = new ArrayList<>();
        IntStream.range(0, count)
                .forEach(i ->
                        all.add(CompletableFuture.runAsync(() -> work.accept(i), task -> new Thread(task).start())));
        CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).join();
    }
}
